/** A phone that joins by mail after the others have shared files. */
import { randomBytes } from 'node:crypto';
import { test } from 'vitest';
import { mailOnlyTransport } from '../../../../web/peer/worker/mail-only-transport.ts';
import { linkOf } from '../../testing/peers.ts';
import { admit, expectFile, PHONE, postFile } from './testing/blobs.ts';
import { DAY_MS, letPass, quit, World } from './testing/world.ts';

test('a guest gets a file from before her admission, while its sender is online only by mail', async () => {
  const world = await World.withFileServers();
  const [ada] = await world.pairByMail();
  const score = randomBytes(90_000);
  const message = await postFile(ada, score);
  const host = await ada.startAndRead();
  const inviteLink = await linkOf(host);
  await quit(host);
  letPass(2 * DAY_MS);
  const dev = world.person(7, 'Dev');
  await admit(ada, dev, inviteLink);
  await ada.start();
  const guest = await dev.start({ ...PHONE, createTransport: mailOnlyTransport, inviteLink });
  await expectFile(guest, message, score);
});
