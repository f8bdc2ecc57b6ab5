/** What the joining screen of a browser is told about an admin's ban. */
import { expect, onTestFinished, test } from 'vitest';
import { createRelayPool } from '../../peer/mailbox/nostr/pool.ts';
import { quit, World } from '../../peer/mailbox/scenarios/testing/world.ts';
import { finalAt, linkOf, SILENT, until, valueOf } from '../../peer/testing/peers.ts';
import { TestApp } from '../../user/devices/testing/apps.ts';

test('a browser that asks by mail learns that browsers are forbidden', async () => {
  const world = await World.create();
  const ada = world.person(1, 'Ada');
  const peer = await ada.startAndRead();
  const inviteLink = await linkOf(peer);
  await finalAt(peer, peer.membership.allowBrowsers({ isAllowed: false }));
  await quit(peer);

  const pool = createRelayPool({ allowed: world.relays.map(({ url }) => url), logger: SILENT });
  onTestFinished(() => pool.close());
  const mailbox = { relays: () => Promise.resolve(pool) };
  const ben = await TestApp.open('Ben', { learner: true, mailbox });
  const form = { id: null, name: 'Ben', host: '127.0.0.1', port: 0, seed: '', code: '' };
  valueOf(await ben.session.startScreen.joinGroup({ ...form, inviteLink }));
  const phase = () => ben.manager.list()[0]?.phase;
  await until(() => expect(phase()).toMatchObject({ kind: 'joining', mail: 'posted' }));

  const back = await ada.startAndRead();
  await until(() => expect(phase()).toMatchObject({ kind: 'joining', isForbidden: true }));
  expect(back.status().members).toHaveLength(1);
});
