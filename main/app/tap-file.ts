/**
 * The app's storage for the renderer's journal of taps. Chromium writes `localStorage` seconds later, so a killed app would lose it, and
 * keeps removed values on disk. This file is overwritten in place without an fsync: it outlives the process, but maybe not a power cut.
 */
import {
  closeSync,
  constants,
  existsSync,
  ftruncateSync,
  openSync,
  readFileSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';

const FILE_NAME = 'taps.json';

export function readTaps(root: string): string {
  const path = join(root, FILE_NAME);
  // A kill before the truncation leaves the end of a longer text behind the line.
  return existsSync(path) ? (readFileSync(path, 'utf8').split('\n')[0] ?? '') : '';
}

/** `text` is one line. */
export function writeTaps(root: string, text: string): void {
  const bytes = Buffer.from(`${text}\n`);
  const file = openSync(join(root, FILE_NAME), constants.O_WRONLY | constants.O_CREAT, 0o600);
  try {
    writeFileSync(file, bytes);
    ftruncateSync(file, bytes.length);
  } finally {
    closeSync(file);
  }
}
