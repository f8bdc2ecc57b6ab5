/** One person on several devices, with real peers. */
import { isFormerMember } from '../../../shared/model.ts';
import { personsOf } from '../../../shared/persons.ts';
import type { Peer } from '../assembly/peer.ts';
import {
  finalAt,
  joinPeer,
  openTestPeer,
  startPeer,
  startVoter,
  type TestPeer,
  until,
  valueOf,
} from '../testing/peers.ts';
import { expect, test } from 'vitest';

function names(peer: Peer) {
  return personsOf(peer.status().members)
    .filter((member) => !isFormerMember(member))
    .map(({ name }) => name)
    .sort();
}

function errorsOf({ events }: TestPeer) {
  return events.flatMap((event) =>
    event.kind === 'error' && event.error.fatal ? [event.error] : [],
  );
}

test('a device links through another member, has the name and rights of its person, and can retire the first', async () => {
  const laptop = await startPeer(1, { name: 'Ada' });
  const ben = await joinPeer(2, laptop.peer);
  const ada = laptop.peer.status().key;
  const { link } = valueOf(await laptop.peer.devices.makeInvite({ kind: 'link' }));
  await finalAt(ben.peer, laptop.peer.messages.sendText({ text: 'hello' }));
  await laptop.peer.stop();

  const phone = await startVoter(3, { deviceLink: link, name: 'Phone' });
  expect(phone.events.find(({ kind }) => kind === 'ready')).toMatchObject({ person: ada });
  for (const { peer } of [ben, phone]) {
    await until(() =>
      expect(peer.status().members).toMatchObject([
        { id: 1, name: 'Ada', admin: true },
        { id: 2, invitedBy: ada },
        { id: 3, name: 'Ada', admin: true, person: ada, linkedBy: ada },
      ]),
    );
    expect(names(peer)).toEqual(['Ada', 'peer_2']);
  }

  expect(await ben.peer.devices.retire({ device: ada })).toMatchObject({ ok: false });
  await finalAt(ben.peer, phone.peer.devices.retire({ device: ada }));
  expect(ben.peer.status().members[0]).toMatchObject({
    excluded: true,
    retired: true,
    excludedBy: ada,
  });
  expect(names(ben.peer)).toEqual(['Ada', 'peer_2']);

  // It has never heard of the device that has retired it.
  const back = await openTestPeer(1, { data: laptop.data });
  await until(() =>
    expect(errorsOf(back)).toMatchObject([
      { code: 'REMOVED', message: expect.stringContaining('retired this device') },
    ]),
  );
});
