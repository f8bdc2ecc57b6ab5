/** `JsonDocuments` as plain files. A write goes to `PATH.new`, which is synced and then renamed. */
import {
  closeSync,
  fsyncSync,
  openSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import type { JsonDocuments } from '../../peer/platform/files.ts';
import { makePrivateFolder } from './private-folder.ts';
import { retryWhileBusySync } from './retry-busy.ts';
import { decodeJsonText } from './text-file.ts';

const TEMPORARY = '.new';

export const documents: JsonDocuments = {
  makeFolder: makePrivateFolder,
  read(path) {
    try {
      return decodeJsonText(readFileSync(path));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ENOENT') return null;
      throw error;
    }
  },
  write(path, text) {
    const temporary = path + TEMPORARY;
    try {
      writeDurably(temporary, text);
      retryWhileBusySync(() => renameSync(temporary, path));
    } catch (error) {
      rmSync(temporary, { force: true });
      throw error;
    }
  },
  rename: (from, to) => retryWhileBusySync(() => renameSync(from, to)),
  remove: (path) => retryWhileBusySync(() => rmSync(path, { force: true })),
  removeLeftover: (path) => retryWhileBusySync(() => rmSync(path + TEMPORARY, { force: true })),
  whenDurable: () => Promise.resolve(true),
};

/**
 * Uses `writeFileSync`, because on a nearly full disk a single `writeSync` may be short without throwing. The library
 * write-file-atomic has that flaw, and replaces the old file with the truncated one.
 */
function writeDurably(path: string, text: string): void {
  const file = openSync(path, 'w', 0o600);
  try {
    writeFileSync(file, text);
    fsyncSync(file);
  } finally {
    closeSync(file);
  }
}
