/** The releases whose stored data is frozen in testdata/. */
import { readFileSync } from 'node:fs';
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
  'd2b2d5906',
  '2a780de3d',
  '72161344e',
] as const;

export type Release = (typeof RELEASES)[number];

/** This release and the later ones. */
export function releasesSince(first: Release): readonly Release[] {
  return RELEASES.slice(RELEASES.indexOf(first));
}

/** The folder with what that version has stored (testdata/README.md). All tests share it, so one that writes makes a copy. */
export function frozenData(release: Release, kind: string): string {
  return unpacked(new URL(`testdata/${release}-${kind}.tar.gz`, import.meta.url));
}

/** What the release has reported while it wrote the fixture in this folder. */
export function toldIn(frozen: string): object {
  return JSON.parse(readFileSync(join(frozen, 'told.json'), 'utf8')) as object;
}
