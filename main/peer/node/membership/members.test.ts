/** The peers that are dialled without backoff, however long they have been offline. */
import { expect, test, vi } from 'vitest';
import { keyOf } from '../../../../shared/protocol/testing/entries.ts';
import { Members, type MembersDeps } from './members.ts';

function membersWith(expectPeers: (ids: readonly number[]) => void): Members {
  const network = { connections: { expect: expectPeers } };
  return new Members({ group: { self: keyOf(1) }, network, features: 0 } as unknown as MembersDeps);
}

test('a peer expects the peers that a connected member reports as reachable', () => {
  const expected = vi.fn<(ids: readonly number[]) => void>();
  membersWith(expected).noteReachable(2, [3, 4]);
  expect(expected).toHaveBeenLastCalledWith([3, 4]);
});

test('a peer expects the voters for as long as it has no quorum', () => {
  const expected = vi.fn<(ids: readonly number[]) => void>();
  const members = membersWith(expected);
  for (const established of [false, true]) {
    members.noteQuorum({ established, lists: [[1, 2, 3]] });
    members.expectVoters();
  }
  expect(expected.mock.calls).toEqual([[[1, 2, 3]], [[]]]);
});
