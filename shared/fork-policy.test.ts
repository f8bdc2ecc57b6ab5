/** Whether a peer follows an announced fork. */
import {
  type ForkAnnouncement,
  type ForkObservations,
  reactionToFork,
  reactionToTakeover,
} from './fork-policy.ts';
import { keyOf } from './protocol/testing/entries.ts';
import { expect, test } from 'vitest';

const NOW = 1_000_000;

/** Peer 2 of five voters, long connected to peer 1 only. Peer 1 has just forked the group. */
function lonely(
  change: Partial<ForkObservations> & { connected?: readonly number[] } = {},
): ForkObservations {
  const { connected = [], ...others } = change;
  const ids = [1, 2, 3, 4, 5];
  const status = {
    id: 2,
    commit: 9,
    voterSets: [ids],
    members: ids.map((id) => {
      return { id, key: keyOf(id), name: '', address: '', voter: id !== 5 };
    }),
    peers: connected.map((id) => {
      const seen = { connected: true, suspected: false, phi: 0, rttMs: 1, commit: 9 };
      return { id, key: keyOf(id), ...seen };
    }),
  };
  return {
    now: NOW,
    withoutQuorumSince: 0,
    partedAt: NOW - 1_000,
    status,
    ...others,
  };
}

const offer: ForkAnnouncement = { by: keyOf(1), from: 10, since: 0, heardAt: NOW };

test.each<[string, ForkAnnouncement, ForkObservations, string]>([
  ['it was with them, and nobody else is here', offer, lonely(), 'follow'],
  ['there is a quorum', offer, lonely({ withoutQuorumSince: null }), 'ask'],
  [
    'there is a quorum, and it has just heard of it',
    { ...offer, since: NOW },
    lonely({ withoutQuorumSince: null }),
    'wait',
  ],
  [
    'the quorum was there a moment ago',
    offer,
    lonely({ withoutQuorumSince: NOW - 14_999 }),
    'wait',
  ],
  [
    'the quorum has been gone for 15 seconds',
    offer,
    lonely({ withoutQuorumSince: NOW - 15_000 }),
    'follow',
  ],
  ['with the one who went on there would be a quorum', offer, lonely({ connected: [3] }), 'ask'],
  ['it was not with them', offer, lonely({ partedAt: null }), 'ask'],
  ['something final would change', { ...offer, from: 9 }, lonely(), 'ask'],
  ['the one who went on has no vote', { ...offer, by: keyOf(5) }, lonely(), 'ask'],
  ['nobody has said so for long', { ...offer, heardAt: NOW - 61_000 }, lonely(), 'forget'],
])('%s', (_when, heard, standpoint, reaction) => {
  expect(reactionToFork(heard, standpoint)).toBe(reaction);
});

const live = (id: number) => ({ id, connected: true, suspected: false });

test.each([
  ['by an admin', {}, {}, 'follow'],
  ['by any member', { isEntitled: false }, {}, 'ask'],
  ['that replaces a final message', { lastMessageSeq: 11 }, { commit: 11 }, 'ask'],
  ['that replaces only elections', {}, { commit: 12 }, 'follow'],
  ['at the sole voter', {}, { established: true, id: 3, leader: 3 }, 'follow'],
  ['beside the sole voter', {}, { peers: [live(3)] }, 'ask'],
  ['at an indirect follower', {}, { established: true, leader: 3 }, 'ask'],
  [
    'after a long absence',
    { isEntitled: false, sharedTo: 20 },
    { mailbox: { mayLackExpiredMail: true } },
    'wait',
  ],
])('a takeover %s', (_, observed, changes, reaction) => {
  const status = { id: 1, commit: 10, established: false, peers: [], voterSets: [[3]], ...changes };
  expect(
    reactionToTakeover({ isEntitled: true, lastMessageSeq: 10, sharedTo: 10, status, ...observed }),
  ).toBe(reaction);
});
