/** What a thief, a trickster or a member tries against a person's devices. Whole apps run in this process. */
import { t } from '../../../shared/i18n/texts.ts';
import { startPeer, until, valueOf } from '../../peer/testing/peers.ts';
import type { DirectNote } from '../direct/direct-note.ts';
import { proveInvitation } from '../direct/invitation-proof.ts';
import { invitersAt, meet, peerIn, writeTo } from '../direct/testing/chats.ts';
import { encodeNote } from '../common/note-format.ts';
import { linkedApp, TestApp } from './testing/apps.ts';
import { cpSync } from 'node:fs';
import { expect, test, vi } from 'vitest';

const openApps = (...names: string[]) => Promise.all(names.map((name) => TestApp.open(name)));

async function makeFile(app: TestApp) {
  const { text, words } = valueOf(await app.recovery.makeRecoveryFile());
  await app.recovery.finishRecoveryFile({ wasSaved: true });
  await app.untilSettled(...app.groupNames);
  return { file: Buffer.from(text), words: words.join(' '), retiresOthers: false };
}

test('somebody else’s recovery file gets none of the groups that were here, and a linked device takes only its own', async () => {
  const [ada, ben, mallory] = await openApps('Ada', 'Ben', 'Mallory');
  await meet('Choir', ben, ada);
  await meet('Bait', mallory, ben);
  const bait = await makeFile(mallory);
  valueOf(await ada.recovery.restoreFromFile(bait));
  await until(() => expect(ada.deviceNames).toEqual(['Ada', 'Mallory']));
  // A later group follows, so both ways of sharing have had their turn.
  await meet('Later', ben, ada);
  await until(() => expect(mallory.groupNames).toContain('Later'));
  await until(() => expect(ada.recovery.view()?.file?.opens).toContain('Later'));
  expect(peerIn(ada, 'Choir').devices.invites()).toEqual([]);
  expect(ada.view).toMatchObject({ withheld: ['Choir'], responder: { kind: 'sharing' } });

  expect(await mallory.recovery.restoreFromFile(await makeFile(ben))).toMatchObject({
    error: { message: t.devices.request.alreadyLinked },
  });
  valueOf(await mallory.recovery.restoreFromFile(await makeFile(ada)));
  expect(mallory.view.withheld).toEqual([]);
});

test('a recovery file that a thief makes ends with the device, also if it is heard of after the click', async () => {
  const [laptop, ben, thief] = await openApps('Laptop', 'Ben', 'Thief');
  await meet('Choir', ben, laptop);
  const desktop = await linkedApp('Desktop', laptop);
  await desktop.quit();
  const stolen = await makeFile(laptop);
  await Promise.all([laptop.quit(), ben.quit()]);
  await desktop.start();
  await until(() => expect(desktop.deviceNames).toContain('Laptop'));
  await desktop.retire('Laptop');
  await ben.start();
  await until(() =>
    expect(peerIn(desktop, 'Choir').devices.invites()).toContainEqual(
      expect.objectContaining({ device: 'recovery', isRevoked: true }),
    ),
  );
  valueOf(await thief.recovery.restoreFromFile(stolen));
  await until(() => expect(thief.recovery.view()?.refused).toEqual(['Choir']));
});

test('a thief who keeps a copy and lets the device move away can’t come back with it', async () => {
  const [laptop, ben, copy] = await openApps('Laptop', 'Ben', 'Copy');
  await meet('Choir', ben, laptop);
  const desktop = await linkedApp('Desktop', laptop);
  const { key } = laptop.status('Choir');
  await Promise.all([laptop.quit(), copy.quit()]);
  cpSync(laptop.root, copy.root, { recursive: true });
  await laptop.start();
  await laptop.untilSettled('Choir');
  await laptop.devices.requests.retireSelf({ isOn: true });
  await until(() => expect(desktop.deviceNames).toEqual(['Desktop']));
  await until(() =>
    expect(ben.status('Choir').members.find((member) => member.key === key)?.retired).toBe(true),
  );
  await copy.start();
  await until(() => expect(copy.manager.list()[0]?.hasMembershipEnded).toBe(true));
});

