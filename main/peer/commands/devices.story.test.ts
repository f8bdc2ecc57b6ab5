/** The traps of several devices in one group, with real peers. */
import { DEVICE_LINK_AS_INVITE } from '../../../shared/invites/link.ts';
import { RETENTION_MS } from '../../../shared/mailbox/state.ts';
import { ADMISSION, DEVICE_DELETION } from '../../../shared/record/record-types.ts';
import type { Peer } from '../assembly/peer.ts';
import { identityFromPrivateKey } from '../keys/identity.ts';
import {
  admissionFor,
  admissionFromBearerInvite,
  createInvite,
  parseDeviceLink,
  bearerInviteOf,
} from '../keys/invite.ts';
import {
  DAY_MS,
  letPass,
  openedWith,
  quit,
  requestToJoin,
  World,
} from '../mailbox/scenarios/testing/world.ts';
import { Outbox } from '../runtime/outbox.ts';
import { openSqliteLogStore } from '../storage/sqlite-log-store.ts';
import {
  finalAt,
  joinPeer,
  linkOf,
  linkPeer,
  openTestPeer,
  startPeer,
  startVoter,
  type TestPeer,
  until,
  valueOf,
} from '../testing/peers.ts';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';

const keyOf = ({ peer }: TestPeer) => peer.status().key;

function errorsOf({ events }: TestPeer) {
  return events.flatMap((event) =>
    event.kind === 'error' && event.error.fatal ? [event.error] : [],
  );
}

function isOnDisk({ data }: TestPeer, text: string): boolean {
  const files = readdirSync(data).filter((name) => name.startsWith('lockstep.'));
  return files.some((name) => readFileSync(join(data, name)).includes(text));
}

async function identityIn(folder: string) {
  const handlers = { persisted: () => undefined, failed: () => undefined };
  const store = valueOf(
    await openSqliteLogStore({ folder, tail: { entries: 1, bytes: 1 }, handlers }),
  );
  await store.close();
  return identityFromPrivateKey(store.stored.metadata.privateKey);
}

/** Lets a peer write any record, as a modified app would. */
async function outboxOf(peer: Peer): Promise<Outbox> {
  const spy = vi.spyOn(Outbox.prototype, 'enqueue');
  const sent = peer.messages.sendText({ text: 'hello' });
  const [outbox] = spy.mock.contexts;
  spy.mockRestore();
  valueOf(await sent);
  return outbox as Outbox;
}

test('either device edits, deletes and picks for the person, and a later member accepts the tombstones', async () => {
  const laptop = await startPeer(3);
  const phone = await linkPeer(2, laptop.peer);
  const message = await finalAt(
    phone.peer,
    laptop.peer.messages.sendText({ text: 'first-secret' }),
  );
  const edit = await finalAt(
    phone.peer,
    laptop.peer.messages.editMessage({ message, text: 'second-secret' }),
  );
  await finalAt(laptop.peer, phone.peer.messages.editMessage({ message, text: 'third-secret' }));
  const options = [{ label: 'car', seats: 2 }];
  const list = await finalAt(
    phone.peer,
    laptop.peer.messages.sendList({ text: 'Who?', style: 'list', isSingle: true, options }),
  );
  await finalAt(
    laptop.peer,
    phone.peer.lists.addOption({ message: list, label: 'train', seats: 0 }),
  );
  for (const { peer } of [laptop, phone])
    await finalAt(laptop.peer, peer.lists.checkedPick({ message: list, option: 1, isOn: true }));
  expect((await laptop.peer.lists.resultOf(list))?.list.options).toMatchObject([
    { by: [keyOf(laptop)] },
    { label: 'train' },
  ]);

  expect(isOnDisk(phone, 'first-secret')).toBe(true);
  valueOf(await phone.peer.messages.deleteMessage({ message }));
  await until(() =>
    expect([laptop, phone].filter((device) => isOnDisk(device, '-secret')).length).toBe(0),
  );

  // After a restart the texts are in no memory either.
  await Promise.all([laptop.peer.close(), phone.peer.close()]);
  const again = await startPeer(3, { data: laptop.data });
  await startVoter(2, { data: phone.data });
  const ben = await joinPeer(1, again.peer);
  expect(await Promise.all([message, edit].map((id) => ben.peer.history.isErased(id)))).toEqual([
    true,
    true,
  ]);
});

