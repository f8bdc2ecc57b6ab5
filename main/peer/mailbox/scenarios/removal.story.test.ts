import { until, valueOf } from '../../testing/peers.ts';
import { openedWith, pendingTexts, quit, World } from './testing/world.ts';
import { expect, test } from 'vitest';

test('a removed member opens only its notice among what was posted after its sender knew of the removal', async () => {
  const world = await World.create();
  const [ada, ben, cleo] = await world.threeVoters();
  const keys = await cleo.keys();

  let peer = await ada.start();
  valueOf(await peer.messages.sendText({ text: 'for all three' }));
  await until(async () => {
    await peer.mailbox.flush();
    expect(openedWith(keys, world.events).join()).toContain('for all three');
  });
  valueOf(await peer.membership.removeMember({ who: keys.identity.publicKey }));
  const postedSince = world.watch();
  valueOf(await peer.messages.sendText({ text: 'for Ben' }));
  await quit(peer);

  peer = await ben.start();
  await until(() => expect(pendingTexts(peer)).toEqual(['for all three', 'for Ben']));
  valueOf(await peer.messages.sendText({ text: 'for Ada' }));
  await quit(peer);

  expect(openedWith(await ada.keys(), postedSince()).join()).toMatch(/for Ben.*for Ada/s);
  const notices = openedWith(keys, postedSince());
  expect(notices.length).toBeLessThanOrEqual(2);
  expect(notices.join()).not.toMatch(/for (?:Ada|Ben|all)/);
});

test('a member who finds its removal in the mail is no longer fetching', async () => {
  const world = await World.create();
  const [ada, , cleo] = await world.threeVoters();
  const { identity } = await cleo.keys();
  const admin = await ada.start();
  valueOf(await admin.membership.removeMember({ who: identity.publicKey }));
  await quit(admin);
  const peer = await cleo.start({ staysOpenIfExcluded: true });
  expect(peer.status().mailbox?.isFetching).toBe(true);
  await until(() => expect(peer.status().mailbox?.isFetching).toBeUndefined());
  expect(cleo.events.findLast(({ kind }) => kind === 'status').status.mailbox).toEqual(
    peer.status().mailbox,
  );
});
