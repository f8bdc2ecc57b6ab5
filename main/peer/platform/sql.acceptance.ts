/** The acceptance suite for implementations of `Sql`. */
import { files } from '#platform/files';
import { must } from '../../../shared/util/assert.ts';
import type { LogFile, Sql, SqlDatabase } from './sql.ts';
import { expect, test } from 'vitest';

/** `newFolder` returns an empty folder that exists. */
export function describeSqlContract(sql: Sql, newFolder: () => string): void {
  function withRows(db = sql.openTemporary('memory')): SqlDatabase {
    db.exec(
      "CREATE TABLE t (n INTEGER UNIQUE, v ANY) STRICT; INSERT INTO t VALUES (1, 'a'), (2, 'b')",
    );
    return db;
  }
  function openLog(folder: string): LogFile {
    const opened = sql.openLog(folder);
    return must(opened.ok ? opened.value : null, 'the log opens');
  }
  const count = (db: SqlDatabase): unknown => db.prepare('SELECT count(*) FROM t').pluck().get();

  test.each(['memory', 'disk'] as const)(
    'returns rows as objects, arrays or values (%s)',
    (storage) => {
      const db = withRows(sql.openTemporary(storage));
      const select = () => db.prepare('SELECT n, v FROM t WHERE n >= ? ORDER BY n');
      expect(select().get(1)).toEqual({ n: 1, v: 'a' });
      expect(select().get(3)).toBeUndefined();
      expect(select().raw().all(2)).toEqual([[2, 'b']]);
      expect([...select().pluck().iterate(1)]).toEqual([1, 2]);
      db.close();
    },
  );

  test('runs an empty script, as of a migration that changes no table', () => {
    const db = withRows();
    db.exec('');
    expect(count(db)).toBe(2);
  });

  test('binds positional, array and named parameters together', () => {
    const select = withRows().prepare('SELECT ?, @name, ?, ?').raw();
    expect(select.get(2 ** 53 - 1, ['ä', null], { name: 'x' })).toEqual([
      2 ** 53 - 1,
      'x',
      'ä',
      null,
    ]);
  });

  test('round-trips BLOBs, including an empty one and a view into a larger buffer', () => {
    const select = withRows().prepare('SELECT ?').pluck();
    for (const bytes of [new Uint8Array(0), Uint8Array.of(1, 0, 255, 4).subarray(1, 3)]) {
      const found = select.get(bytes);
      expect(found).toBeInstanceOf(Uint8Array);
      expect([...(found as Uint8Array)]).toEqual([...bytes]);
    }
  });

  test('resets a statement whose iteration ends early', () => {
    const select = withRows().prepare('SELECT n FROM t ORDER BY n').pluck();
    const [first] = select.iterate();
    expect([first, select.all()]).toEqual([1, [1, 2]]);
  });

  test('commits a transaction, and rolls back one that throws an extended result code', () => {
    const db = withRows();
    const insert = (...numbers: number[]): unknown =>
      db
        .transaction(() => {
          expect(db.inTransaction).toBe(true);
          for (const n of numbers) db.prepare('INSERT INTO t (n) VALUES (?)').run(n);
        })
        .immediate();
    insert(3);
    expect(() => insert(4, 1)).toThrow(
      expect.objectContaining({ code: 'SQLITE_CONSTRAINT_UNIQUE' }),
    );
    expect([db.inTransaction, count(db)]).toEqual([false, 3]);
  });

  test('has FTS5 with secure-delete, and the JSON functions', () => {
    const db = withRows();
    db.exec(`CREATE VIRTUAL TABLE f USING fts5 (text); INSERT INTO f (f, rank) VALUES ('secure-delete', 1);
             INSERT INTO f SELECT value FROM json_each('["one", "two"]')`);
    expect(db.prepare("SELECT rowid FROM f WHERE f MATCH 'tw*'").pluck().all()).toEqual([2]);
  });

  test('persists a database until it is removed', () => {
    const folder = newFolder();
    withRows(sql.open(folder, 'a.db')).close();
    const reopened = sql.open(folder, 'a.db');
    expect(count(reopened)).toBe(2);
    reopened.close();
    reopened.close();
    sql.remove(folder, 'a.db');
    const fresh = sql.open(folder, 'a.db');
    expect(() => count(fresh)).toThrow('no such table');
    fresh.close();
  });

  test('keeps the journals of statements in memory, from the first statement on', () => {
    const folder = newFolder();
    const all = [
      openLog(folder).db,
      sql.open(folder, 'a.db'),
      sql.openTemporary('memory'),
      sql.openTemporary('disk'),
    ];
    const stores = all.map((db) => db.pragma('temp_store', { simple: true }));
    for (const db of all) db.close();
    expect(stores).toEqual([2, 2, 2, 2]);
  });

  test('opens the log in WAL mode with manual checkpoints, and locks it until it is closed', () => {
    const folder = newFolder();
    const { db, wal, watch, readLegacyJournal } = openLog(folder);
    withRows(db);
    const settings = ['journal_mode', 'wal_autocheckpoint', 'synchronous', 'secure_delete'];
    expect(settings.map((name) => db.pragma(name, { simple: true }))).toEqual(['wal', 0, 2, 1]);
    expect([wal, watch()()]).toEqual(['none', null]);
    expect(readLegacyJournal(1)).toMatchObject({ value: { writes: [], isTruncated: true } });
    expect(sql.openLog(folder)).toMatchObject({ error: { code: 'DATA_IN_USE' } });
    db.close();
    const reopened = openLog(folder).db;
    expect(count(reopened)).toBe(2);
    reopened.close();
  });

  test('a closed log can be read as a file, and moved to another folder', async () => {
    const [from, to] = [newFolder(), newFolder()];
    const db = withRows(openLog(from).db);
    db.exec("INSERT INTO t VALUES (3, 'needle')");
    db.close();
    await files.rename(files.join(from, 'lockstep.db'), files.join(to, 'lockstep.db'));
    const file = await files.open(files.join(to, 'lockstep.db'), 'read');
    const bytes = new Uint8Array(await file.size());
    expect(await file.read(bytes, 0)).toBe(bytes.length);
    await file.close();
    expect(String.fromCharCode(...bytes)).toMatch(/^SQLite format 3.*needle/s);
    const moved = openLog(to).db;
    expect(count(moved)).toBe(3);
    moved.close();
  });
}
