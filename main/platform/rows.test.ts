import SqliteDatabase from 'better-sqlite3';
import {
  cpSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { describeRowsContract } from '../peer/platform/rows.acceptance.ts';
import type { Row } from '../peer/platform/rows.ts';
import { rows, ROWS_FILE } from './rows.ts';
import { has } from './testing/needs.ts';

const root = mkdtempSync(join(tmpdir(), 'lockstep-rows-'));
const newFolder = (): string => mkdtempSync(join(root, 'test-'));

afterAll(() => rmSync(root, { recursive: true }));

describeRowsContract(rows, newFolder);

const MANY = Array.from({ length: 40 }, (_, i): Row => [
  `t${i % 8}`,
  `k${i}`,
  `${i} `.repeat(i * 15),
]);

function withMany(): { folder: string; file: string } {
  const folder = newFolder();
  rows.rewrite(folder, MANY);
  return { folder, file: join(folder, ROWS_FILE) };
}

test.runIf(has('Linux or macOS'))('the file is private to its owner', () => {
  expect(statSync(withMany().file).mode & 0o077).toBe(0);
});

test('a commit syncs the removal of its rollback journal, or a power cut would undo it', () => {
  const { folder } = withMany();
  const close = Reflect.get(SqliteDatabase.prototype, 'close');
  const modes = [];
  const spy = vi.spyOn(SqliteDatabase.prototype, 'close').mockImplementation(function () {
    modes.push(['journal_mode', 'synchronous'].map((name) => this.pragma(name, { simple: true })));
    return close.call(this);
  });
  onTestFinished(() => spy.mockRestore());
  rows.commit(folder, [['t0', 'k0', 'new']]);
  const EXTRA = 3;
  expect(modes).toEqual([['delete', EXTRA]]);
});

test('a deleted or replaced text is in no file, however its row was moved before', () => {
  const { file, folder } = withMany();
  const keys = Array.from({ length: 300 }, (_, i) => String((i * 7) % 300));
  rows.commit(
    folder,
    keys.map((key) => ['drafts', key, 'secret']),
  );
  rows.commit(
    folder,
    keys.map((key) => ['drafts', key, 'secret '.repeat(Number(key) % 90)]),
  );
  rows.commit(
    folder,
    keys.map((key) => ['drafts', key, Number(key) % 3 === 0 ? 'other' : null]),
  );
  expect(readdirSync(folder)).toEqual([ROWS_FILE]);
  expect(readFileSync(file).includes('secret')).toBe(false);
});

test('a commit that fails halfway changes nothing', () => {
  const { folder } = withMany();
  expect(() =>
    rows.commit(folder, [
      ['t0', 'k0', null],
      ['t0', 'k8', {}],
    ]),
  ).toThrow(/./);
  expect(rows.read(folder)).toEqual({ rows: MANY, damage: null });
});

test('a kill within a commit leaves the rows as they were', () => {
  const [{ file, folder }, killed] = [withMany(), newFolder()];
  const db = new SqliteDatabase(file);
  // The small cache makes SQLite write to the file before the commit.
  db.exec("PRAGMA cache_size = 2; BEGIN; UPDATE rows SET text = 'half'");
  cpSync(folder, killed, { recursive: true });
  db.close();
  expect(readFileSync(join(killed, ROWS_FILE)).includes('half')).toBe(true);
  expect(rows.read(killed)).toEqual({ rows: MANY, damage: null });
});

test.each([
  ['zeroed', (bytes, at) => Buffer.from(bytes).fill(0, at, at + 1_024), 8],
  ['overwritten', (bytes, at) => Buffer.from(bytes).fill(0x0d, at + 8, at + 1_000), 8],
  ['cut off', (bytes, at) => bytes.subarray(0, at), MANY.length],
])('whichever page is %s, no row is wrong, and each lost one is noticed', (_, harm, lostMax) => {
  const { file, folder } = withMany();
  const whole = readFileSync(file);
  let losses = 0;
  for (let at = 0; at < whole.length; at += 1_024) {
    writeFileSync(file, harm(whole, at));
    const { damage, rows: left } = rows.read(folder);
    const lost = MANY.filter(([, key]) => !left.some(([, other]) => other === key));
    expect(MANY).toEqual(expect.arrayContaining(left));
    expect(lost.length).toBeLessThanOrEqual(lostMax);
    if (damage?.tables !== 'unknown')
      expect(new Set(damage?.tables)).toEqual(new Set(lost.map(([table]) => table)));
    losses += lost.length;
  }
  expect(losses).toBeGreaterThan(0);
});

test('a file with a bad header keeps all rows, and takes no commit until it is rewritten', () => {
  const { file, folder } = withMany();
  writeFileSync(file, readFileSync(file).fill(0xff, 0, 100));
  expect(rows.read(folder).rows).toHaveLength(MANY.length);
  expect(rows.read(folder).damage).toEqual({ tables: [], remains: [] });
  expect(rows.commit(folder, [['t0', 'k0', null]])).toBe(false);
  rows.rewrite(folder, MANY);
  expect(rows.read(folder)).toEqual({ rows: MANY, damage: null });
});
