/** A whole app follows a fork that lacks its newest entries. */
import { openLocalStore } from '../../peer/storage/testing/local-store.ts';
import { finalAt, joinPeer, linkOf, startPeer, until, valueOf } from '../../peer/testing/peers.ts';
import { TestApp } from '../../user/devices/testing/apps.ts';
import { expect, test } from 'vitest';

test('read messages stay read, unread ones unread, and the user is told of a lost seat', async () => {
  const ada = await startPeer(1_000_000, { groupName: 'Club' });
  const ben = await joinPeer(2, ada.peer);
  const cleo = await TestApp.open('Cleo');
  await cleo.join(await linkOf(ada.peer), 'Club', 'Cleo');
  const session = () => cleo.manager.list()[0];
  const finalTexts = () =>
    session()
      .snapshot()
      .conversation.rows.flatMap((row) => row.text ?? []);
  const options = [{ label: 'Bow', seats: 1 }];
  const boat = { text: 'Boat', style: 'list', isSingle: false, options } as const;
  const message = await finalAt(ada.peer, ben.peer.messages.sendList(boat));
  const pick = { message, option: 1, isOn: true };
  await ada.peer.close();

  const { lists } = await session().peerHandle.whenRunning();
  await finalAt(ben.peer, lists.pick(pick));
  valueOf(await ben.peer.messages.sendText({ text: 'read' }));
  await until(() => expect(finalTexts()).toEqual(['Boat', 'read']));
  cleo.read('Club');
  valueOf(await ben.peer.messages.sendText({ text: 'unread' }));
  await until(() => expect(finalTexts()).toEqual(['Boat', 'read', 'unread']));
  await Promise.all([ben.peer.close(), cleo.kill()]);

  const given = { data: ada.data, openStore: openLocalStore, fork: { kind: 'create' } } as const;
  const { peer } = await startPeer(1_000_000, given);
  await finalAt(peer, peer.lists.pick(pick));
  await cleo.start();
  await until(async () => {
    if (session().phase.forkedBy) await session().opener.forkGroup({ how: 'follow' });
    expect([...cleo.ringing.values()].at(-1)?.body).toMatch(/no longer have a seat: Boat – Bow$/);
  });
  for (const restarts of [false, true]) {
    if (restarts) await cleo.quit().then(() => cleo.start());
    await until(() => expect(finalTexts()).toEqual(['Boat', 'read', 'unread']));
    await session().recountUnread();
    expect(session().snapshot().unread.count).toBe(1);
  }
});
