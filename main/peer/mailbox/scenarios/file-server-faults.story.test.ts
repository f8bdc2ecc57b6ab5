/** File servers with short visits, bad servers, wrong clocks and deletions. */
import { checkpointSignedBytes } from '../../../../shared/mailbox/letter.ts';
import { MAILBOX_KEY } from '../../../../shared/record/record-types.ts';
import { bytesOfHex, hexOf } from '../../../util/bytes.ts';
import { createIdentity } from '../../keys/identity.ts';
import { finalAt, linkOf, until, valueOf } from '../../testing/peers.ts';
import {
  admit,
  countOf,
  expectFile,
  expectMail,
  postFile,
  oldGroup,
  PHONE,
  sendFile,
  writeMuch,
} from './testing/blobs.ts';
import { DAY_MS, letPass, type Person, quit, requestToJoin, World } from './testing/world.ts';
import { randomBytes } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const FORM = randomBytes(90_000);

function stateOf({ data }: Person) {
  return JSON.parse(readFileSync(join(data, 'mailbox.json'), 'utf8'));
}

test('a file is uploaded long before the timeout, although the first server stalls', async () => {
  const world = await World.withFileServers();
  const [ada] = await world.pairByMail();
  world.servers[0].faults.stalls = true;
  const peer = await ada.startAndRead();
  await sendFile(peer, randomBytes(900_000));
  await peer.stop();
  await ada.start();
  await until(() => expect(world.servers[1].blobs.size).toBe(1));
});

test('every file gets a first copy although the second server stalls', async () => {
  const world = await World.withFileServers();
  const [ada] = await world.pairByMail();
  world.servers[1].faults.stalls = true;
  const peer = await ada.startAndRead();
  for (let n = 0; n < 5; n++) await sendFile(peer, randomBytes(300_000 + n));
  await peer.stop();
  await ada.start();
  await until(() => expect(world.servers[0].blobs.size).toBe(5));
});

test('a request is served once, also after the clock is set back', async () => {
  const world = await World.withFileServers();
  const [ada, ben] = await world.pairByMail();
  const message = await postFile(ada, FORM);
  for (const { blobs } of world.servers) blobs.clear();
  const peer = await ben.start();
  await expectMail(peer, message, { kind: 'gone' });
  await quit(peer);
  letPass(DAY_MS / 24);
  world.servers[1].faults.refuses = true;
  await quit(await ada.startAndRead());
  world.servers[1].faults.refuses = false;
  letPass(-DAY_MS / 24);
  await ada.startAndRead();
  expect(countOf(world, 'HEAD')).toBeLessThan(10);
});

test('a history survives a short outage of the only server that has it', async () => {
  const { ben, invite: inviteLink, last, world } = await oldGroup();
  world.servers[1].blobs.clear();
  world.servers[0].faults.requestsLeft = 0;
  const peer = await ben.start({ inviteLink, ...PHONE });
  await until(() => expect(world.servers[1].requests.at(-1)).toMatchObject({ status: 404 }));
  world.servers[0].faults.requestsLeft = undefined;
  await until(() => expect(peer.status().commit).toBeGreaterThanOrEqual(last.seq));
});

test('a recent file that came over a connection can be fetched again by mail', async () => {
  const world = await World.withFileServers();
  const [ada, ben] = [world.person(2, 'Ada'), world.person(1, 'Ben')];
  const host = await ada.start();
  const peer = await ben.start({ inviteLink: await linkOf(host) });
  await until(() =>
    expect(host.status()).toMatchObject({
      voterSets: [{ length: 2 }],
      mailbox: { unreachable: [] },
    }),
  );
  const message = await sendFile(host, FORM);
  await expectFile(peer, message, FORM);
  await expectMail(host, message, { kind: 'unneeded', receivedBy: { length: 1 } });
  await quit(host);
  await peer.files.evict(message, true);
  await until(() => expect(peer.files.stateOf(message)?.localBytes).toBe(0));
  peer.files.setDownloadRequested(message, true);
  await expectMail(peer, message, { kind: 'not-uploaded' });
  await quit(peer);
  await quit(await ada.startAndRead());
  expect(countOf(world, 'PUT')).toBe(2);
});

test('a file no longer counts as stored when both servers are down at its check', async () => {
  const world = await World.withFileServers();
  const [ada] = await world.pairByMail();
  const message = await postFile(ada, FORM);
  for (const { faults } of world.servers) faults.requestsLeft = 0;
  letPass(5 * DAY_MS);
  const peer = await ada.startAndRead();
  await until(() => expect(peer.files.stateOf(message)?.mail?.kind).toBe('refused'));
});

test('a fork still deletes the history that was uploaded before it', async () => {
  const { ada, world } = await oldGroup();
  const peer = await ada.start({ fork: { kind: 'create' } });
  await until(() => expect(peer.status().established).toBe(true));
  await quit(peer);
  const parts = [...world.servers[0].blobs.keys()].slice(0, 3);
  letPass(15 * DAY_MS);
  await ada.startAndRead();
  await until(() => expect(parts.filter((one) => world.servers[0].blobs.has(one))).toEqual([]));
});

test('half a history and its key leave the disk when the group gives up its servers', async () => {
  const { ada, ben, invite: inviteLink, world } = await oldGroup();
  for (const { faults } of world.servers) faults.requestsLeft = 1;
  let peer = await ben.start({ inviteLink, ...PHONE });
  await until(() => expect(existsSync(join(ben.data, 'history-in'))).toBe(true));
  await quit(peer);
  peer = await ada.startAndRead();
  await finalAt(peer, peer.mailbox.servers.chooseFileServers({ servers: [] }));
  await quit(peer);
  await quit(await ben.startAndRead(PHONE));
  letPass(30 * DAY_MS);
  await quit(await ben.startAndRead(PHONE));
  expect([
    stateOf(ben).blobs.historyPointers.length,
    existsSync(join(ben.data, 'history-in')),
  ]).toEqual([0, false]);
});

