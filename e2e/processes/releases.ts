/** The headless peers of released versions, for tests of mixed groups and of upgrades. */
import { join } from 'node:path';
import { unpacked } from '../../main/platform/testing/tarballs.ts';

/** By commit, oldest first. */
export const RELEASES = [
  'e07d30d',
  '5cbec3fa',
  '74bf3fa6',
  '93946768',
  '28ed89e6',
  '36bebdaa5',
  'cff1efbd2',
] as const;

export type Release = (typeof RELEASES)[number];

/** This release and the later ones. */
export function releasesSince(first: Release): readonly Release[] {
  return RELEASES.slice(RELEASES.indexOf(first));
}

/** The releases that lack what this one has brought. */
export function releasesBefore(first: Release): readonly Release[] {
  return RELEASES.slice(0, RELEASES.indexOf(first));
}

/** Start options for that version's program: `cluster.startPeer(1, [], released('5cbec3fa'))`. */
export function released(release: Release): { readonly program: string } {
  const folder = unpacked(new URL(`testdata/${release}.tar.gz`, import.meta.url));
  return { program: join(folder, 'cli.js') };
}

/** The folder with what that version has stored (testdata/README.md). All tests share it, so one that writes makes a copy. */
export function frozenData(release: Release, kind: string): string {
  return unpacked(new URL(`testdata/${release}-${kind}.tar.gz`, import.meta.url));
}
