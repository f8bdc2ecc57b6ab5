/** How a peer learns the newest addresses, which the log doesn't hold. */
import { expect, test } from 'vitest';
import { defaultConfig } from '../config.ts';
import { commitTo } from '../replication/commit.ts';
import { ReplicaState } from '../state.ts';
import { chain, durable, epoch, keyOf, memberOf, readableHash } from '../testing/entries.ts';
import { addressesToDial, introductions, onAddresses, onMoved } from './addresses.ts';
import { onPeerConnected } from './connections.ts';
import { onFormer } from './membership.ts';

/** Peer 1 of the voters 1 to 4, connected to 2. */
function replica() {
  const s = new ReplicaState({
    self: memberOf(1),
    nonce: 1,
    seed: 1,
    config: defaultConfig,
    chainHash: readableHash,
    durable: durable(chain(epoch(1, 2), [[1, 2, 3, 4], 'leader']), 0),
  });
  commitTo(s, 2);
  const connect = (id) => onPeerConnected(s, { ...memberOf(id), promised: s.promised, nonce: id });
  connect(2);
  const tell = (from, addresses, online = []) => {
    const members = Object.entries(addresses).map(([id, address]) => ({
      ...memberOf(+id),
      address,
    }));
    onAddresses(s, s.peers.get(from), { kind: 'addresses', members, online });
  };
  const dials = (id) => addressesToDial(s).find((member) => member.id === id)?.address;
  return { connect, dials, s, tell };
}

test('a hint replaces an address only if its sender is connected to that member, and this peer is not', () => {
  const { connect, dials, tell } = replica();
  tell(2, { 3: 'stale:1', 4: 'current:1' }, [4]);
  expect([dials(3), dials(4)]).toEqual([memberOf(3).address, 'current:1']);
  connect(3);
  tell(2, { 3: 'hearsay:1' }, [3]);
  expect(dials(3)).toBe(memberOf(3).address);
});

test('a peer that moves tells those that are connected', () => {
  const { dials, s, tell } = replica();
  onMoved(s, 'here:1');
  expect(s.out.sends.at(-1)).toMatchObject({
    to: 2,
    frame: { members: [{ id: 1, address: 'here:1' }] },
  });
  tell(2, { 2: 'there:1' });
  expect(dials(2)).toBe('there:1');
});

test('a stranger’s hints count once a voter set lists it, and an old entry’s address replaces none', () => {
  const { connect, dials, s, tell } = replica();
  connect(5);
  tell(5, { 3: 'current:1', 6: 'new:1' }, [3, 6]);
  expect(dials(3)).toBe(memberOf(3).address);
  const later = chain(epoch(1, 2), [[1, 2, 3, 4], 'leader', [1, 2, 3, 4, 5, 6], [1, 2, 3, 5, 6]]);
  for (const entry of later.slice(2)) s.log.append(entry);
  commitTo(s, 4);
  expect([dials(3), dials(6)]).toEqual(['current:1', 'new:1']);
});

test('the address of a former member is not passed on', () => {
  const { s } = replica();
  onFormer(s, new Set([keyOf(4)]));
  const { members, online } = introductions(s);
  expect(members.map(({ address }) => address)).toEqual(
    [2, 3].map((id) => memberOf(id).address).concat(''),
  );
  expect(online).toEqual([2]);
});
