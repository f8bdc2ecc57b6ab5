/** A member who returns after the relays have dropped their mail. */
import { expect, test } from 'vitest';
import { finalAt, until } from '../../replica-host/testing/peers.ts';
import { DAY_MS, letPass, numberedTexts, quit, World } from './testing/world.ts';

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
