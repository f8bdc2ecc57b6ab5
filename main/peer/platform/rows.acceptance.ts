/** The acceptance suite for implementations of `Rows`. */
import type { Row, Rows } from './rows.ts';
import { expect, test } from 'vitest';

/** `newFolder` returns an empty folder that exists. */
export function describeRowsContract(rows: Rows, newFolder: () => string): void {
  const linesOf = (all: readonly Row[] = []): string[] =>
    all.map((row) => JSON.stringify(row)).sort();
  const linesIn = (folder: string): string[] => linesOf(rows.read(folder)?.rows);

  test('a folder has no rows, and takes no commit, before its first rewrite', () => {
    const folder = newFolder();
    expect(rows.commit(folder, [['a', '1', 'x']])).toBe(false);
    expect(rows.read(folder)).toBeNull();
    rows.rewrite(folder, []);
    expect(rows.read(folder)).toEqual({ rows: [], damage: null });
  });

  test('a commit adds, replaces and deletes rows, and leaves the others', async () => {
    const folder = newFolder();
    rows.rewrite(folder, [
      ['a', '1', 'old'],
      ['a', '2', 'gone'],
      ['b', '1', 'kept'],
    ]);
    const isCommitted = rows.commit(folder, [
      ['a', '1', 'new'],
      ['a', '2', null],
      ['a', 'absent', null],
      ['c', '', ''],
    ]);
    expect([isCommitted, await rows.whenDurable()]).toEqual([true, true]);
    expect(linesIn(folder)).toEqual(
      linesOf([
        ['a', '1', 'new'],
        ['b', '1', 'kept'],
        ['c', '', ''],
      ]),
    );
    expect(rows.read(folder)?.damage).toBeNull();
  });

  test('a rewrite leaves no earlier row', () => {
    const folder = newFolder();
    rows.rewrite(folder, [['a', '1', 'old']]);
    rows.rewrite(folder, [['b', '1', 'new']]);
    expect(linesIn(folder)).toEqual(linesOf([['b', '1', 'new']]));
  });

  test('takes any key and a long text', () => {
    const folder = newFolder();
    const keys = ['', 'a', 'a/b', '..', '"', String.raw`\u002f`, '\ud800', '\0'];
    const all = keys.map((key): Row => ['t', key, 'Grüße 🏕'.repeat(2_000)]);
    rows.rewrite(folder, all);
    rows.commit(folder, [['t', 'a', null]]);
    expect(linesIn(folder)).toEqual(linesOf(all.filter(([, key]) => key !== 'a')));
  });
}
