/**
 * `Rows` as one SQLite file. Each call has its own connection, so the file is whole and unlocked between two calls. It has a rollback
 * journal, which ends with its transaction: a WAL would keep deleted texts.
 */
import type SqliteDatabase from 'better-sqlite3';
import { closeSync, existsSync, openSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { RowChange, Rows } from '../peer/platform/rows.ts';
import { rowsInFile } from '../peer/storage/page-reader.ts';
import { fileErrorCode } from '../util/file-error.ts';
import { fsyncPath } from './fs/fsync.ts';
import { retryWhileBusySync } from './fs/retry-busy.ts';
import { openConnection } from './sqlite/connection.ts';
import { CENSUS_ID, censusIn, idOf, storedRowsOf, sumOf } from './sqlite/row-records.ts';

export const ROWS_FILE = 'user.db';

const PAGE_BYTES = 1_024;
/** How long the app and a backup wait for each other. */
const BUSY_MS = 2_000;

/**
 * `pad` is a page of zeros, which pushes `text` onto overflow pages. SQLite never moves those, and `secure_delete` zeroes them. Of a cell
 * that it moves within the tree it may leave a copy behind. The census is in both tables, and so on two pages.
 */
const LAYOUT = ['rows', 'census']
  .map((name) => `CREATE TABLE ${name} (id TEXT UNIQUE, pad BLOB, text TEXT, sum INTEGER);`)
  .join('');

/** The errors that say nothing about the file's content. */
const PASSING = /^SQLITE_(BUSY|LOCKED|FULL|IOERR|NOMEM|PERM)/;

function isAboutContent(error: unknown): boolean {
  const code = String(fileErrorCode(error));
  return code.startsWith('SQLITE_') && !PASSING.test(code);
}

function withDatabase<Value>(path: string, work: (db: SqliteDatabase.Database) => Value): Value {
  const db = openConnection(path, { fileMustExist: true, timeout: BUSY_MS });
  try {
    // Removing the journal is the commit. Only EXTRA syncs the folder after that.
    db.exec('PRAGMA synchronous = EXTRA; PRAGMA fullfsync = ON; PRAGMA secure_delete = ON');
    return work(db);
  } finally {
    db.close();
  }
}

/** Applies the changes to a file whose tables have these numbers of rows. */
function apply(
  db: SqliteDatabase.Database,
  changes: readonly RowChange[],
  census: Map<string, number>,
): void {
  const putInto = (name: string): ((id: string, text: string) => void) => {
    const put = db.prepare(`
      INSERT INTO ${name} VALUES (?, zeroblob(${PAGE_BYTES}), ?, ?)
      ON CONFLICT (id) DO UPDATE SET text = excluded.text, sum = excluded.sum`);
    return (id, text) => void put.run(id, text, sumOf(id, text));
  };
  const put = putInto('rows');
  const find = db.prepare('SELECT 1 FROM rows WHERE id = ?');
  const remove = db.prepare('DELETE FROM rows WHERE id = ?');
  let isCensusDue = census.size === 0;
  for (const [table, key, text] of changes) {
    const id = idOf(table, key);
    const growth = Number(text !== null) - Number(find.get(id) !== undefined);
    census.set(table, (census.get(table) ?? 0) + growth);
    isCensusDue ||= growth !== 0;
    if (text === null) remove.run(id);
    else put(id, text);
  }
  if (isCensusDue)
    for (const name of ['rows', 'census']) putInto(name)(CENSUS_ID, JSON.stringify([...census]));
}

function recordsIn(db: SqliteDatabase.Database, table: string): unknown[][] {
  return db.prepare(`SELECT id, NULL, text, sum FROM ${table}`).raw().all() as unknown[][];
}

export const rows: Rows = {
  read(folder) {
    const path = join(folder, ROWS_FILE);
    if (!existsSync(path)) return null;
    try {
      const records = withDatabase(path, (db) =>
        db.transaction(() =>
          db.pragma('integrity_check(1)', { simple: true }) === 'ok'
            ? [...recordsIn(db, 'rows'), ...recordsIn(db, 'census')]
            : null,
        )(),
      );
      if (records !== null) return storedRowsOf(records, true);
    } catch (error) {
      if (!isAboutContent(error)) throw error;
    }
    const inTables = rowsInFile(readFileSync(path), PAGE_BYTES).filter((row) => row.rowid !== null);
    const records = inTables.map(({ values }) => values);
    return storedRowsOf(records, false);
  },

  commit(folder, changes) {
    const work = (db: SqliteDatabase.Database): boolean => {
      const census = censusIn(recordsIn(db, 'census'));
      if (census !== null) apply(db, changes, census);
      return census !== null;
    };
    const path = join(folder, ROWS_FILE);
    try {
      return existsSync(path) && withDatabase(path, (db) => db.transaction(work).immediate(db));
    } catch (error) {
      if (isAboutContent(error)) return false;
      throw error;
    }
  },

  rewrite(folder, all) {
    const path = join(folder, ROWS_FILE);
    const temporary = `${path}.new`;
    try {
      closeSync(openSync(temporary, 'w', 0o600));
      withDatabase(temporary, (db) => {
        db.exec(`PRAGMA page_size = ${PAGE_BYTES}; PRAGMA journal_mode = MEMORY`);
        db.transaction(() => apply(db.exec(LAYOUT), all, new Map()))();
      });
      // SQLite would play the old file's journal into the new one.
      retryWhileBusySync(() => rmSync(`${path}-journal`, { force: true }));
      retryWhileBusySync(() => renameSync(temporary, path));
    } catch (error) {
      rmSync(temporary, { force: true });
      throw error;
    }
    fsyncPath(folder);
  },

  whenDurable: () => Promise.resolve(true),
};
