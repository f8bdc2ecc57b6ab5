/** Histories that are too long for letters. */
import { expect, test } from 'vitest';
import type { Peer, PeerOptions } from '../../assembly/peer.ts';
import { finalAt, linkOf, until, valueOf } from '../../node/testing/peers.ts';
import {
  DAY_MS,
  letPass,
  namesAt,
  type Person,
  quit,
  requestToJoin,
  World,
} from './testing/world.ts';

const PHONE = { learner: true };

/** Writes three parts of history, and returns its last entry. */
async function writeMuch(peer: Peer) {
  for (let n = 0; n < 600; n++) void peer.messages.sendMessage(`${n} ${'la '.repeat(1_200)}`);
  await finalAt(peer, peer.messages.sendMessage('the end'));
  return (await peer.history.entries(peer.status().commit, 1))[0];
}

async function expectUpTo(peer: Peer, { hash, seq }) {
  await until(() => expect(peer.status().commit).toBeGreaterThanOrEqual(seq));
  expect((await peer.history.entries(seq, 1))[0].hash).toEqual(hash);
}

async function admit(
  host: Person,
  guest: Person,
  invite: string,
  given: Partial<PeerOptions> = {},
) {
  await requestToJoin(guest, invite, PHONE);
  const peer = await host.start(given);
  await until(() => expect(namesAt(peer)).toContain(guest.name));
  await quit(peer);
}

async function oldGroup() {
  const world = await World.withFileServers();
  const [ada, ben] = [world.person(3, 'Ada'), world.person(2, 'Ben')];
  const peer = await ada.start();
  const last = await writeMuch(peer);
  const { link: invite } = valueOf(await peer.membership.makeInvite({ until: 0, uses: 5 }));
  await quit(peer);
  await admit(ada, ben, invite);
  return { ada, ben, invite, last, world };
}

test('a phone gets the whole history, and passes it on to the phone that it admits', async () => {
  const { ada, ben, invite, last, world } = await oldGroup();
  expect(world.servers.map(({ blobs }) => blobs.size)).toEqual([3, 3]);
  world.servers[0].habits.lies = true;
  let peer = await ben.start({ invite, ...PHONE });
  await expectUpTo(peer, last);
  expect(peer.history.pending().filter(({ isDetached }) => isDetached)).toEqual([]);
  await quit(peer);
  world.servers[0].habits.lies = false;
  await quit(await ada.startAndRead());
  expect(world.servers.map(({ blobs }) => blobs.size)).toEqual([0, 0]);

  const cleo = world.person(1, 'Cleo');
  await admit(ben, cleo, invite, PHONE);
  peer = await cleo.start({ invite, ...PHONE });
  await expectUpTo(peer, last);
  expect(namesAt(peer).toSorted()).toEqual(['Ada', 'Ben', 'Cleo']);
});

test('a history that the servers have forgotten is sent again', async () => {
  const { ada, ben, invite, last, world } = await oldGroup();
  for (const { blobs } of world.servers) blobs.clear();
  letPass(DAY_MS / 2);
  const peer = await ben.start({ invite, ...PHONE });
  await until(() => expect(world.servers[1].requests.at(-1)).toMatchObject({ status: 404 }));
  await quit(peer);
  await quit(await ada.startAndRead());
  await expectUpTo(await ben.start(PHONE), last);
});

test('a member who is back after weeks gets everything at once, across a change of voters', async () => {
  const world = await World.withFileServers();
  const [ada, ben] = await world.pairByMail();
  const cleo = world.person(3, 'Cleo');
  const host = await ada.startAndRead();
  await writeMuch(host);
  const guest = await cleo.start({ invite: await linkOf(host) });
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
