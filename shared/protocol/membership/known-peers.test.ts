/** The stored records of known peers. */
import type { KnownPeer } from '../ready.ts';
import { chain, epoch, memberOf } from '../testing/entries.ts';
import { knownPeersInFork } from './known-peers.ts';
import { expect, test } from 'vitest';

test('a fork keeps only the id bindings of the voter sets before it', () => {
  const known = [1, 2, 3].map((id): KnownPeer => {
    return { member: memberOf(id), bound: id < 3, promised: epoch(4, 2), nonce: 5 };
  });
  const after = knownPeersInFork(known, chain(epoch(0, 1), [[1]]));
  expect(after.map(({ bound }) => bound)).toEqual([true, false, false]);
  expect(after[0]).toMatchObject({ promised: epoch(0, 0), nonce: 0 });
});
