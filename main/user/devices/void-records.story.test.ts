/** A retired device meets a member who has not heard of the retirement. That member runs the whole app. */
import { selfMemberOf } from '../../../shared/persons.ts';
import { openLocalStore } from '../../peer/storage/testing/local-store.ts';
import {
  finalAt,
  joinPeer,
  linkOf,
  linkPeer,
  startPeer,
  until,
  valueOf,
} from '../../peer/testing/peers.ts';
import { TestApp } from './testing/apps.ts';
import { expect, test } from 'vitest';

const reopen = async ({ data, peer }) =>
  (await startPeer(peer.status().id, { data, openStore: openLocalStore })).peer;

test('its rename, erasure and removal act at once, and are taken back', async () => {
  const ada = await startPeer(1_000_000, { groupName: 'Club' });
  const others = [await joinPeer(2, ada.peer), await joinPeer(3, ada.peer)];
  const lost = await linkPeer(4, ada.peer);
  const ben = await TestApp.open('Ben');
  await ben.join(await linkOf(ada.peer), 'Club', 'Ben');
  const session = () => ben.manager.list()[0];
  const isRemoved = () => selfMemberOf(session().lastStatus).excluded === true;
  const texts = () =>
    session()
      .snapshot()
      .conversation.rows.flatMap((row) => row.text ?? []);
  const who = ben.status('Club').key;
  const [kept, deleted] = await Promise.all(
    ['kept', 'deleted'].map(async (text) => valueOf(await ada.peer.messages.sendText({ text }))),
  );
  await finalAt(lost.peer, deleted);
  await until(() => expect(texts()).toEqual(['kept', 'deleted']));
  await Promise.all([ben.kill(), lost.peer.close()]);
  await finalAt(ada.peer, ada.peer.devices.retire({ device: lost.peer.status().key }));
  await Promise.all([ada, ...others].map(({ peer }) => peer.close()));

  await ben.start();
  const thief = await reopen(lost);
  valueOf(await thief.info.renameGroup({ name: 'Stolen' }));
  for (const message of [kept, deleted]) valueOf(await thief.messages.deleteMessage({ message }));
  await until(() => expect([session().card().name, texts()]).toEqual(['Stolen', []]));
  valueOf(await thief.membership.removeMember({ who }));
  await until(() => expect(isRemoved()).toBe(true));
  await Promise.all([ben.kill(), thief.close()]);

  await ben.start();
  await until(() => expect(isRemoved()).toBe(true));
  const { messages } = await session().peerHandle.whenRunning();
  expect(await messages.sendText({ text: 'offline' })).toMatchObject({ ok: false });
  await ben.kill();

  const [admin] = await Promise.all([ada, ...others].map(reopen));
  await finalAt(admin, admin.messages.deleteMessage({ message: deleted }));
  await ben.start();
  await until(() => expect([isRemoved(), texts()]).toEqual([false, ['kept']]));
  await ben.say('Club', 'back');
  await until(() => expect(texts()).toEqual(['kept', 'back']));
  expect([ben.status('Club').groupName, admin.status().groupName]).toEqual(['Club', 'Club']);
});
