/** `SqlDatabase` on sqlite-wasm. Values go through its C exports, since its wrappers cost more than most statements. */
import type { Database, Sqlite3Static } from '@sqlite.org/sqlite-wasm';
import type { SqlDatabase, SqlStatement } from '../../../../main/peer/platform/sql.ts';
import { keepJournalsInMemory } from '../../../../main/util/sql-journals.ts';

/** SQLite's functions as WebAssembly exports them: pointers are numbers. */
type Exports = Record<
  `sqlite3_${
    | `bind_${'blob' | 'double' | 'null' | 'text'}`
    | `column_${'blob' | 'bytes' | 'double' | 'text' | 'type'}`
    | 'extended_errcode'
    | 'get_autocommit'
    | 'reset'
    | 'step'}`,
  (...args: number[]) => number
>;

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

export class SqliteConnection implements SqlDatabase {
  readonly sqlite: Sqlite3Static;
  readonly c: Exports;
  readonly #db: Database;
  readonly #onClosed: () => void;
  /** Finalizes statements when they are garbage-collected: as with better-sqlite3, callers never finalize them. */
  readonly #finalizers = new FinalizationRegistry<() => void>((finalize) => finalize());

  constructor(sqlite: Sqlite3Static, db: Database, onClosed: () => void = () => undefined) {
    this.sqlite = sqlite;
    this.c = sqlite.wasm.exports as Exports;
    this.#db = db;
    this.#onClosed = onClosed;
    keepJournalsInMemory(this);
  }

  get isOpen(): boolean {
    return this.#db.isOpen();
  }

  get inTransaction(): boolean {
    return this.isOpen && this.c.sqlite3_get_autocommit(this.#db.pointer as number) === 0;
  }

  prepare(source: string): SqlStatement {
    const prepared = this.#call(() => this.#db.prepare(source));
    const columns = prepared.columnCount > 0 ? prepared.getColumnNames() : [];
    const statement = new Statement(this, prepared.pointer as number, columns);
    this.#finalizers.register(statement, prepared.finalize.bind(prepared));
    return statement;
  }

  exec(source: string): void {
    // Unlike better-sqlite3, SQLite's WebAssembly build throws on an empty source.
    if (source !== '') this.#call(() => this.#db.exec(source));
  }

  pragma(source: string, options?: { simple: boolean }): unknown {
    const statement = this.prepare(`PRAGMA ${source}`);
    return options?.simple === true ? statement.pluck().get() : statement.all();
  }

  transaction(work: () => void): { immediate(): void } {
    const immediate = (): void => {
      this.exec('BEGIN IMMEDIATE');
      try {
        work();
        this.exec('COMMIT');
      } finally {
        if (this.inTransaction) this.exec('ROLLBACK');
      }
    };
    return { immediate };
  }

  close(): void {
    if (!this.isOpen) return;
    this.#db.close();
    this.#onClosed();
  }

  /** The connection's last error, with the name of its extended result code. */
  lastError(): Error {
    const { capi } = this.sqlite;
    const pointer = this.#db.pointer as number;
    const code = capi.sqlite3_js_rc_str(this.c.sqlite3_extended_errcode(pointer));
    return Object.assign(new Error(capi.sqlite3_errmsg(pointer)), { code });
  }

  #call<Value>(work: () => Value): Value {
    try {
      return work();
    } catch (error) {
      throw this.isOpen && error instanceof this.sqlite.SQLite3Error ? this.lastError() : error;
    }
  }
}

class Statement implements SqlStatement {
  readonly #connection: SqliteConnection;
  readonly #pointer: number;
  readonly #columns: readonly string[];
  /** Each parameter's name without its `@`; undefined for a positional one. */
  readonly #parameters: readonly (string | undefined)[];
  #shape: 'object' | 'array' | 'value' = 'object';

