/** A member who returns after the relays have dropped their mail. */
import { openLocalStore } from '../../storage/testing/local-store.ts';
import { finalAt, linkOf, until } from '../../testing/peers.ts';
import {
  DAY_MS,
  finalTexts,
  letPass,
  namesAt,
  numberedTexts,
  quit,
  requestToJoin,
  World,
} from './testing/world.ts';
import { expect, test } from 'vitest';

test('is warned, across restarts, until a member has posted again', async () => {
  const world = await World.withFileServers();
  const [ada, ben] = await world.pairByMail();
  let peer = await ada.startAndRead();
  await finalAt(peer, peer.messages.sendText({ text: 'early' }));
  await quit(peer);

  letPass(16 * DAY_MS);
  for (let starts = 0; starts < 2; starts++) {
    peer = await ben.startAndRead();
    await until(() => expect(peer.status().mailbox.mayLackExpiredMail).toBe(true));
    expect((await numberedTexts(peer)).flat()).not.toContain('early');
    await quit(peer);
  }

  await quit(await ada.startAndRead());
  peer = await ben.start();
  expect(peer.status().mailbox.isFetching).toBe(true);
  await until(async () => expect((await numberedTexts(peer)).flat()).toContain('early'));
  await until(() => expect(peer.status().mailbox.mayLackExpiredMail).toBeUndefined());
  await until(() => expect(peer.status().mailbox.isFetching).toBeUndefined());
});

/** The guest's page is closed after it has stored the group's identity, and before it has stored any entry. */
async function closeWhileJoining(guest, invite) {
  const openStore = async (options) => {
    const opened = await openLocalStore(options);
    opened.value.write = () => undefined;
    return opened;
  };
  const peer = await guest.start({ invite, openStore });
  await until(() => expect(guest.events.map(({ kind }) => kind)).toContain('ready'));
  await peer.close();
}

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
