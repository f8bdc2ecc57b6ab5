/**
 * The rows that a platform keeps for the user's store, imported as `#platform/rows`. A folder has at most one set of rows. Failures are
 * thrown, with the POSIX name or SQLite's as their `code`.
 */

export type Row = readonly [table: string, key: string, text: string];

/** A null text deletes the row. */
export type RowChange = readonly [table: string, key: string, text: string | null];

export interface StoredRows {
  /** The intact rows, in no particular order. */
  readonly rows: readonly Row[];
  /** Null if nothing is damaged. Otherwise the next write must be a {@link Rows.rewrite}. */
  readonly damage: RowDamage | null;
}

export interface RowDamage {
  /** The tables that have lost rows; `unknown` if any table may have. */
  readonly tables: readonly string[] | 'unknown';
  /** What is left of lost rows. */
  readonly remains: readonly Row[];
}

export interface Rows {
  /** Null if the folder has none. It repairs nothing, so it may run beside the process that writes. */
  readonly read: (folder: string) => StoredRows | null;
  /**
   * Atomic: a crash or a failure leaves all changes or none. A text that is replaced or deleted stays in no file. Returns false, and changes
   * nothing, if the rows are missing or prove damaged.
   */
  readonly commit: (folder: string, changes: readonly RowChange[]) => boolean;
  /** Atomically replaces whatever an existing folder has by these rows. */
  readonly rewrite: (folder: string, rows: readonly Row[]) => void;
  /** Resolves once all writes so far last, or with false if they have failed. Only in a browser do they last later than they return. */
  readonly whenDurable: () => Promise<boolean>;
}

export declare const rows: Rows;
