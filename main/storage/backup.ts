/**
 * Copies the database of a data folder for a backup. In WAL mode only checkpoints write to the database file, so the file
 * is a consistent snapshot while checkpoints are held off. The process that makes the backup reads it: unlike SQLite's backup
 * API, this needs neither disk space nor rights of the running peer, and never stalls its writes.
 */
import SqliteDatabase from 'better-sqlite3';
import { copyFileSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import type { NodeError } from '../../shared/model.ts';
import { addonError } from './addon.ts';
import {
  configure,
  corrupt,
  lastingWalDamage,
  LOCK_WAIT_MS,
  LogDatabase,
  openingError,
} from './database.ts';
import { JOURNAL_FILE } from './journal.ts';
import { DATABASE_FILE } from './place.ts';

/**
 * Copies the database of a folder on which no peer runs. It is not migrated, so the program that wrote it can still open
 * it. Throws if the copy can't be written.
 */
export function copyClosedDatabase(folder: string, to: string): NodeError | null {
  const file = join(folder, DATABASE_FILE);
  const missing = addonError();
  if (missing !== null) return missing;
  let db: SqliteDatabase.Database | null = null;
  try {
    const damage = lastingWalDamage(file);
    if (damage !== null) return corrupt(folder, damage);
    db = new SqliteDatabase(file, { timeout: LOCK_WAIT_MS, fileMustExist: true });
    configure(db);
    db.pragma('wal_checkpoint(TRUNCATE)');
  } catch (error) {
    db?.close();
    return openingError(error, folder);
  }
  try {
    // The database comes last: closing any descriptor of it ends this process's POSIX lock.
    for (const name of [JOURNAL_FILE, DATABASE_FILE]) {
      if (existsSync(join(folder, name))) copyFileSync(join(folder, name), join(to, name));
    }
    return null;
  } finally {
    db.close();
  }
}

/** Checks a copied database as a start does, and marks it as stale (S12). */
export function markAsBackup(folder: string): NodeError | null {
  const opened = LogDatabase.open(folder);
  if (!opened.ok) return opened.error;
  const db = opened.value;
  try {
    return db.transaction(() => db.markStale('backup')) ?? db.checkpoint();
  } finally {
    db.close();
  }
}
