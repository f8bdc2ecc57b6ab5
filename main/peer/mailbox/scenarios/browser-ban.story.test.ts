/** An admin's ban on browsers holds for mail as it does for connections. */
import { finalAt, linkOf, until, valueOf } from '../../testing/peers.ts';
import {
  finalTexts,
  namesAt,
  openedWith,
  type Person,
  quit,
  requestToJoin,
  World,
} from './testing/world.ts';
import { expect, test } from 'vitest';

const BROWSER = { learner: true };

function errorsOf({ events }: Person): readonly string[] {
  return events.flatMap((event) => (event.kind === 'error' ? [event.error.code] : []));
}

test('a browser is told of the ban and not admitted by mail, and its invite stays unused', async () => {
  const world = await World.create();
  const [ada, ben, mia] = [world.person(3, 'Ada'), world.person(2, 'Ben'), world.person(1, 'Mia')];
  let peer = await ada.startAndRead();
  const { link: inviteLink } = valueOf(await peer.membership.makeInvite({ until: 0, uses: 1 }));
  await finalAt(peer, peer.membership.allowBrowsers({ isAllowed: false }));
  await quit(peer);

  await requestToJoin(mia, inviteLink, BROWSER);
  peer = await ada.startAndRead();
  await until(async () => {
    await peer.mailbox.flush();
    expect(world.events.length).toBeGreaterThan(1);
  });
  expect(namesAt(peer)).toEqual(['Ada']);
  await quit(peer);

  peer = await mia.start({ inviteLink, ...BROWSER });
  await until(() => expect(errorsOf(mia)).toContain('BROWSERS_FORBIDDEN'));
  await peer.stop();

  await requestToJoin(ben, inviteLink);
  const again = await ada.startAndRead();
  await until(() => expect(namesAt(again).toSorted()).toEqual(['Ada', 'Ben']));
});

test('a browser that has joined by mail neither reads nor writes during a ban, and does after it', async () => {
  const world = await World.create();
  const [ada, mia] = [world.person(2, 'Ada'), world.person(1, 'Mia')];
  let peer = await ada.startAndRead();
  const inviteLink = await linkOf(peer);
  await quit(peer);
  await requestToJoin(mia, inviteLink, BROWSER);
  peer = await ada.start();
  await until(() =>
    expect(peer.status().members).toContainEqual(
      expect.objectContaining({ name: 'Mia', learner: true }),
    ),
  );
  await quit(peer);
  peer = await mia.start({ inviteLink, ...BROWSER });
  await until(() => expect(peer.status().mailbox?.state).toBe('on'));
  await quit(peer);
  const keys = await mia.keys();

  peer = await ada.startAndRead();
  await finalAt(peer, peer.membership.allowBrowsers({ isAllowed: false }));
  await finalAt(peer, peer.messages.sendText({ text: 'without browsers' }));
  await quit(peer);
  expect(openedWith(keys, world.events).join()).not.toContain('without browsers');

  peer = await mia.start(BROWSER);
  await until(() => expect(errorsOf(mia)).toContain('BROWSERS_FORBIDDEN'));
  valueOf(await peer.messages.sendText({ text: 'from a browser' }));
  await quit(peer);

  peer = await ada.startAndRead();
  await finalAt(peer, peer.messages.sendText({ text: 'still without' }));
  expect(await finalTexts(peer)).not.toContain('from a browser');
  await finalAt(peer, peer.membership.allowBrowsers({ isAllowed: true }));
  await until(async () => expect(await finalTexts(peer)).toContain('from a browser'));
  await quit(peer);

  peer = await mia.start(BROWSER);
  await until(async () => expect(await finalTexts(peer)).toContain('without browsers'));
  expect(errorsOf(mia)).not.toContain('BROWSERS_FORBIDDEN');
});
