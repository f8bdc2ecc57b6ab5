/** A released app as the only carrier of a sealed note. */
import { expect, test } from 'vitest';
import { startPeer, startVoter, until, valueOf } from '../../main/peer/testing/peers.ts';
import { group } from './fixtures/released.ts';
import { released } from './releases.ts';

test('a released app stores and forwards a note between two who are not online together', async () => {
  const older = await group.startPeer(3, [], released('5cbec3fa'));
  const ada = await startVoter(1, { inviteLink: await older.invite() });
  const ben = await startVoter(2, { inviteLink: await older.invite() });
  const to = [ben.peer.status().key];
  await ben.peer.stop();
  const id = valueOf(await ada.peer.notes.write('direct', Uint8Array.of(7), { to }));
  await until(() => expect(older.final.map(({ message }) => message)).toContain(id));
  await ada.peer.stop();

  const { peer } = await startPeer(2, { data: ben.data });
  await until(async () => expect(await peer.notes.read('direct')).toMatchObject([{ id }]));
  expect(older.texts()).toEqual([]);
});
