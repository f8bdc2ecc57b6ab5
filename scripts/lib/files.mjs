/** Reads the small files that the scripts consult. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './paths.mjs';

/** The parsed package.json of a package, by default of this repository. */
export function readManifest(folder = root) {
  return JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
}

/** A file's text without surrounding white space; null if it can't be read. @param {string} file */
export function readIfPresent(file) {
  try {
    return readFileSync(file, 'utf8').trim();
  } catch {
    return null;
  }
}
