/** SQLite's database files, under ids: in a pool of OPFS files (`opfs-sahpool`), or in memory for the worker's lifetime. */
import loadSqlite, { type SAHPoolUtil, type Sqlite3Static } from '@sqlite.org/sqlite-wasm';
import type { SqlDatabase } from '../../../../main/peer/platform/sql.ts';
import { fileError } from './file-tree.ts';
import { retryWhileLocked } from './retry.ts';
import { SqliteConnection } from './sqlite-connection.ts';

/** A database and its WAL. */
const FILES_PER_DATABASE = 2;
/** The log and the view. */
const FILES_PER_GROUP = 2 * FILES_PER_DATABASE;
/** Spare files in the pool, for rollback journals. */
const SPARE_FILES = 4;
const SUFFIXES = ['', '-wal', '-journal'];

/** The types of sqlite-wasm leave out Emscripten's options. */
type SqliteLoader = (options: {
  instantiateWasm(
    imports: WebAssembly.Imports,
    onInstance: (instance: WebAssembly.Instance) => void,
  ): void;
}) => Promise<Sqlite3Static>;

/** `compiled` comes from sqlite-module.ts. */
export function startSqlite(compiled: Promise<WebAssembly.Module>): Promise<Sqlite3Static> {
  // The other file systems of sqlite-wasm would start workers of their own.
  const vfs = { kvvfs: true, opfs: true, 'opfs-vfs': true, 'opfs-wl': true };
  Object.assign(globalThis, { sqlite3ApiConfig: { disable: { vfs } } });
  return new Promise((resolve, reject) => {
    (loadSqlite as SqliteLoader)({
      instantiateWasm: (imports, onInstance) =>
        void compiled
          .then((module) => WebAssembly.instantiate(module, imports))
          .then(onInstance, reject),
    }).then(resolve, reject);
  });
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
  readonly #open = new Map<string, SqlDatabase>();
  /** The folders that the pool has files for. */
  readonly #folders = new Set<string>();
  /** The stored databases of all other folders. */
  readonly #otherIds: Set<string>;
  #reserving: Promise<unknown>;

  constructor(sqlite: Sqlite3Static, pool: SAHPoolUtil | null) {
    this.#sqlite = sqlite;
    this.#pool = pool;
    this.#otherIds = new Set(this.ids());
    this.#reserving = this.#shrink().catch(() => undefined);
  }

  /** Grows the pool for one more group, which cannot be done while SQLite opens a file. `storedIds` are the databases that it has already. */
  async reserveFor(folder: string, storedIds: readonly string[] = []): Promise<void> {
    this.#folders.add(folder);
    for (const id of storedIds) this.#otherIds.delete(id);
    // If the quota is exhausted, opening the database reports that.
    this.#reserving = this.#reserving
      .then(() => this.#pool?.reserveMinimumCapacity(this.#filesNeeded))
      .catch(() => undefined);
    await this.#reserving;
  }

  open(id: string): SqlDatabase {
    if (this.#open.has(id)) throw fileError('SQLITE_BUSY', id);
    const connection = new SqliteConnection(this.#sqlite, this.#connect(id), () =>
      this.#open.delete(id),
    );
    this.#open.set(id, connection);
    // Neither file system has shared memory, so a WAL needs the exclusive mode.
    connection.pragma('locking_mode = EXCLUSIVE');
    return connection;
  }

  /** Runs a synchronous `read` on the database's connection, or on a temporary one if it is closed. */
  borrow<Value>(id: string, read: (db: SqlDatabase) => Value): Value {
    const open = this.#open.get(id);
    const db = open ?? this.open(id);
    try {
      return read(db);
    } finally {
      if (open === undefined) db.close();
    }
  }

  /** Creates a database from the bytes of its file. */
  async import(id: string, size: number, chunks: AsyncIterable<Uint8Array>): Promise<void> {
    if (this.#pool === null) {
      const bytes = new Uint8Array(size);
      let at = 0;
      for await (const chunk of chunks) {
        bytes.set(chunk, at);
        at += chunk.length;
      }
      return this.importInMemory(id, bytes);
    }
    // Claims a file of the pool. `importDb` does so only at its end, and another database could take the same one meanwhile.
    this.#connect(id).close();
    const iterator = chunks[Symbol.asyncIterator]();
    await this.#pool.importDb(
      `/${id}`,
      async () => (await iterator.next()).value as Uint8Array | undefined,
    );
  }

  /** Only without a pool. */
  importInMemory(id: string, bytes: Uint8Array): void {
    this.#sqlite.capi.sqlite3_js_posix_create_file(`/${id}`, bytes);
  }

  openInMemory(): SqlDatabase {
    return new SqliteConnection(this.#sqlite, new this.#sqlite.oo1.DB(':memory:'));
  }

  /** The bytes of a closed database's file. */
  async bytesOf(id: string): Promise<Uint8Array> {
    if (this.#pool !== null) return this.#pool.exportFile(`/${id}`);
    const select = 'SELECT data FROM sqlite_dbpage';
    const pages = this.borrow(id, (db) => db.prepare(select).pluck().all() as BlobPart[]);
    return new Uint8Array(await new Blob(pages).arrayBuffer());
  }

  /** The bytes of a database's WAL; null if there is none. In memory, closing leaves none. */
  walOf(id: string): Uint8Array | null {
    const name = `/${id}-wal`;
    return this.#pool?.getFileNames().includes(name) === true ? this.#pool.exportFile(name) : null;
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

  /** The pool keeps a handle open for each of its files, used or not, and Safari allows about 252. */
  get #filesNeeded(): number {
    return (
      this.#otherIds.size * FILES_PER_DATABASE + this.#folders.size * FILES_PER_GROUP + SPARE_FILES
    );
  }

  /** Leaves room for one new group. Removes one file a call, because a longer call would remove files that SQLite opens meanwhile. */
  async #shrink(): Promise<void> {
    while (this.#pool !== null && this.#pool.getCapacity() > this.#filesNeeded + FILES_PER_GROUP)
      if ((await this.#pool.reduceCapacity(1)) === 0) return;
  }

  #connect(id: string) {
    try {
      return new this.#sqlite.oo1.DB(`/${id}`, 'c', this.#pool?.vfsName ?? 'unix-none');
    } catch (cause) {
      throw Object.assign(fileError('SQLITE_CANTOPEN', id), { cause });
    }
  }
}