test('a group that a thief has offered, and opens after the retirement, is no way back, also through a newer device, copied links or a recovery file', async () => {
  const [laptop, ben, thief, tablet] = await openApps('Laptop', 'Ben', 'Thief', 'Tablet');
  await meet('Choir', ben, laptop);
  const desktop = await linkedApp('Desktop', laptop);
  await thief.startGroup('Plant');
  const { link } = valueOf(await peerIn(thief, 'Plant').devices.makeInvite({ kind: 'link' }));
  const groups = [{ group: thief.card('Plant').sharedId, invite: link, name: 'Ada' }];
  await thief.quit();
  const note = encodeNote({ kind: 'groups', groups });
  await peerIn(laptop, 'Choir').notes.write('devices', note, { to: [desktop.status('Choir').key] });
  await until(() => expect(desktop.store.joins()).toHaveLength(1));
  await desktop.retire('Laptop');

  await thief.start();
  await until(async () =>
    expect(await peerIn(desktop, 'Plant').notes.read('devices')).not.toEqual([]),
  );
  await desktop.untilSettled('Plant');
  await until(() => expect(desktop.deviceNames).toEqual(['Desktop', '']));

  await desktop.link(tablet);
  await tablet.untilSettled('Choir', 'Plant');
  await until(() => expect(tablet.devices.isUntrusted(tablet.group('Plant').ref)).toBe(true));
  await meet('Later', ben, tablet);
  await until(() => expect(desktop.groupNames).toContain('Later'));
  expect(peerIn(tablet, 'Later').devices.invites()).toHaveLength(1);

  const icon = await TestApp.open('Icon');
  await icon.paste((await desktop.devices.makeLinks()).text);
  await icon.untilSettled('Choir', 'Plant');
  await until(() => expect(icon.devices.isUntrusted(icon.group('Plant').ref)).toBe(true));

  await ben.join(
    (await thief.group('Plant').openGroup.invites.requestedLink()) ?? '',
    'Plant',
    'Ben',
  );
  const restored = await TestApp.open('Restored');
  valueOf(await restored.recovery.restoreFromFile(await makeFile(tablet)));
  await restored.untilSettled('Choir', 'Plant');
  await until(() => expect(restored.devices.isUntrusted(restored.group('Plant').ref)).toBe(true));
  expect(thief.groupNames).toEqual(['Plant']);
});

/** The stolen laptop offers the desktop a group of the thief's. */
async function plant(laptop: TestApp, desktop: TestApp, thief: TestApp, keys = {}) {
  const { link } = valueOf(await peerIn(thief, 'Plant').devices.makeInvite({ kind: 'link' }));
  const groups = [{ group: thief.card('Plant').sharedId, invite: link, name: 'Ada', keys }];
  const note = encodeNote({ kind: 'groups', groups });
  await peerIn(laptop, 'Choir').notes.write('devices', note, { to: [desktop.status('Choir').key] });
}

test('a thief can’t pass off a key in a planted group as the phone, and that group retires nobody afterwards', async () => {
  const [laptop, ben, thief] = await openApps('Laptop', 'Ben', 'Thief');
  await meet('Choir', ben, laptop);
  const desktop = await linkedApp('Desktop', laptop);
  const phone = await linkedApp('Phone', desktop);
  // The laptop has seen the phone's own claim.
  const [{ id }, peer] = [phone.view.list[0], peerIn(phone, 'Choir')];
  const { proof } = await until(async () => {
    const notes = await peerIn(laptop, 'Choir').notes.read('devices');
    return JSON.parse(
      Buffer.from(notes.find(({ author }) => author === peer.status().key).content),
    );
  });
  await phone.quit();
  await thief.startGroup('Plant');
  thief.devices.scheduleReconcile = () => {};
  const planted = peerIn(thief, 'Plant');
  await plant(laptop, desktop, thief, { [planted.status().key]: { id, proof } });
  await desktop.untilSettled('Plant');
  const to = [desktop.status('Plant').key];
  const device = { id, name: 'Forged', kind: 'phone', version: 9 } as const;
  const [marks, choices] = [{ readTo: 0 }, { topics: {}, mute: { announced: 'off', at: 1 } }];
  await planted.notes.write(
    'devices',
    encodeNote({ kind: 'state', device, proof, marks, choices }),
    { to },
  );
  await until(() => expect(desktop.card('Plant').notificationLevel).toBe('off'));
  expect(desktop.view.list.find((device) => device.id === id)).toMatchObject({
    name: 'Phone',
    groups: [{ name: 'Choir' }],
  });

  await phone.start();
  await phone.untilSettled('Choir');
  await plant(laptop, phone, thief);
  await until(() =>
    expect(desktop.view.list.find((device) => device.id === id)?.groups).toHaveLength(2),
  );
  await desktop.retire('Laptop');
  const { key } = phone.status('Plant');
  valueOf(await planted.devices.retire({ device: key, force: true }));
  await until(() =>
    expect(desktop.status('Plant').members.find((member) => member.key === key)?.retired).toBe(
      true,
    ),
  );
  await meet('Later', ben, desktop);
  await until(() => expect(phone.groupNames).toEqual(['Choir', 'Later']));
  const sent = (await planted.notes.read('devices')).map(({ content }) => Buffer.from(content));
  expect(sent.join()).not.toContain(desktop.card('Later').sharedId);
});

