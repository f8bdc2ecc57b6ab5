/** Detects drives without file locking, which SQLite reports like a database locked by another process. */
import SqliteDatabase from 'better-sqlite3';
import { randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import type { PeerError } from '../../../shared/model.ts';
import { retryWhileBusySync } from '../fs/retry-busy.ts';

/** Probes whether the folder's drive supports file locks. */
export function supportsFileLocks(folder: string): boolean {
  // No other process can hold a lock on a file with a random name.
  const file = join(folder, `lock-test-${randomUUID()}`);
  try {
    const db = new SqliteDatabase(file, { timeout: 0 });
    try {
      db.exec('BEGIN EXCLUSIVE; ROLLBACK');
    } finally {
      db.close();
    }
    return true;
  } catch (error) {
    return !/^SQLITE_(BUSY|IOERR_\w*LOCK)/.test(String((error as { code?: unknown }).code));
  } finally {
    retryWhileBusySync(() => rmSync(file, { force: true }));
  }
}

/** Without locks, nothing would stop a second peer from opening the same data. */
export function noFileLocksError(folder: string): PeerError {
  return {
    code: 'BAD_OPTION',
    message:
      `The data folder ${folder} cannot be used: its drive cannot lock files, as some network drives. Name a folder on a ` +
      'disk of this computer with --data.',
    fatal: true,
  };
}
