/**
 * Opens the log's database file on a local disk. WAL mode with synchronous=FULL: a commit that has returned survives a power
 * cut. SQLite's exclusive file lock keeps a second process out, and the operating system releases it however this one ends.
 */
import { chmodSync, closeSync, openSync } from 'node:fs';
import { join } from 'node:path';
import type { PeerError } from '../../../shared/model.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import type { LogFile, SqlDatabase, WalState } from '../../peer/platform/sql.ts';
import { corrupt, errorCodeOf, readingError } from '../../peer/storage/storage-errors.ts';
import { makePrivateFolder } from '../fs/private-folder.ts';
import { addonError } from './addon-error.ts';
import { openConnection } from './connection.ts';
import { watchDataFiles } from './data-files.ts';
import { DATABASE_FILE } from '../../peer/storage/file-names.ts';
import { supportsFileLocks, noFileLocksError } from './file-locks.ts';
import { JOURNAL_BYTES, readJournal, removeJournal, parseJournal } from './legacy-journal.ts';
import { walStateOf, walDamage } from './wal-check.ts';

/** Page cache, KiB: writes touch only the ends of three B-trees. */
const CACHE_KIB = 2_048;

/** How long to wait for the lock: a killed process holds it until the operating system has cleaned up. */
export const LOCK_WAIT_MS = 1_500;

/** How many times a WAL that seems corrupt is scanned, and the pause between scans in milliseconds. */
const WAL_SCANS = 3;
const WAL_SCAN_PAUSE_MS = 50;

/**
 * Closing a database deletes its WAL. A caller that has just opened and closed this one passes the WAL's earlier state as
 * `walBefore`.
 */
export function openLogDatabaseFile(
  folder: string,
  walBefore?: WalState,
): Result<LogFile, PeerError> {
  const missing = addonError();
  if (missing !== null) return err(missing);
  let db: SqlDatabase | null = null;
  try {
    makePrivateFolder(folder);
    const file = join(folder, DATABASE_FILE);
    const damage = confirmedWalDamage(file);
    if (damage !== null) return err(corrupt(folder, damage));
    const wal = walBefore ?? walStateOf(file);
    keepPrivate(file);
    db = openConnection(file, { timeout: LOCK_WAIT_MS });
    configure(db);
    return ok(logFileOf(folder, db, wal));
  } catch (error) {
    db?.close();
    return err(openingError(error, folder));
  }
}

function logFileOf(folder: string, db: SqlDatabase, wal: WalState): LogFile {
  return {
    db,
    wal,
    watch: () => watchDataFiles(folder),
    readLegacyJournal(key) {
      const journal = readJournal(folder);
      const writes = parseJournal(journal, key);
      return writes.ok
        ? ok({ writes: writes.value, isTruncated: journal.length < JOURNAL_BYTES })
        : writes;
    },
    removeLegacyJournal: () => removeJournal(folder),
    openingError: (error) => openingError(error, folder),
  };
}

/**
 * Reports WAL corruption only if several scans agree. If another process is writing to the folder, each scan finds a
 * different bad frame.
 */
export function confirmedWalDamage(file: string): string | null {
  const damage = walDamage(file);
  for (let scan = 1; damage !== null && scan < WAL_SCANS; scan++) {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, WAL_SCAN_PAUSE_MS);
    if (walDamage(file) !== damage) return null;
  }
  return damage;
}

/** The database holds the keys of the peer and the group, so it is owner-only whatever the folder's permissions. */
function keepPrivate(file: string): void {
  closeSync(openSync(file, 'a', 0o600));
  chmodSync(file, 0o600);
}

/** Takes the lock, and makes every commit durable. */
export function configure(db: SqlDatabase): void {
  // Must precede the first access: the WAL index then lives in memory, and the lock is held until closing.
  db.pragma('locking_mode = EXCLUSIVE');
  db.pragma('journal_mode = WAL');
  db.pragma('synchronous = FULL');
  // A plain fsync on macOS stops at the drive's cache.
  db.pragma('fullfsync = ON');
  db.pragma('checkpoint_fullfsync = ON');
  // wal-checkpointer.ts makes the checkpoints.
  db.pragma('wal_autocheckpoint = 0');
  db.pragma(`cache_size = -${CACHE_KIB}`);
  db.pragma('trusted_schema = OFF');
  // Overwrites deleted content in the file.
  db.pragma('secure_delete = ON');
}

/** Error codes that mean an unusable path or missing permissions, rather than a failing disk. */
const UNUSABLE_PATH =
  /^(ENOENT|ENOTDIR|EACCES|EPERM|EROFS|ELOOP|ENAMETOOLONG|EISDIR|SQLITE_(CANTOPEN|READONLY)\w*)$/;

/** SQLite's codes for a lock that it could not acquire. */
const LOCK_FAILED = /^SQLITE_(BUSY|LOCKED|PROTOCOL|IOERR_\w*LOCK)/;

/** Like {@link readingError}, but BAD_OPTION if the folder itself is unusable. */
export function openingError(error: unknown, folder: string): PeerError {
  const code = errorCodeOf(error) ?? '';
  if (LOCK_FAILED.test(code) && !supportsFileLocks(folder)) return noFileLocksError(folder);
  if (!UNUSABLE_PATH.test(code)) return readingError(error, folder);
  return {
    code: 'BAD_OPTION',
    message:
      `The data folder ${folder} cannot be used (${(error as Error).message}). ` +
      'Name another one with --data, or change its permissions.',
    fatal: true,
  };
}
