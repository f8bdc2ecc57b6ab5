/** Drives that cannot lock files. SQLite does not tell them from a database that another process has. */
import SqliteDatabase from 'better-sqlite3';
import { randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import type { NodeError } from '../../../shared/model.ts';
import { retryWhileBusySync } from '../fs/retry-busy.ts';

/** Whether the drive of a folder can lock files. Without locks SQLite says of every file that another process has it. */
export function knowsLocks(folder: string): boolean {
  // Nobody else can have a file with a new name.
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

/** The error for a drive on which nothing keeps a second peer from the same data. */
export function withoutLocks(folder: string): NodeError {
  return {
    code: 'BAD_OPTION',
    message:
      `The data folder ${folder} cannot be used: its drive cannot lock files, as some network drives. Name a folder on a ` +
      'disk of this computer with --data.',
    fatal: true,
  };
}