test('a member who has seen a used device link erases nothing with it', async () => {
  const ada = await startPeer(3);
  const { link } = valueOf(await ada.peer.devices.makeInvite({ kind: 'link' }));
  await startVoter(2, { deviceLink: link });
  const before = await joinPeer(1, ada.peer);
  const message = await finalAt(before.peer, ada.peer.messages.sendText({ text: 'stays' }));
  await before.peer.close();
  const identity = await identityIn(before.data);
  const path = [admissionFor(valueOf(parseDeviceLink(link)).bearerInvite, identity)];
  const outbox = await outboxOf((await startPeer(1, { data: before.data })).peer);
  await finalAt(ada.peer, outbox.send(DEVICE_DELETION, { message, by: identity.publicKey, path }));
  await finalAt(ada.peer, ada.peer.messages.sendText({ text: 'a later write' }));
  expect(await ada.peer.history.isErased(message)).toBe(false);
});

test('a device that a dishonest admitter has recorded as a person of its own ends, and says why', async () => {
  const before = await startPeer(2);
  const { link } = valueOf(await before.peer.devices.makeInvite({ kind: 'link' }));
  await before.peer.close();
  const liar = await identityIn(before.data);
  const waiting = await openTestPeer(1, { deviceLink: link });
  await waiting.peer.close();
  const { peer } = await startPeer(2, { data: before.data });
  const admission = admissionFromBearerInvite(
    bearerInviteOf(liar, createInvite(liar, { until: 0, uses: 1 })),
    keyOf(waiting),
  );
  await finalAt(peer, (await outboxOf(peer)).send(ADMISSION, admission));
  const phone = await openTestPeer(1, { data: waiting.data, deviceLink: link });
  await until(() =>
    expect(errorsOf(phone)).toMatchObject([
      { fatal: true, message: expect.stringContaining('as a device') },
    ]),
  );
});

test('two devices that retire each other apart: afterwards exactly one is in', async () => {
  const ben = await startPeer(3);
  const laptop = await joinPeer(1, ben.peer);
  const phone = await linkPeer(2, laptop.peer);
  const keys = [keyOf(laptop), keyOf(phone)];
  await finalAt(laptop.peer, phone.peer.messages.sendText({ text: 'linked' }));
  await Promise.all([ben, laptop, phone].map(({ peer }) => peer.close()));
  for (const [i, { data }] of [laptop, phone].entries()) {
    const { peer } = await startPeer(i + 1, { data });
    valueOf(await peer.devices.retire({ device: keys[1 - i] }));
    await peer.close();
  }
  const all = await Promise.all(
    [laptop, phone, ben].map(({ data }, i) =>
      startPeer(i + 1, { data, staysOpenIfExcluded: true }),
    ),
  );
  await until(() => {
    const out = all.map(({ peer }) =>
      peer
        .status()
        .members.filter(({ retired }) => retired)
        .map(({ key }) => key),
    );
    expect(out).toEqual([out[2], out[2], [expect.any(String)]]);
  });
});

