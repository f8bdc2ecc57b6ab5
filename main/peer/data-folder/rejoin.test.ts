import { rejoin } from './rejoin.ts';
import { expect, test } from 'vitest';

async function storedAfter(number, keepsId) {
  const writes = [];
  const folder = { metadata: { update: async () => {} }, store: { write: (w) => writes.push(w) } };
  await rejoin(folder, { number: 5, leader: 1 }, { keepsId, promised: { number, leader: 2 } });
  return writes[0].ops[0].epoch.number;
}

test('an old copy adopts the promise of any member, but not one that would use up the epochs', async () => {
  expect([await storedAfter(9, true), await storedAfter(2 ** 40, true)]).toEqual([9, 6]);
});
