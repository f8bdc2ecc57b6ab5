/** A device that has withdrawn its mail keys comes back. */
import { expect, test } from 'vitest';
import { mailOnlyTransport } from '../../../../web/peer/worker/mail-only-transport.ts';
import { sleep } from '../../../util/clock.ts';
import { until, valueOf } from '../../testing/peers.ts';
import { DAY_MS, finalTexts, letPass, quit, World } from './testing/world.ts';

const MINUTE_MS = 60_000;
const PHONE = { createTransport: mailOnlyTransport };

test('a phone that opts in again after 40 days is heard by mail', async () => {
  const world = await World.create(1);
  const [ada, ben] = await world.pairByMail();
  let phone = await ben.startAndRead(PHONE);
  await phone.mailbox.setOptedOut({ isOut: true });
  await phone.stop();
  let peer = await ada.startAndRead();
  await until(() => expect(peer.status().mailbox.unreachable).toHaveLength(1));
  await quit(peer);
  letPass(40 * DAY_MS);
  phone = await ben.start(PHONE);
  await phone.mailbox.setOptedOut({ isOut: false });
  valueOf(await phone.messages.sendText({ text: 'I am back' }));
  await sleep(MINUTE_MS);
  await phone.stop();
  peer = await ada.startAndRead();
  await until(() => expect(peer.status().mailbox.unreachable).toEqual([]));
  await until(async () => expect(await finalTexts(peer)).toEqual(['I am back']));
});
