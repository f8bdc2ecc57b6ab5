import { expect, test } from 'vitest';
import { joinPeer, startPeer } from '../peer/testing/peers.ts';
import { advanceFirstAdmin } from './first-admin.ts';

test('an expired link is revoked and replaced', async () => {
  const { peer } = await startPeer(1);
  const first = (await advanceFirstAdmin(peer, null, Date.now()))!;
  const second = (await advanceFirstAdmin(peer, first.key, first.until))!;
  expect(peer.membership.invites()).toMatchObject([
    { key: first.key, isRevoked: true },
    { key: second.key, isRevoked: false, uses: 1 },
  ]);
});

test('the link outlasts other guests, until one of them is made admin', async () => {
  const { peer } = await startPeer(2);
  const { key } = (await advanceFirstAdmin(peer, null, Date.now()))!;
  const guest = await joinPeer(1, peer);
  expect(await advanceFirstAdmin(peer, key, Date.now())).toMatchObject({ key });
  expect(peer.status().members.filter(({ admin }) => admin)).toHaveLength(1);
  await peer.membership.setAdmin({ who: guest.peer.status().key, isAdmin: true });
  expect(await advanceFirstAdmin(peer, key, Date.now())).toBeNull();
  expect(peer.membership.invites()[0]).toMatchObject({ key, isRevoked: true });
});