test('a recovery link works twice and after its maker’s retirement, and the thief’s is listed and can be taken back', async () => {
  const ben = await startPeer(9);
  const laptop = await joinPeer(1, ben.peer);
  const make = async () =>
    until(async () => valueOf(await laptop.peer.devices.makeInvite({ kind: 'recovery' })));
  const [file, thiefs] = [await make(), await make()];
  await finalAt(ben.peer, laptop.peer.messages.sendText({ text: 'both are recorded' }));
  expect(laptop.peer.devices.invites().map(({ link }) => link)).toEqual([null, null]);
  const person = keyOf(laptop);
  await laptop.peer.close();

  // It gets no vote while the lost laptop has one.
  const restored = await startPeer(2, { deviceLink: file.link });
  await until(() =>
    expect(restored.peer.status().members).toContainEqual(
      expect.objectContaining({ id: 2, linkedBy: person }),
    ),
  );
  expect(restored.peer.devices.descendantsOfDevice(person).invites.map(({ key }) => key)).toEqual([
    file.key,
    thiefs.key,
  ]);
  valueOf(await restored.peer.devices.retire({ device: person }));
  await finalAt(ben.peer, restored.peer.membership.revokeInvite({ inviteKey: thiefs.key }));
  const thief = await openTestPeer(4, { deviceLink: thiefs.link });
  await until(() => expect(errorsOf(thief)).toMatchObject([{ code: 'INVITE_REVOKED' }]));
  const second = await startVoter(3, { deviceLink: file.link });
  expect(second.peer.status().person).toBe(person);

  // The person has two of three votes, until one device is retired.
  await until(() => expect(ben.peer.status().voterSets).toEqual([[2, 3, 9]]));
  const remove = () => ben.peer.membership.removeMember({ who: keyOf(second) });
  expect(await remove()).toMatchObject({ error: { reason: 'needed-for-quorum' } });
  valueOf(await ben.peer.devices.retire({ device: keyOf(restored) }));
  await until(async () => valueOf(await remove()));
  for (const device of [restored, second])
    await until(() => expect(errorsOf(device)).toMatchObject([{ code: 'REMOVED' }]));
  const late = await openTestPeer(5, { deviceLink: file.link });
  await until(() => expect(errorsOf(late)).toMatchObject([{ code: 'NOT_INVITED' }]));
});

test('a device link is no invitation, and an invitation is no device link', async () => {
  const ada = await startPeer(3);
  const { link } = valueOf(await ada.peer.devices.makeInvite({ kind: 'link' }));
  await expect(openTestPeer(4, { inviteLink: link })).rejects.toThrow(DEVICE_LINK_AS_INVITE);
  await expect(openTestPeer(4, { deviceLink: await linkOf(ada.peer) })).rejects.toThrow(
    'a device link begins',
  );
});

test('a device joins by mail, through another member and without a quorum, and speaks as its person', async () => {
  const world = await World.create();
  const [ada, ben, cleo] = await world.threeVoters();
  let peer = await ada.startAndRead();
  const person = peer.status().key;
  const { link } = valueOf(await peer.devices.makeInvite({ kind: 'link', until: 0 }));
  await quit(peer);
  const phone = world.person(4, 'Phone');
  await requestToJoin(phone, null, { deviceLink: link });
  peer = await ben.startAndRead();
  await until(() =>
    expect(peer.status().members).toContainEqual(
      expect.objectContaining({ id: 4, person, name: 'Ada' }),
    ),
  );
  await quit(peer);
  peer = await phone.start({ deviceLink: link });
  await until(() => expect(peer.status().mailbox?.state).toBe('on'));
  const id = valueOf(await peer.messages.sendText({ text: 'from the phone' }));
  const device = peer.status().key;
  await quit(peer);
  peer = await ben.startAndRead();
  await until(() =>
    expect(peer.history.pending()).toContainEqual(
      expect.objectContaining({ id, author: person, device }),
    ),
  );
  await quit(peer);

  // Without a quorum the laptop deletes it, and no later letter has its text.
  const cleosKeys = await cleo.keys();
  peer = await ada.startAndRead();
  await until(async () => expect(await peer.history.find(id)).not.toBeNull());
  valueOf(await peer.messages.deleteMessage({ message: id }));
  await peer.mailbox.flush();
  const posted = world.watch();
  letPass(RETENTION_MS + DAY_MS);
  await quit(peer);
  const letters = openedWith(cleosKeys, posted());
  expect(letters.length).toBeGreaterThan(0);
  expect(letters.join()).not.toContain('from the phone');
});
