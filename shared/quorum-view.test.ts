/** Which absent voters the UI names, checked against a brute-force search of all subsets. */
import type { PeerId, RemotePeerStatus } from './model.ts';
import { statusQuorumOf } from './quorum-view.ts';
import { expect, test } from 'vitest';

/** What peer 1 sees while these others are connected. */
function viewOf(voterSets: readonly (readonly PeerId[])[], connected: readonly PeerId[]) {
  const peers = connected.map((id): RemotePeerStatus => {
    const seen = { connected: true, suspected: false, phi: 0.2, rttMs: 2, commit: 41 };
    return { id, key: String(id), ...seen };
  });
  return statusQuorumOf({ id: 1, voterSets, peers });
}

function subsets(ids: readonly PeerId[]): readonly (readonly PeerId[])[] {
  return Array.from({ length: 2 ** ids.length }, (_, bits) =>
    ids.filter((_id, i) => (bits & (2 ** i)) !== 0),
  );
}

/** Reference implementation of the definition. */
function isQuorum(some: readonly PeerId[], voters: readonly PeerId[]): boolean {
  const present = voters.filter((id) => some.includes(id));
  if (present.length * 2 !== voters.length) return present.length * 2 > voters.length;
  return present.includes(Math.max(...voters));
}

test('names exactly the voters that can help to complete the quorum', () => {
  const listsOf = (n: number) => subsets([1, 2, 3, 4].slice(0, n)).filter((ids) => ids.length > 0);
  for (const before of listsOf(3)) {
    for (const lists of [[before], ...listsOf(4).map((now) => [before, now])]) {
      for (const here of subsets([2, 3, 4])) {
        const view = viewOf(lists, here);
        const completes = (some: readonly PeerId[]): boolean =>
          lists.every((list) => isQuorum([...view.connected, ...some], list));
        const helps = (id: PeerId): boolean =>
          subsets(view.absent.filter((other) => other !== id)).some(
            (some) => !completes(some) && completes([...some, id]),
          );
        const alone = view.absent.filter((id) => !view.isQuorum && completes([id]));
        expect([lists, here, view]).toMatchObject([
          lists,
          here,
          { isQuorum: completes([]), couldHelp: view.absent.filter(helps), anyOneOf: alone },
        ]);
      }
    }
  }
});

test('a stale peer that would be a quorum by itself waits for another voter', () => {
  const alone = statusQuorumOf({ id: 2, voterSets: [[1, 2]], peers: [], stale: true });
  expect(alone).toMatchObject({ isQuorum: false, anyOneOf: [1], couldHelp: [1] });
  const peers = [{ id: 1, connected: true, suspected: false }];
  expect(statusQuorumOf({ id: 2, voterSets: [[1, 2]], peers, stale: true }).isQuorum).toBe(true);
});
