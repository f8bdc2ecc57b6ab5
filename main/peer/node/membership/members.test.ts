/** Whom a peer goes on calling often, however long they have been away. */
import { expect, test, vi } from 'vitest';
import { keyOf } from '../../../../shared/protocol/testing/entries.ts';
import type { Parts } from '../parts.ts';
import { Members } from './members.ts';

function peopleWith(expectPeers: (ids: readonly number[]) => void): Members {
  const links = () => ({ expect: expectPeers });
  return new Members({ identity: { publicKey: keyOf(1) }, options: {}, links } as unknown as Parts);
}

test('a peer expects those whom a linked member hears', () => {
  const expected = vi.fn<(ids: readonly number[]) => void>();
  peopleWith(expected).noteHeard(2, [3, 4]);
  expect(expected).toHaveBeenLastCalledWith([3, 4]);
});

test('a peer expects the voters for as long as it has no quorum', () => {
  const expected = vi.fn<(ids: readonly number[]) => void>();
  const people = peopleWith(expected);
  for (const established of [false, true]) {
    people.noteQuorum({ established, lists: [[1, 2, 3]] });
    people.expectVoters();
  }
  expect(expected.mock.calls).toEqual([[[1, 2, 3]], [[]]]);
});
