/** What a peer remembers of others. */
import { expect, test } from 'vitest';
import { knownInBranch } from './known-peers.ts';
import type { KnownPeer } from '../ready.ts';
import { chain, epoch, memberOf } from '../testing/entries.ts';

test('a group that goes on from an earlier list is bound by that list alone', () => {
  const known = [1, 2, 3].map((id): KnownPeer => {
    return { member: memberOf(id), bound: id < 3, promised: epoch(4, 2), nonce: 5 };
  });
  const after = knownInBranch(known, chain(epoch(0, 1), [[1]]));
  expect(after.map(({ bound }) => bound)).toEqual([true, false, false]);
  expect(after[0]).toMatchObject({ promised: epoch(0, 0), nonce: 0 });
});
