import { ReadReceipts } from './read-receipts.ts';
import { expect, test, vi } from 'vitest';

test.each([
  [7, ['read-by-mail', 'ephemeral']],
  [0, []],
])('a letter with the read mark %d tells the host %j', (readTo, kinds) => {
  const emit = vi.fn();
  const receipts = new ReadReceipts({ lifecycle: { emit } });
  receipts.onLetter({ sender: { key: 'ben' }, receipt: { readTo } }, 1);
  expect(emit.mock.calls.map(([{ kind }]) => kind)).toEqual(kinds);
});
