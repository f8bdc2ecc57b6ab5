/** SQLite's database files, under ids: in a pool of OPFS files (`opfs-sahpool`), or in memory for the worker's lifetime. */
import loadSqlite, { type SAHPoolUtil, type Sqlite3Static } from '@sqlite.org/sqlite-wasm';
import type { SqlDatabase } from '../../../../main/peer/platform/sql.ts';
import { fileError } from './file-tree.ts';
import { retryWhileLocked } from './retry.ts';
import { SqliteConnection } from './sqlite-connection.ts';

/** The log database and the view database, each with its WAL. */
const FILES_PER_GROUP = 4;
/** Spare files in the pool, for rollback journals and for a view that is being replaced. */
const SPARE_FILES = 4;
const SUFFIXES = ['', '-wal', '-journal'];

export function startSqlite(): Promise<Sqlite3Static> {
  // The other file systems of sqlite-wasm would start workers of their own.
  const vfs = { kvvfs: true, opfs: true, 'opfs-vfs': true, 'opfs-wl': true };
  Object.assign(globalThis, { sqlite3ApiConfig: { disable: { vfs } } });
  return loadSqlite();
}

/** Rejects if the browser has no OPFS for this page, or another worker keeps its files. */
export function openPool(sqlite: Sqlite3Static): Promise<SAHPoolUtil> {
  return retryWhileLocked((attempt) => {
    // Without `preserveOnInitFailure` a failed start deletes all files. A name cannot be registered twice.
    const options = {
      name: `pool-${attempt}`,
      directory: 'databases',
      preserveOnInitFailure: true,
    };
    return sqlite.installOpfsSAHPoolVfs(options);
  });
}

export class Databases {
  readonly #sqlite: Sqlite3Static;
  /** Null: the databases are in memory. */
  readonly #pool: SAHPoolUtil | null;
  readonly #open = new Set<string>();
  /** The folders that the pool has files for. */
  readonly #folders = new Set<string>();
  readonly #filesAtStart: number;
  #reserving: Promise<unknown> = Promise.resolve();

  constructor(sqlite: Sqlite3Static, pool: SAHPoolUtil | null) {
    this.#sqlite = sqlite;
    this.#pool = pool;
    this.#filesAtStart = pool?.getFileCount() ?? 0;
  }

  /** Grows the pool for one more group, which cannot be done while SQLite opens a file. */
  async reserveFor(folder: string): Promise<void> {
    this.#folders.add(folder);
    const files = this.#filesAtStart + this.#folders.size * FILES_PER_GROUP + SPARE_FILES;
    // If the quota is exhausted, opening the database reports that.
    this.#reserving = this.#reserving
      .then(() => this.#pool?.reserveMinimumCapacity(files))
      .catch(() => undefined);
    await this.#reserving;
  }

  open(id: string): SqlDatabase {
    if (this.#open.has(id)) throw fileError('SQLITE_BUSY', id);
    const connection = new SqliteConnection(this.#sqlite, this.#connect(id), () =>
      this.#open.delete(id),
    );
    this.#open.add(id);
    // Neither file system has shared memory, so a WAL needs the exclusive mode.
    connection.pragma('locking_mode = EXCLUSIVE');
    return connection;
  }

  openInMemory(): SqlDatabase {
    return new SqliteConnection(this.#sqlite, new this.#sqlite.oo1.DB(':memory:'));
  }

  hasWal(id: string): boolean {
    return this.#pool?.getFileNames().includes(`/${id}-wal`) ?? false;
  }

  /**
   * An open database is not removed until the next start finds it missing from the file tree. One in memory lasts until the worker
   * ends.
   */
  remove(id: string): void {
    if (!this.#open.has(id)) for (const suffix of SUFFIXES) this.#pool?.unlink(`/${id}${suffix}`);
  }

  /** The databases that were stored before this start. */
  ids(): readonly string[] {
    const names = this.#pool?.getFileNames() ?? [];
    return [...new Set(names.map((name) => name.slice(1).replace(/-(wal|journal)$/, '')))];
  }

  #connect(id: string) {
    try {
      return new this.#sqlite.oo1.DB(`/${id}`, 'c', this.#pool?.vfsName ?? 'unix-none');
    } catch (cause) {
      throw Object.assign(fileError('SQLITE_CANTOPEN', id), { cause });
    }
  }
}
