/** The format of the `steps` table, which views of released versions have too. */
import { idOf, keyOf } from '../../shared/protocol/testing/entries.ts';
import { ListsTable } from './lists-table.ts';
import { expect, test } from 'vitest';

test('a departure is stored with its released kind, and read back', () => {
  const stored = [];
  const statement = {
    run: (_, step) => stored.push(step),
    all: () => stored,
    get: () => undefined,
    pluck: () => statement,
  };
  const table = new ListsTable({ prepare: () => statement });
  table.trackMemberLeft({ kind: 'member-left', author: keyOf(2) }, 7);
  expect(stored).toEqual([`{"kind":"gone","author":"${keyOf(2)}"}`]);
  expect(table.of({ id: idOf(1), seq: 1 }, 7)).toEqual([{ kind: 'member-left', author: keyOf(2) }]);
});