test('after the retirement, a chat that the thief has begun is not the one with Ben, and a false read mark goes', async () => {
  const [laptop, ben, thief] = await openApps('Laptop', 'Ben', 'Thief');
  await meet('Choir', ben, laptop);
  const desktop = await linkedApp('Desktop', laptop);
  valueOf(await writeTo(laptop, 'Choir', 'Ben'));
  await thief.join(peerIn(laptop, 'Ben').direct.link(), 'Laptop', 'Ben');
  await desktop.untilSettled('Ben');
  const [{ ref }, choir] = [desktop.group('Ben'), desktop.group('Choir').ref];
  peerIn(laptop, 'Choir').sendReadReceipt({ kind: 'read-receipt', seq: 2 ** 40 });
  await until(() => expect(desktop.store.group(choir)?.readTo).toBe(2 ** 40));

  await desktop.retire('Laptop');
  await until(() =>
    expect(desktop.store.group(choir)?.readTo).toBeLessThanOrEqual(ben.status('Choir').commit),
  );
  valueOf(await writeTo(desktop, 'Choir', 'Ben'));
  expect([ref, choir]).not.toContain(desktop.session.selected);
});

/** A group that was founded as a chat, and the invitation with which its founder would send it as `sender` in Choir. */
async function chatOf(sender: TestApp, isDirect = true) {
  const { peer } = await startPeer(1, { isDirect });
  valueOf(
    await peer.direct.begin({ group: new Uint8Array(16), person: 'a'.repeat(64), name: 'Ada' }),
  );
  const via = { origin: sender.card('Choir').sharedId, status: sender.status('Choir') };
  const note = {
    kind: 'invitation',
    link: peer.direct.link(),
    aliases: [],
    ...proveInvitation({ peer }, via),
  } as const;
  return { id: peer.status().groupId, note };
}

test('an invitation is shown only if it leads to a chat that its sender has begun; many cause one notification', async () => {
  const [ada, ben, cleo] = await openApps('Ada', 'Ben', 'Cleo');
  await meet('Choir', ben, ada, cleo);
  const shown = vi.spyOn(ada.ringing, 'set');
  const send = (from: TestApp, note: DirectNote) =>
    peerIn(from, 'Choir').notes.write('direct', encodeNote(note), {
      to: [ada.status('Choir').key],
    });
  const [ordinary, cleos] = [(await chatOf(ben, false)).note, await chatOf(cleo)];
  const { note: own } = await chatOf(ben);
  await send(ben, ordinary);
  await send(ben, { ...ordinary, salt: own.salt });
  await send(ben, { ...own, link: ordinary.link });
  await send(ben, cleos.note);
  await ben.untilSettled('Choir');
  await send(cleo, cleos.note);
  await until(() => expect(invitersAt(ada)).toEqual(['Cleo']));

  for (let count = 0; count < 3; count++) {
    const { id, note } = await chatOf(ben);
    await send(ben, note);
    await until(() =>
      expect(ada.direct.view()?.invitations).toMatchObject([{ name: 'Cleo' }, { chat: id }]),
    );
  }
  const bodies = shown.mock.calls.map(([, { body }]) => body);
  expect(bodies.filter((body) => body === t.direct.wantsToWrite('Ben'))).toHaveLength(1);
});
