/** Founding a group, and the limit on its voters. Protocol scripts cover the rest of membership. */
import { VOTERS_MAX } from '../../model.ts';
import { defaultConfig } from '../config.ts';
import type { PeerState } from '../peers.ts';
import { onAck } from '../replication/leader.ts';
import type { Leading } from '../roles.ts';
import { ReplicaState, newestVoterSet } from '../state.ts';
import {
  chain,
  durable,
  epoch,
  hashZero,
  idOf,
  keyOf,
  memberOf,
  readableHash,
} from '../testing/entries.ts';
import { becomeLeading } from '../transitions.ts';
import { decodeVoters } from '../wire/codec.ts';
import { onPeerConnected } from './connections.ts';
import {
  canDecideWithout,
  foundGroup,
  maybeReconfigure,
  onFormer,
  onJoin,
  onLeave,
} from './membership.ts';
import { expect, test } from 'vitest';

test('a founder writes a voter set of itself after hash 0, in an epoch below all electable ones', () => {
  const options = { id: idOf(1), sentAt: 5, chainHash: readableHash, groupHash: hashZero };
  const entry = foundGroup(memberOf(3), options);
  expect(entry).toMatchObject({
    seq: 1,
    kind: 'voters',
    epoch: { number: 0, leader: 3 },
    id: idOf(1),
    author: keyOf(3),
    after: null,
    sentAt: 5,
  });
  expect(decodeVoters(entry.body)).toEqual({ ok: true, value: [{ ...memberOf(3), address: '' }] });
  expect(entry.hash).toEqual(readableHash(hashZero, entry));
});

test('two groups never share a prefix', () => {
  const found = (groupHash: Uint8Array): Uint8Array =>
    foundGroup(memberOf(1), { id: idOf(1), sentAt: 5, chainHash: readableHash, groupHash }).hash;
  expect(found(new Uint8Array([1]))).not.toEqual(found(new Uint8Array([2])));
});

test('a quorum without a voter is judged by the active voter sets, excluding former members', () => {
  const groupOf = (commitIndex: number): ReplicaState =>
    new ReplicaState({
      self: memberOf(2),
      nonce: 1,
      seed: 1,
      config: defaultConfig,
      chainHash: readableHash,
      durable: durable(chain(epoch(1, 2), [[1], [1, 2, 3]]), commitIndex),
    });
  expect(canDecideWithout(groupOf(1), keyOf(1))).toBe(false);
  const s = groupOf(2);
  expect(canDecideWithout(s, keyOf(1))).toBe(true);
  onFormer(s, new Set([keyOf(3)]));
  expect(canDecideWithout(s, keyOf(1))).toBe(false);
  onFormer(s, new Set([keyOf(2), keyOf(3)]));
  expect(canDecideWithout(s, [keyOf(4)])).toBe(true);
});

test('a peer that joins a full group waits until a voter leaves', () => {
  const ids = Array.from({ length: VOTERS_MAX }, (_, i) => i + 1);
  const newcomer = VOTERS_MAX + 1;
  const self = VOTERS_MAX;
  const s = new ReplicaState({
    self: memberOf(self),
    nonce: 1,
    seed: 1,
    config: defaultConfig,
    chainHash: readableHash,
    durable: durable(chain(epoch(1, self), [ids, 'leader']), 2),
  });
  becomeLeading(s, s.promised);
  const role = s.role as Leading;
  // All peers are connected and caught up, so only the full voter set blocks the join.
  for (const id of [...ids, newcomer].filter((one) => one !== self)) {
    onPeerConnected(s, { ...memberOf(id), promised: s.promised, nonce: id });
    onAck(s, role, id, { kind: 'ack', epoch: role.epoch, seq: s.log.last.seq });
  }
  const peerOf = (id: number): PeerState => s.peers.get(id) as PeerState;
  const listed = (): readonly number[] => (newestVoterSet(s)?.voters ?? []).map(({ id }) => id);
  onJoin(s, peerOf(newcomer), { kind: 'join', member: memberOf(newcomer) });
  maybeReconfigure(s, role);
  expect(listed()).toEqual(ids);
  onLeave(s, peerOf(1));
  maybeReconfigure(s, role);
  expect(listed()).toEqual([...ids.slice(1), newcomer]);
});
