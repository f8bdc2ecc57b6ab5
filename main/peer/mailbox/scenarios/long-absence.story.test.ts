/** A member who returns after weeks. */
import { openLocalStore } from '../../storage/testing/local-store.ts';
import { createRelayPool } from '../nostr/pool.ts';
import { finalAt, linkOf, SILENT, until, valueOf } from '../../testing/peers.ts';
import {
  DAY_MS,
  finalTexts,
  letPass,
  namesAt,
  numberedTexts,
  quit,
  requestToJoin,
  urlsOf,
  World,
} from './testing/world.ts';
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

async function benHasMissed(text) {
  const world = await World.withFileServers();
  const [ada, ben] = await world.pairByMail();
  const peer = await ada.startAndRead();
  await finalAt(peer, peer.messages.sendText({ text }));
  await quit(peer);
  return { ada, ben, world };
}

test('finds the mail of five weeks ago, although nobody was online, and is not warned', async () => {
  const { ben } = await benHasMissed('early');
  letPass(35 * DAY_MS);
  const peer = await ben.startAndRead();
  await until(async () => expect(await finalTexts(peer)).toEqual(['early']));
  await until(() => expect(peer.status().mailbox.mayLackExpiredMail).toBeUndefined());
});

test('is not warned in a chat that was silent for five weeks', async () => {
  const world = await World.create();
  const [, ben] = await world.pairByMail();
  letPass(35 * DAY_MS);
  const peer = await ben.startAndRead();
  expect(peer.status().mailbox.mayLackExpiredMail).toBeUndefined();
});

test('sees the tick of a message whose page was closed before the mailbox had saved its state', async () => {
  const world = await World.create();
  const [, ben] = await world.pairByMail();
  const [file, before] = ['mailbox.json', 'before.json'].map((name) => join(ben.data, name));
  copyFileSync(file, before);
  let peer = await ben.startAndRead();
  const message = valueOf(await peer.messages.sendText({ text: 'Oh no' }));
  await quit(peer);
  copyFileSync(before, file);
  peer = await ben.startAndRead();
  await until(() =>
    expect(peer.mailbox.deliveries().at(-1)).toMatchObject({ message, leftFor: { length: 1 } }),
  );
});

test.each([
  ['six weeks', 43, () => undefined],
  ['16 days, if the relays keep mail for less', 16, (relay) => relay.lose()],
])('is warned after %s, across restarts, until a member has posted again', async (_, days, age) => {
  const { ada, ben, world } = await benHasMissed('early');
  letPass(days * DAY_MS);
  for (const relay of world.relays) age(relay);
  let peer;
  for (let starts = 0; starts < 2; starts++) {
    peer = await ben.startAndRead();
    await until(() => expect(peer.status().mailbox.mayLackExpiredMail).toBe(true));
    expect((await numberedTexts(peer)).flat()).not.toContain('early');
    await quit(peer);
  }

  // Ada's first letter follows her leader entry, so her receipt reports an entry that is no message.
  const returned = await ada.start();
  await expect.poll(() => returned.status().established, { interval: 1 }).toBe(true);
  await quit(returned);
  peer = await ben.start();
  expect(peer.status().mailbox.isFetching).toBe(true);
  await until(async () => expect((await numberedTexts(peer)).flat()).toContain('early'));
  await until(() => expect(peer.status().mailbox.mayLackExpiredMail).toBeUndefined());
  await until(() => expect(peer.status().mailbox.isFetching).toBeUndefined());
});

/** Resolves once the guest has stored the group's identity. It stores no entry. */
async function joinHalfway(guest, inviteLink, given = {}) {
  const openStore = async (options) => {
    const opened = await openLocalStore(options);
    opened.value.write = () => undefined;
    return opened;
  };
  const peer = await guest.start({ inviteLink, openStore, ...given });
  await until(() => expect(guest.events.map(({ kind }) => kind)).toContain('ready'));
  return peer;
}

async function closeWhileJoining(guest, invite) {
  await (await joinHalfway(guest, invite)).close();
}

test('who joins by a connection is not warned, if the mailbox starts late or after a restart', async () => {
  const world = await World.create();
  const [ada, ben] = [await world.person(2, 'Ada').start(), world.person(1, 'Ben')];
  await until(() => expect(ada.status().mailbox?.state).toBe('on'));
  const pool = createRelayPool({ allowed: urlsOf(world.relays), logger: SILENT });
  onTestFinished(() => pool.close());
  const loading = Promise.withResolvers();
  const mailbox = { relays: () => loading.promise };
  let peer = await joinHalfway(ben, await linkOf(ada), { mailbox });
  await ada.close();
  loading.resolve(pool);
  await until(() => expect(peer.status().mailbox.isUnanswered).toBe(true));
  expect.soft(peer.status().mailbox.mayLackExpiredMail).toBeUndefined();

  await peer.close();
  letPass(DAY_MS);
  peer = await ben.start();
  await until(() => expect(peer.status().mailbox.isUnanswered).toBe(true));
  expect(peer.status().mailbox.mayLackExpiredMail).toBeUndefined();
});

test.each(['mail', 'a connection'])(
  'who was admitted by %s and has stored no history asks for a welcome again',
  async (way) => {
    const world = await World.withFileServers();
    const [ada, ben] = [world.person(2, 'Ada'), world.person(1, 'Ben')];
    let peer = await ada.start();
    await finalAt(peer, peer.messages.sendText({ text: 'early' }));
    const invite = await linkOf(peer);
    if (way === 'mail') {
      await quit(peer);
      await requestToJoin(ben, invite);
      peer = await ada.start();
      await until(() => expect(namesAt(peer)).toContain('Ben'));
      await quit(peer);
      await closeWhileJoining(ben, invite);
    } else {
      await closeWhileJoining(ben, invite);
      await quit(peer);
    }

    letPass(30 * DAY_MS);
    const posted = world.watch();
    peer = await ben.startAndRead();
    await until(() => expect(posted()).not.toEqual([]));
    await until(() => expect(peer.status().mailbox.mayLackExpiredMail).toBe(true));
    await peer.stop();

    await quit(await ada.startAndRead());
    peer = await ben.start();
    await until(async () => expect(await finalTexts(peer)).toEqual(['early']));
    await until(() => expect(peer.status().mailbox.mayLackExpiredMail).toBeUndefined());
  },
);
