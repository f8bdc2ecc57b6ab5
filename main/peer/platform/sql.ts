/**
 * Synchronous SQLite, imported as `#platform/sql`. The connection and statement types are a subset of better-sqlite3's, so
 * Node needs no wrapper. SQLite must have FTS5 and the JSON functions. Failures are thrown as errors whose `code` is SQLite's
 * extended result code, such as `SQLITE_CONSTRAINT_UNIQUE`. Every connection keeps its statement journals in memory.
 */
import type { PeerError } from '../../../shared/model.ts';
import type { Result } from '../../../shared/util/result.ts';

/**
 * A prepared statement. Parameters are positional values, arrays of them, and one object for the `@named` ones. A BLOB is a
 * `Uint8Array`, an INTEGER a number. A row is an object keyed by column name, unless `pluck` or `raw` was called.
 */
export interface SqlStatement {
  run(...parameters: unknown[]): unknown;
  /** The first row; undefined if there is none. */
  get(...parameters: unknown[]): unknown;
  all(...parameters: unknown[]): unknown[];
  /** Reads rows lazily. Leaving the loop early resets the statement. */
  iterate(...parameters: unknown[]): IterableIterator<unknown>;
  /** From now on a row is the value of its first column. */
  pluck(): this;
  /** From now on a row is an array. */
  raw(): this;
}

export interface SqlDatabase {
  readonly inTransaction: boolean;
  prepare(source: string): SqlStatement;
  /** Runs a script of one or more statements. */
  exec(source: string): unknown;
  /** With `simple`, returns the first column of the first row. */
  pragma(source: string, options?: { simple: boolean }): unknown;
  /** `immediate` runs `work` between BEGIN IMMEDIATE and COMMIT, and rolls back if it throws. */
  transaction(work: () => void): { immediate(): unknown };
  /** Rolls back an open transaction. Idempotent. */
  close(): unknown;
}

/** The write-ahead log (WAL) found beside a database file. One without a complete header is `empty`. */
export type WalState = 'none' | 'empty' | 'written';

/** The journal file of data layouts 10 and 11. */
export interface LegacyJournal {
  /** Its packed writes, in order. */
  readonly writes: readonly Uint8Array[];
  /** The file is missing or shorter than its fixed size. */
  readonly isTruncated: boolean;
}

/** The log's database file: exclusively locked, in WAL mode without automatic checkpoints, and durable at every commit. */
export interface LogFile {
  readonly db: SqlDatabase;
  /** The state of the WAL before the file was opened. */
  readonly wal: WalState;
  /** Returns a check that fails once the files have been deleted or replaced. Call it when the WAL exists. */
  readonly watch: () => () => PeerError | null;
  /** Reads the legacy journal's records that carry this key. The error describes corruption. */
  readonly readLegacyJournal: (key: number) => Result<LegacyJournal, string>;
  readonly removeLegacyJournal: () => void;
  /** Maps an exception thrown during migration, checks or recovery to the error for the user. */
  readonly openingError: (error: unknown) => PeerError;
}

export interface Sql {
  /** Creates folder and file if they are missing. Codes: BAD_OPTION, DATA_IN_USE, CORRUPT, DISK, INCOMPLETE. */
  readonly openLog: (folder: string) => Result<LogFile, PeerError>;
  /** Opens or creates a database in an existing folder, readable only by this user. */
  readonly open: (folder: string, name: string) => SqlDatabase;
  /** Deletes a closed database with its WAL, if it exists. */
  readonly remove: (folder: string, name: string) => void;
  /** A database that is gone when it is closed. With `disk`, pages that don't fit the cache spill to an unnamed file. */
  readonly openTemporary: (storage: 'memory' | 'disk') => SqlDatabase;
}

export declare const sql: Sql;
