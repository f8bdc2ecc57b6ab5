/**
 * Copies the database of a data folder for a backup. In WAL mode only checkpoints write to the database file, so the
 * file is a consistent snapshot while checkpoints are paused. The backup process reads the file itself: unlike SQLite's
 * backup API, this needs neither the running peer's disk space nor its permissions, and never stalls its writes.
 */
import type SqliteDatabase from 'better-sqlite3';
import {
  closeSync,
  copyFileSync,
  existsSync,
  openSync,
  readSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import type { PeerError } from '../../../shared/model.ts';
import { addonError } from './addon-error.ts';
import { openConnection } from './connection.ts';
import { LogDatabase } from '../../peer/storage/database.ts';
import { corrupt } from '../../peer/storage/storage-errors.ts';
import {
  configure,
  confirmedWalDamage,
  LOCK_WAIT_MS,
  openingError,
  openLogDatabaseFile,
} from './log-file.ts';
import { JOURNAL_BYTES, readJournal } from './legacy-journal.ts';
import { DATABASE_FILE, JOURNAL_FILE } from '../../peer/storage/file-names.ts';
import type { StateRow } from '../../peer/storage/state-row.ts';
import { walStateOf } from './wal-check.ts';

/** SQLite locks these bytes of a database, and stores nothing in them. Windows lets no other handle read them. */
const LOCK_OFFSET = 2 ** 30;
const LOCK_BYTES = 512;

/** Copies a file that SQLite has open, with zeros for the locked bytes. */
export function copyLockedFile(from: string, to: string, lockOffset = LOCK_OFFSET): void {
  const { size } = statSync(from);
  if (size < lockOffset) return copyFileSync(from, to);
  const buffer = Buffer.alloc(2 ** 22);
  const source = openSync(from, 'r');
  try {
    writeFileSync(to, '', { mode: 0o600 });
    for (let at = 0; at < size;) {
      const most = Math.min(buffer.length, (at < lockOffset ? lockOffset : size) - at);
      const chunk =
        at === lockOffset
          ? Buffer.alloc(LOCK_BYTES)
          : buffer.subarray(0, readSync(source, buffer, 0, most, at));
      if (chunk.length === 0) throw new Error(`${from} became shorter. Try again.`);
      writeFileSync(to, chunk, { flag: 'a' });
      at += chunk.length;
    }
  } finally {
    closeSync(source);
  }
}

/**
 * Copies the database of a folder on which no peer runs. It is not migrated, so the program that wrote it can still open
 * it, unless it has to be marked as stale. Throws if the copy can't be written.
 */
export function copyClosedDatabase(folder: string, to: string): PeerError | null {
  const file = join(folder, DATABASE_FILE);
  const missing = addonError();
  if (missing !== null) return missing;
  const wal = walStateOf(file);
  let db: SqliteDatabase.Database | null = null;
  try {
    const damage = confirmedWalDamage(file);
    if (damage !== null) return corrupt(folder, damage);
    db = openConnection(file, { timeout: LOCK_WAIT_MS, fileMustExist: true });
    configure(db);
    if (wal !== 'none' && lacksJournal(db, folder)) {
      // Closing deletes the WAL, the only evidence that the journal held writes. So the folder is marked as stale now.
      db.close();
      const marked = LogDatabase.open(folder, openLogDatabaseFile(folder, wal));
      if (!marked.ok) return marked.error;
      marked.value.close();
      return copyClosedDatabase(folder, to);
    }
    db.pragma('wal_checkpoint(TRUNCATE)');
  } catch (error) {
    db?.close();
    return openingError(error, folder);
  }
  try {
    // The database comes last: closing any descriptor of it ends this process's POSIX lock.
    for (const name of [JOURNAL_FILE, DATABASE_FILE]) {
      if (existsSync(join(folder, name))) copyLockedFile(join(folder, name), join(to, name));
    }
    return null;
  } finally {
    db.close();
  }
}

/** Copies a snapshot of a database in WAL mode that has no exclusive lock, while its writer goes on. Throws on failure. */
export function copySharedDatabase(file: string, to: string): void {
  writeFileSync(to, '', { mode: 0o600 });
  const db = openConnection(file, { fileMustExist: true });
  try {
    db.prepare('VACUUM INTO ?').run(to);
  } catch (error) {
    throw new Error(`${file} can't be copied: ${(error as Error).message}.`, { cause: error });
  } finally {
    db.close();
  }
}

/** True for a folder of schema version 10 or 11 whose journal is missing or truncated. */
function lacksJournal(db: SqliteDatabase.Database, folder: string): boolean {
  const state = db.prepare('SELECT * FROM state').get() as Partial<StateRow>;
  return typeof state.journal_key === 'number' && readJournal(folder).length < JOURNAL_BYTES;
}