  constructor(connection: SqliteConnection, pointer: number, columns: readonly string[]) {
    const { capi } = connection.sqlite;
    this.#connection = connection;
    this.#pointer = pointer;
    this.#columns = columns;
    this.#parameters = Array.from({ length: capi.sqlite3_bind_parameter_count(pointer) }, (_, i) =>
      capi.sqlite3_bind_parameter_name(pointer, i + 1)?.slice(1),
    );
  }

  pluck(): this {
    this.#shape = 'value';
    return this;
  }

  raw(): this {
    this.#shape = 'array';
    return this;
  }

  run(...parameters: unknown[]): void {
    this.#bind(parameters);
    try {
      while (this.#step());
    } finally {
      this.#reset();
    }
  }

  get(...parameters: unknown[]): unknown {
    this.#bind(parameters);
    try {
      return this.#step() ? this.#row() : undefined;
    } finally {
      this.#reset();
    }
  }

  all(...parameters: unknown[]): unknown[] {
    return [...this.iterate(...parameters)];
  }

  *iterate(...parameters: unknown[]): IterableIterator<unknown> {
    this.#bind(parameters);
    try {
      while (this.#step()) yield this.#row();
    } finally {
      this.#reset();
    }
  }

  #bind(given: readonly unknown[]): void {
    // Closing the connection frees the statement's memory, so it must not be used afterwards.
    if (!this.#connection.isOpen) throw new TypeError('The database connection is not open');
    const values = given.flat();
    const at = values.findIndex(isNamedValues);
    const [named = {}] = at < 0 ? [] : (values.splice(at, 1) as Record<string, unknown>[]);
    let next = 0;
    for (const [i, name] of this.#parameters.entries()) {
      this.#bindValue(i + 1, name === undefined ? values[next++] : named[name]);
    }
  }

  #bindValue(index: number, value: unknown): void {
    const { c, sqlite } = this.#connection;
    const pointer = this.#pointer;
    if (value === null) c.sqlite3_bind_null(pointer, index);
    else if (typeof value === 'number') c.sqlite3_bind_double(pointer, index, value);
    else {
      const isText = typeof value === 'string';
      const bytes = isText ? encoder.encode(value) : (value as Uint8Array);
      // A null pointer would bind NULL, so an empty value gets a byte too.
      const memory = sqlite.wasm.alloc(Math.max(1, bytes.length));
      sqlite.wasm.heap8u().set(bytes, memory);
      const bind = isText ? c.sqlite3_bind_text : c.sqlite3_bind_blob;
      bind(pointer, index, memory, bytes.length, sqlite.capi.SQLITE_WASM_DEALLOC);
    }
  }

  #step(): boolean {
    const { c, sqlite } = this.#connection;
    const code = c.sqlite3_step(this.#pointer);
    if (code === sqlite.capi.SQLITE_ROW) return true;
    if (code === sqlite.capi.SQLITE_DONE) return false;
    throw this.#connection.lastError();
  }

  #reset(): void {
    this.#connection.c.sqlite3_reset(this.#pointer);
  }

  #row(): unknown {
    if (this.#shape === 'value') return this.#value(0);
    if (this.#shape === 'array') return this.#columns.map((_, i) => this.#value(i));
    return Object.fromEntries(this.#columns.map((name, i) => [name, this.#value(i)]));
  }

  #value(column: number): unknown {
    const { c, sqlite } = this.#connection;
    const pointer = this.#pointer;
    const type = c.sqlite3_column_type(pointer, column);
    if (type === sqlite.capi.SQLITE_NULL) return null;
    const isText = type === sqlite.capi.SQLITE_TEXT;
    if (!isText && type !== sqlite.capi.SQLITE_BLOB)
      return c.sqlite3_column_double(pointer, column);
    const start = (isText ? c.sqlite3_column_text : c.sqlite3_column_blob)(pointer, column) >>> 0;
    const end = start + c.sqlite3_column_bytes(pointer, column);
    const heap = sqlite.wasm.heap8u();
    return isText ? decoder.decode(heap.subarray(start, end)) : heap.slice(start, end);
  }
}

function isNamedValues(value: unknown): boolean {
  return typeof value === 'object' && value !== null && !ArrayBuffer.isView(value);
}
