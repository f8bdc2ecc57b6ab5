/** What a thief, a trickster or a member tries against a person's devices. Whole apps run in this process. */
import { cpSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { t } from '../../../../shared/i18n/texts.ts';
import { formatInvite, parseInvite } from '../../keys/invite.ts';
import { linkOf, until, valueOf } from '../../node/testing/peers.ts';
import { encodeDirectNote } from '../direct/direct-note.ts';
import { meet, peerIn } from '../direct/testing/chats.ts';
import { encodeDeviceNote } from './device-note.ts';
import { linkedApp, TestApp } from './testing/apps.ts';

const openApps = (...names: string[]) => Promise.all(names.map((name) => TestApp.open(name)));

async function makeFile(app: TestApp) {
  const { text, words } = valueOf(await app.recovery.makeRecoveryFile());
  await app.recovery.keepRecoveryFile({ isKept: true });
  await app.untilSettled(...app.groupNames);
  return { file: Buffer.from(text), words: words.join(' '), retires: false };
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
  expect(ada.view).toMatchObject({ withheld: ['Choir'], request: { kind: 'sharing' } });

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
  await laptop.devices.moveAway({ isOn: true });
  await until(() => expect(desktop.deviceNames).toEqual(['Desktop']));
  await until(() =>
    expect(ben.status('Choir').members.find((one) => one.key === key)?.retired).toBe(true),
  );
  await copy.start();
  await until(() => expect(copy.manager.list()[0]?.hasMembershipEnded).toBe(true));
});

test('a group that a thief has offered, and opens after the retirement, is no way back into the others', async () => {
  const [laptop, ben, thief] = await openApps('Laptop', 'Ben', 'Thief');
  await meet('Choir', ben, laptop);
  const desktop = await linkedApp('Desktop', laptop);
  await thief.startGroup('Plant');
  const { link } = valueOf(await peerIn(thief, 'Plant').devices.makeInvite({ kind: 'link' }));
  const groups = [{ group: thief.card('Plant').group, invite: link, name: 'Ada' }];
  await thief.quit();
  const note = encodeDeviceNote({ kind: 'groups', groups });
  await peerIn(laptop, 'Choir').notes.write('devices', note, { to: [desktop.status('Choir').key] });
  await until(() => expect(desktop.store.joins()).toHaveLength(1));
  await desktop.retire('Laptop');

  await thief.start();
  await until(async () =>
    expect(await peerIn(desktop, 'Plant').notes.read('devices')).not.toEqual([]),
  );
  await desktop.untilSettled('Plant');
  await until(() => expect(desktop.deviceNames).toEqual(['Desktop', '']));
  expect(thief.groupNames).toEqual(['Plant']);
});

test('a member who sends one chat invitation after another causes one notification', async () => {
  const [ada, ben] = await openApps('Ada', 'Ben');
  await meet('Choir', ben, ada);
  const [peer, shown] = [peerIn(ben, 'Choir'), vi.spyOn(ada.ringing, 'set')];
  const invitation = parseInvite(await linkOf(peer)).value;
  for (const digit of [1, 2, 3]) {
    const link = formatInvite({ ...invitation, group: new Uint8Array(16).fill(digit) });
    const note = encodeDirectNote({ kind: 'invitation', link, aliases: [] });
    await peer.notes.write('direct', note, { to: [ada.status('Choir').key] });
    await until(() =>
      expect(ada.direct.view()?.invitations).toMatchObject([{ chat: `0${digit}`.repeat(16) }]),
    );
  }
  const bodies = shown.mock.calls.map(([, { body }]) => body);
  expect(bodies.filter((body) => body === t.direct.wantsToWrite('Ben'))).toHaveLength(1);
});
