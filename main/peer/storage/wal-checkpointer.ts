/**
 * Checkpoints the write-ahead log (WAL) so that a database file that has lost its WAL can be detected. Each checkpoint
 * leaves `needs_wal = 1` in the database file, and the first transaction of the new WAL resets it to 0. A reader that
 * has the WAL therefore sees 0, and any other checkpoint, such as SQLite's on closing, stores that 0. SQLite's
 * automatic checkpoints must be off.
 */
import type { SqlDatabase, SqlStatement } from '#platform/sql';

/**
 * WAL length in pages that triggers a checkpoint, 16 MiB. Fewer checkpoints cost less in total, but a longer WAL slows
 * the start after a crash.
 */
export const CHECKPOINT_PAGES = 4_096;

/** The methods throw SQLite's errors, and must be called outside a transaction. */
export class WalCheckpointer {
  /** While true, {@link beforeWrite} lets the WAL grow. */
  isPaused = false;
  readonly #db: SqlDatabase;
  readonly #setNeedsWal: SqlStatement;
  readonly #walPages: SqlStatement;
  #hasRun = false;

  constructor(db: SqlDatabase) {
    this.#db = db;
    this.#setNeedsWal = db.prepare('UPDATE state SET needs_wal = ?');
    this.#walPages = db.prepare('PRAGMA wal_checkpoint(NOOP)');
  }

  /** Checkpoints before the first write after opening, and whenever the WAL is long. */
  beforeWrite(): void {
    if (this.isPaused) return;
    const { log } = this.#walPages.get() as { readonly log: number };
    // The WAL file is not truncated here, because overwriting is faster than appending.
    if (!this.#hasRun || log >= CHECKPOINT_PAGES) this.#run();
  }

  /** Checkpoints, and removes all earlier frames from the WAL file. */
  truncate(): void {
    // Unlike a TRUNCATE checkpoint, this never leaves an empty file, which would look like a lost one after a crash.
    this.#db.pragma('journal_size_limit = 0');
    try {
      this.#run();
    } finally {
      this.#db.pragma('journal_size_limit = -1');
    }
  }

  #run(): void {
    this.#setNeedsWal.run(1);
    try {
      this.#db.pragma('wal_checkpoint(RESTART)');
    } finally {
      this.#setNeedsWal.run(0);
    }
    this.#hasRun = true;
  }
}
