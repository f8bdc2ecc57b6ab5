/**
 * Checkpoints the write-ahead log so that a database file without its log can be recognised. Each checkpoint leaves
 * `needs_wal = 1` in the database file, and the first transaction of the new log sets it back to 0. So a reader that has the
 * log sees 0, and any other checkpoint, as SQLite makes one on closing, stores that 0. SQLite's automatic checkpoints must
 * be off.
 */
import type { SqlDatabase, SqlStatement } from '#platform/sql';

/**
 * Pages of the WAL after which it is copied into the database, 16 MiB. Fewer copies cost less in
 * total; a longer WAL costs start-up after a crash.
 */
export const CHECKPOINT_PAGES = 4_096;

/** Its methods throw what SQLite throws, and must be called outside a transaction. */
export class Checkpointer {
  /** {@link beforeWrite} lets the log grow meanwhile. */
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

  /** Checkpoints before the first write of this opening, and whenever the log is long. */
  beforeWrite(): void {
    if (this.isPaused) return;
    const { log } = this.#walPages.get() as { readonly log: number };
    // The file keeps its size: the disk overwrites faster than it appends.
    if (!this.#hasRun || log >= CHECKPOINT_PAGES) this.#run();
  }

  /** Checkpoints, and leaves no earlier frame in the log's file. */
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