test('a history is offered after its first copy, although the second server stalls', async () => {
  const { ada, invite: inviteLink, last, world } = await oldGroup();
  const cleo = world.person(1, 'Cleo');
  world.servers[1].faults.stalls = true;
  await requestToJoin(cleo, inviteLink, PHONE);
  const host = await ada.start();
  await until(() => expect(world.servers[0].blobs.size).toBe(6));
  await until(async () => {
    await host.mailbox.flush();
    expect(stateOf(ada).blobs.histories.map(({ pointer }) => pointer)).toEqual([null, null]);
  });
  await host.stop();
  const peer = await cleo.start({ inviteLink, ...PHONE });
  await until(() => expect(peer.status().commit).toBeGreaterThanOrEqual(last.seq));
});

test('a history that waits is renewed after two days, like a file', async () => {
  const { ada, world } = await oldGroup();
  for (const { blobs } of world.servers) blobs.clear();
  letPass(3 * DAY_MS);
  await ada.startAndRead();
  await until(() => expect(world.servers[0].blobs.size).toBeGreaterThan(0));
});

test('a text that is deleted after the sealing does not stay with the newcomer', async () => {
  const world = await World.withFileServers();
  const [ada, ben] = [world.person(3, 'Ada'), world.person(2, 'Ben')];
  let peer = await ada.start();
  const message = valueOf(await peer.messages.sendText({ text: 'a regretted word' }));
  const last = await writeMuch(peer);
  const inviteLink = await linkOf(peer);
  await quit(peer);
  await admit(ada, ben, inviteLink);
  peer = await ada.startAndRead();
  await finalAt(peer, peer.messages.deleteMessage({ message }));
  await quit(peer);
  peer = await ben.start({ inviteLink, ...PHONE });
  await until(() => expect(peer.status().commit).toBeGreaterThanOrEqual(last.seq));
  await quit(peer);
  const holding = readdirSync(ben.data, { recursive: true, withFileTypes: true }).filter(
    (one) =>
      one.isFile() && readFileSync(join(one.parentPath, one.name)).includes('a regretted word'),
  );
  expect(holding.map(({ name }) => name)).toEqual([]);
});

test('a phone that got its log over a connection passes the history on', async () => {
  const world = await World.withFileServers();
  const [ada, ben, cleo] = [
    world.person(3, 'Ada'),
    world.person(2, 'Ben'),
    world.person(1, 'Cleo'),
  ];
  const host = await ada.start();
  const { link: inviteLink } = valueOf(await host.membership.makeInvite({ until: 0, uses: 5 }));
  const guest = await ben.start({ inviteLink, ...PHONE });
  // Without the guest's mail keys, the host can't post it a checkpoint.
  await until(async () => {
    const keys = (await host.history.entries(1, 100)).filter(({ body }) => body[0] === MAILBOX_KEY);
    expect(keys).toHaveLength(2);
  });
  const last = await writeMuch(host);
  await until(() => expect(guest.status().commit).toBeGreaterThanOrEqual(last.seq));
  await quit(host);
  await quit(guest);
  await admit(ben, cleo, inviteLink, PHONE);
  await quit(await cleo.startAndRead({ inviteLink, ...PHONE }));
  await quit(await ben.startAndRead(PHONE));
  const peer = await cleo.start(PHONE);
  await until(() => expect(peer.status().commit).toBeGreaterThanOrEqual(last.seq));
});

test('no entry is adopted without a trusted checkpoint for that very history', async () => {
  const { ada, ben, invite: inviteLink, world } = await oldGroup();
  for (const { faults } of world.servers) faults.requestsLeft = 0;
  const peer = await ben.start({ inviteLink, ...PHONE });
  await until(() => expect(stateOf(ben).blobs.historyPointers).toHaveLength(1));
  await quit(peer);
  for (const { faults } of world.servers) faults.requestsLeft = undefined;
  for (const relay of world.relays) await relay.close();
  const state = stateOf(ben);
  const [{ pointer }] = state.blobs.historyPointers;
  const genuine = pointer.checkpoint;
  const signedBy = (identity, hash) => {
    const signed = checkpointSignedBytes(bytesOfHex(state.group), {
      seq: genuine.seq,
      hash: bytesOfHex(hash),
    });
    return { ...genuine, hash, by: identity.publicKey, signature: hexOf(identity.sign(signed)) };
  };
  const commitWith = async (checkpoint) => {
    Object.assign(pointer, { checkpoint });
    writeFileSync(
      join(ben.data, 'mailbox.json'),
      JSON.stringify({ ...state, blobs: { ...state.blobs, welcomedBy: [] } }),
    );
    const loading = await ben.start(PHONE);
    await until(() => expect(stateOf(ben).blobs.historyPointers).toEqual([]));
    await loading.close();
    return loading.status().commit;
  };
  expect(await commitWith({ ...genuine, signature: '00'.repeat(64) })).toBe(0);
  expect(await commitWith(signedBy(createIdentity(), genuine.hash))).toBe(0);
  expect(await commitWith(signedBy((await ada.keys()).identity, '11'.repeat(32)))).toBe(0);
  expect(await commitWith(genuine)).toBe(genuine.seq);
});
