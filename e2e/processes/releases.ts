/** The headless peers of released versions, for tests of mixed groups and of upgrades. */
import { fileURLToPath } from 'node:url';

const FOLDERS = { e07d30d: 'released', '5cbec3fa': 'released-5cbec3fa' } as const;

/** A released version, by its commit. */
export type Release = keyof typeof FOLDERS;

/** Oldest first. */
export const RELEASES = Object.keys(FOLDERS) as readonly Release[];

/** Start options for that version's program: `cluster.startPeer(1, [], released('5cbec3fa'))`. */
export function released(release: Release): { readonly program: string } {
  const cli = new URL(`testdata/${FOLDERS[release]}/cli.js`, import.meta.url);
  return { program: fileURLToPath(cli) };
}
