/** Histories that are too long for letters. */
import type { Peer } from '../../assembly/peer.ts';
import { finalAt, linkOf, until, valueOf } from '../../testing/peers.ts';
import { admit, oldGroup, PHONE, writeMuch } from './testing/blobs.ts';
import { DAY_MS, letPass, namesAt, quit, requestToJoin, World } from './testing/world.ts';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

async function expectUpTo(peer: Peer, { hash, seq }) {
  await until(() => expect(peer.status().commit).toBeGreaterThanOrEqual(seq));
  expect((await peer.history.entries(seq, 1))[0].hash).toEqual(hash);
}

test('a phone gets the whole history, and passes it on to the phone that it admits', async () => {
  const { ada, ben, invite: inviteLink, last, world } = await oldGroup();
  expect(world.servers.map(({ blobs }) => blobs.size)).toEqual([3, 3]);
  world.servers[0].faults.lies = true;
  let peer = await ben.start({ inviteLink, ...PHONE });
  await expectUpTo(peer, last);
  expect(peer.history.pending().filter(({ isDetached }) => isDetached)).toEqual([]);
  await quit(peer);
  world.servers[0].faults.lies = false;
  await quit(await ada.startAndRead());
  expect(world.servers.map(({ blobs }) => blobs.size)).toEqual([0, 0]);

  const cleo = world.person(1, 'Cleo');
  await admit(ben, cleo, inviteLink, PHONE);
  peer = await cleo.start({ inviteLink, ...PHONE });
  await expectUpTo(peer, last);
  expect(namesAt(peer).toSorted()).toEqual(['Ada', 'Ben', 'Cleo']);
});

test('a history that the servers have forgotten is sent again', async () => {
  const { ada, ben, invite: inviteLink, last, world } = await oldGroup();
  for (const { blobs } of world.servers) blobs.clear();
  letPass(DAY_MS / 2);
  const peer = await ben.start({ inviteLink, ...PHONE });
  await until(() => expect(world.servers[1].requests.at(-1)).toMatchObject({ status: 404 }));
  await quit(peer);
  await quit(await ada.startAndRead());
  await expectUpTo(await ben.start(PHONE), last);
});

test('a history that waits for a server is sealed anew after a deletion', async () => {
  const world = await World.withFileServers();
  const [ada, ben] = [world.person(3, 'Ada'), world.person(2, 'Ben')];
  const host = await ada.start();
  const message = valueOf(await host.messages.sendText({ text: 'secret' }));
  const last = await writeMuch(host);
  const inviteLink = await linkOf(host);
  await quit(host);
  for (const { faults } of world.servers) faults.requestsLeft = 0;
  await requestToJoin(ben, inviteLink, PHONE);
  const peer = await ada.start();
  const spooled = () => readdirSync(join(ada.data, 'history-out'));
  await until(() => expect(spooled()).toHaveLength(3));
  const [outdated] = spooled();
  await finalAt(peer, peer.messages.deleteMessage({ message }));
  await until(() => expect(spooled()).not.toContain(outdated));
  for (const { faults } of world.servers) delete faults.requestsLeft;
  await until(() => expect(world.servers[0].blobs.size).toBe(3), 600_000);
  await quit(peer);
  await expectUpTo(await ben.start({ inviteLink, ...PHONE }), last);
});

test('a member who is back after weeks gets everything at once, across a change of voters', async () => {
  const world = await World.withFileServers();
  const [ada, ben] = await world.pairByMail();
  const cleo = world.person(3, 'Cleo');
  const host = await ada.startAndRead();
  await writeMuch(host);
  const guest = await cleo.start({ inviteLink: await linkOf(host) });
  await until(() => expect(guest.status()).toMatchObject({ leader: 3, established: true }));
  const last = await writeMuch(guest);
  await expectUpTo(host, last);
  await Promise.all([host.close(), guest.close()]);

  letPass(21 * DAY_MS);
  await quit(await ben.startAndRead());
  const sender = await ada.startAndRead();
  await until(() => expect(world.servers[1].blobs.size).toBeGreaterThan(0));
  await until(() => expect(sender.status().mailbox?.isTransferring).toBeUndefined());
  await sender.close();
  await expectUpTo(await ben.start(), last);
});
