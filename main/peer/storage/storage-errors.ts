/** Maps corruption, and the exceptions of SQLite and the file system, to errors for the user. */
import type { PeerError } from '../../../shared/model.ts';

/** The CORRUPT error. A peer's host answers it by healing the folder (data-folder/restart.ts). */
export function corrupt(folder: string, detail: string): PeerError {
  return { code: 'CORRUPT', message: `The data in ${folder} is damaged (${detail}).`, fatal: true };
}

/**
 * Maps an exception thrown while checking or loading stored data. One from our own code counts as corruption too: it
 * means that a statement does not fit the schema, or that a column has an invalid value.
 */
export function readingError(error: unknown, folder: string): PeerError {
  if (errorCodeOf(error) !== null) return storageError(error, folder);
  return corrupt(folder, `it cannot be read: ${(error as Error).message}`);
}

/** The code of an I/O or SQLite error; null for an exception caused by our own code. */
export function errorCodeOf(error: unknown): string | null {
  const { code } = error as { code?: unknown };
  if (typeof code !== 'string' || code === '') return null;
  return /^(ERR_|SQLITE_(CONSTRAINT|MISUSE|RANGE|ERROR$|MISMATCH))/.test(code) ? null : code;
}

/** Maps an exception of SQLite or the file system. Any other exception is a bug, and is rethrown. */
export function storageError(error: unknown, folder: string): PeerError {
  const code = errorCodeOf(error);
  const { message } = error as Error;
  if (code === null) throw error;
  if (/^SQLITE_(BUSY|LOCKED|PROTOCOL)/.test(code)) {
    return {
      code: 'DATA_IN_USE',
      message: `Another process uses the data in ${folder}. Only one peer may run on a data folder.`,
      fatal: true,
    };
  }
  if (/^SQLITE_(CORRUPT|NOTADB|FORMAT)/.test(code)) return corrupt(folder, message);
  return {
    code: 'DISK',
    message: `The disk refused to store data in ${folder} (${code}: ${message}).`,
    fatal: true,
  };
}
