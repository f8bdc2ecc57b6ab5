/** The peers that are dialled without backoff. */
import { OnlinePeers } from './online-peers.ts';
import { expect, test, vi } from 'vitest';

test('a peer expects the peers that a connected member reports as reachable', () => {
  const resetBackoff = vi.fn();
  new OnlinePeers({ connections: { resetBackoff } }).trackReachable(2, [3, 4]);
  expect(resetBackoff).toHaveBeenLastCalledWith([3, 4]);
});

test('a peer expects the voters for as long as it has no quorum', () => {
  const resetBackoff = vi.fn();
  const online = new OnlinePeers({ connections: { resetBackoff } });
  for (const established of [false, true]) {
    online.afterTurn({ status: { established, voterSets: [[1, 2, 3]] } });
  }
  expect(resetBackoff.mock.calls).toEqual([
    [[1, 2, 3], 'needed'],
    [[], 'needed'],
  ]);
});
