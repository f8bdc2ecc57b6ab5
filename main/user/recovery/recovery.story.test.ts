import { t } from '../../../shared/i18n/texts.ts';
import { isFormerMember } from '../../../shared/model.ts';
import { windowNamesOf } from '../../../shared/names.ts';
import { devicesOf, personKeyOf } from '../../../shared/persons.ts';
import { formatInvite, parseInvite } from '../../peer/keys/invite.ts';
import { createRelayPool } from '../../peer/mailbox/nostr/pool.ts';
import { finalAt, SILENT, temporaryFolder, until, valueOf } from '../../peer/testing/peers.ts';
import { startTestRelay } from '../../server/testing/test-relay.ts';
import { sleep } from '../../util/clock.ts';
import { linkedApp, TestApp } from '../devices/testing/apps.ts';
import { answer, invitersAt, meet, peerIn, writeTo } from '../direct/testing/chats.ts';
import { keyIn, linkTo } from '../people/testing/people.ts';
import { cpSync, rmSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';

const openApps = (...names: string[]) => Promise.all(names.map((name) => TestApp.open(name)));

async function makeFile(app: TestApp) {
  const { text, words } = valueOf(await app.recovery.makeRecoveryFile());
  await app.recovery.finishRecoveryFile({ wasSaved: true });
  for (const group of app.groupNames) await app.untilSettled(group);
  return { file: Buffer.from(text), words: words.join(' ') };
}

async function restored(
  name: string,
  saved: { file: Uint8Array; words: string },
): Promise<TestApp> {
  const app = await TestApp.open(name);
  valueOf(await app.recovery.restoreFromFile({ ...saved, retiresOthers: true }));
  return app;
}

/** The keys of the current devices of `app`'s user, as `witness` sees them. */
function devicesAt(witness: TestApp, app: TestApp, group: string): readonly string[] {
  const devices = devicesOf(personKeyOf(app.status(group)), witness.status(group).members);
  return devices.filter((member) => !isFormerMember(member)).map(({ key }) => key);
}

const untilOnlyDevice = (witness: TestApp, app: TestApp, group: string) =>
  until(() => expect(devicesAt(witness, app, group)).toEqual([app.status(group).key]));

test('a file is used twice and finds a newer group; each time the earlier device is out, and the dead disk is refused', async () => {
  const [ada, ben] = await openApps('Ada', 'Ben');
  await meet('Choir', ben, ada);
  await ada.say('Choir', 'before the lake');
  const saved = await makeFile(ada);
  await meet('Chess', ben, ada);
  await until(() => expect(ada.recovery.view()?.file?.opens).toEqual(['Chess', 'Choir']));
  await ada.untilSettled('Chess', 'Choir');
  const [person, keys] = [personKeyOf(ada.status('Choir')), new Set([ada.status('Choir').key])];
  await ada.kill();

  for (const name of ['second', 'third']) {
    const fresh = await restored(name, saved);
    expect(valueOf(await fresh.recovery.readRecoveryFile(saved))?.opens).toEqual(['Choir']);
    for (const group of ['Choir', 'Chess']) await untilOnlyDevice(ben, fresh, group);
    await fresh.untilSettled('Choir', 'Chess');
    expect([personKeyOf(fresh.status('Choir')), fresh.people('Choir')]).toEqual([
      person,
      ['Ada', 'Ben'],
    ]);
    await until(() => expect(fresh.texts('Choir')).toEqual(['before the lake']));
    // The lost device's thief could have written the note about Chess.
    const isUntrusted = (group: string) => fresh.devices.isUntrusted(fresh.group(group).ref);
    expect([isUntrusted('Choir'), isUntrusted('Chess')]).toEqual([false, true]);
    keys.add(fresh.status('Choir').key);
    await fresh.kill();
  }
  expect(keys.size).toBe(3);

  await ada.start();
  await until(() => expect(ada.groupNames).toEqual([]));
});

test('what was written into a refused join is the draft of the restored group', async () => {
  const relay = await startTestRelay();
  onTestFinished(() => relay.close());
  const open = (name: string) => {
    const pool = createRelayPool({ allowed: [relay.url], logger: SILENT });
    onTestFinished(() => pool.close());
    return TestApp.open(name, { mailbox: { relays: async () => pool, choose: [relay.url] } });
  };
  const [ada, ben, fresh] = await Promise.all(['Ada', 'Ben', 'second'].map(open));
  await meet('Choir', ben, ada);
  const saved = await makeFile(ada);
  const host = peerIn(ben, 'Choir');
  const invite = valueOf(await host.membership.makeInvite({ until: 0, uses: 0 }));
  await finalAt(host, host.membership.revokeInvite({ inviteKey: invite.key }));
  await ada.quit();

  // Without seeds the request goes only by mail.
  const inviteLink = formatInvite({ ...valueOf(parseInvite(invite.link)), seeds: [] });
  const form = { id: null, name: 'Ada', host: '127.0.0.1', port: 0, seed: '', code: '' };
  valueOf(await fresh.session.startScreen.joinGroup({ ...form, inviteLink }));
  const [refused] = fresh.manager.list();
  const { drafts } = fresh.session;
  drafts.queueEarlyMessage({ group: refused.ref, text: 'It is me' });
  drafts.saveDraft({ group: refused.ref, text: 'My phone fell' });
  await until(() => expect(refused.phase).toMatchObject({ mail: 'refused' }));

  valueOf(await fresh.recovery.restoreFromFile({ ...saved, retiresOthers: true }));
  const { ref } = await until(() => fresh.group('Choir'));
  expect(drafts.textOf(ref, undefined)).toBe('It is me\nMy phone fell');
  expect([fresh.store.refs(), refused.earlyMessages.read()]).toEqual([[ref], []]);
});

test('if the dead vote is needed, the restored device goes on without it, as the admin that it was', async () => {
  const [ada, ben] = await openApps('Ada', 'Ben');
  await meet('Choir', ada, ben);
  const saved = await makeFile(ada);
  await until(() => expect(ben.status('Choir').commit).toBe(ada.status('Choir').commit));
  await ada.kill();
  await until(() => expect(ben.status('Choir').established).toBe(false));
  const { groupId } = ben.status('Choir');

  const fresh = await restored('second', saved);
  await untilOnlyDevice(ben, fresh, 'Choir');
  await until(() => {
    expect(ben.status('Choir').groupId).not.toBe(groupId);
    expect(ben.status('Choir').groupId).toBe(fresh.status('Choir').groupId);
  });
  await Promise.all([fresh.untilSettled('Choir'), ben.untilSettled('Choir')]);
  await fresh.say('Choir', 'back');
  await until(() => expect(ben.texts('Choir')).toEqual(['back']));
  expect(
    ben
      .status('Choir')
      .members.filter(({ admin }) => admin)
      .map(({ key }) => key),
  ).toEqual([fresh.status('Choir').key]);

  // The group has another id now.
  await fresh.kill();
  await untilOnlyDevice(ben, await restored('third', saved), 'Choir');
});

test('a restore ends a thief’s file and devices, and a replaced file says that it is refused', async () => {
  const [ada, ben] = await openApps('Ada', 'Ben');
  await meet('Choir', ben, ada);
  const replaced = await makeFile(ada);
  const saved = await makeFile(ada);
  const { link } = valueOf(await peerIn(ada, 'Choir').devices.makeInvite({ kind: 'recovery' }));
  const thief = await TestApp.open('thief');
  (await thief.devices.load()).joinGroups([
    { group: ada.card('Choir').sharedId, invite: link, name: 'Ada' },
  ]);
  await thief.untilSettled('Choir');

  const late = await restored('late', replaced);
  await until(() => expect(late.recovery.view()?.refused).toEqual(['Choir']));
  const owner = await restored('owner', saved);
  await untilOnlyDevice(ben, owner, 'Choir');
  await until(() =>
    expect(
      peerIn(owner, 'Choir')
        .devices.invites()
        .map(({ isRevoked }) => isRevoked),
    ).toEqual([true, false, true]),
  );
  expect(await owner.recovery.restoreFromFile({ ...saved, retiresOthers: true })).toMatchObject({
    error: { message: t.recovery.restore.isIn },
  });
});

test('a file that is not saved changes nothing, and one does not bring back a group that the user has left', async () => {
  const [ada, ben] = await openApps('Ada', 'Ben');
  await meet('Choir', ben, ada);
  await meet('Chess', ben, ada);
  const saved = await makeFile(ada);
  valueOf(await ada.recovery.makeRecoveryFile());
  await ada.recovery.finishRecoveryFile({ wasSaved: false });
  expect(ada.recovery.view()).toMatchObject({
    file: { opens: ['Chess', 'Choir'] },
    hasOtherFiles: false,
  });
  await ada.user.leaveGroup({ group: ada.group('Chess').ref });
  await until(() => expect(ben.people('Chess')).toEqual(['Ben']));
  await ada.kill();

  const fresh = await restored('second', saved);
  await untilOnlyDevice(ben, fresh, 'Choir');
  await until(() => expect(fresh.recovery.view()?.refused).toEqual(['Chess']));
  expect([fresh.store.refs().length, ben.status('Chess').members.length]).toEqual([1, 2]);
});

test.each([
  ['by an earlier version, which revoked nothing', 'depart', false],
  ['while another device was lost', 'depart-as-person', true],
] as const)('a group that was left %s refuses the file', async (_, mode, hasLostDevice) => {
  const [ada, ben, cleo] = await openApps('Ada', 'Ben', 'Cleo');
  await meet('Chess', ben, ada, cleo);
  if (hasLostDevice) await (await linkedApp('lost', ada)).quit();
  const saved = await makeFile(ada);
  await ada.user.leaving.leave(ada.group('Chess'), { mode });
  await until(() => expect(ben.status('Chess').members.some((one) => one.departed)).toBe(true));
  const { length } = ben.status('Chess').members;

  const fresh = await restored('second', saved);
  await until(() => expect(fresh.recovery.view()?.refused).toEqual(['Chess']));
  expect([fresh.store.refs(), ben.status('Chess').members.length]).toEqual([[], length]);
});

test('a group that the user has left and joined again comes back', async () => {
  const [ada, ben] = await openApps('Ada', 'Ben');
  await meet('Choir', ben, ada);
  await meet('Chess', ben, ada);
  const saved = await makeFile(ada);
  await ada.user.leaveGroup({ group: ada.group('Chess').ref });
  await until(() => expect(ada.store.refs()).toHaveLength(1));
  await ada.join(await linkTo(ben, 'Chess'), 'Chess');
  await until(() => expect(peerIn(ada, 'Chess').devices.invites()).toHaveLength(1));
  await until(() => expect(ada.recovery.view()?.file?.opens).toEqual(['Chess', 'Choir']));
  await ada.untilSettled('Chess', 'Choir');
  await ada.kill();

  const fresh = await restored('second', saved);
  await untilOnlyDevice(ben, fresh, 'Chess');
  expect(fresh.recovery.view()?.refused).toEqual([]);
});

test('a file works although its saving is never confirmed, and so does the earlier one, until a confirmation', async () => {
  const [ada, ben] = await openApps('Ada', 'Ben');
  await meet('Choir', ben, ada);
  const earlier = await makeFile(ada);
  const { text, words } = valueOf(await ada.recovery.makeRecoveryFile());
  const unconfirmed = { file: Buffer.from(text), words: words.join(' ') };
  valueOf(await ada.recovery.makeRecoveryFile());
  await ada.recovery.finishRecoveryFile({ wasSaved: false });
  await ada.quit();
  await ada.start();
  await meet('Chess', ben, ada);
  await until(() => expect(peerIn(ada, 'Chess').devices.invites()).toHaveLength(2));
  expect(ada.recovery.view()).toMatchObject({ hasUnconfirmedFile: true, hasOtherFiles: false });

  for (const [name, saved] of Object.entries({ earlier, unconfirmed })) {
    const app = await TestApp.open(name);
    valueOf(await app.recovery.restoreFromFile({ ...saved, retiresOthers: false }));
    await app.untilSettled('Choir', 'Chess');
  }
  await makeFile(ada);
  const late = await restored('late', unconfirmed);
  await until(() => expect(late.recovery.view()?.refused).toEqual(['Choir']));
});

test.each(['before', 'after'])(
  'name, nickname, block and mutes come back, if they were chosen %s the file was made',
  async (when) => {
    const [ada, ben, cleo] = await openApps('Ada', 'Ben', 'Cleo');
    await meet('Choir', ben, ada);
    await meet('Chess', cleo, ada);
    const early = when === 'after' ? await makeFile(ada) : null;
    const { people } = ada.user;
    valueOf(await people.setProfileName({ name: 'Ada L.' }));
    valueOf(await people.setNameInGroup({ group: ada.group('Chess').ref, name: 'Rook' }));
    ada.group('Choir').setNotificationLevel({ notificationLevel: 'off' });
    await until(async () => valueOf(await writeTo(ben, 'Choir', 'Ada L.')));
    await until(() => expect(invitersAt(ada)).toEqual(['Ben']));
    valueOf(await answer(ada, 'block'));
    const saved = early ?? (await makeFile(ada));
    await sleep(2_000);
    await ada.kill();

    const fresh = await restored('second', saved);
    await until(async () => {
      expect(await fresh.user.people.getProfile()).toMatchObject({
        name: 'Ada L.',
        otherNames: [{ name: 'Rook', isKept: true }],
      });
      expect(fresh.direct.view()?.blocked).toMatchObject([{ person: keyIn(ben, 'Choir') }]);
      const levels = ['Choir', 'Chess'].map((one) => fresh.group(one).settings?.notificationLevel);
      expect(levels).toEqual(['off', null]);
    });
  },
);

test('a chat that was blocked after the file was made does not come back open', async () => {
  const [ada, ben] = await openApps('Ada', 'Ben');
  await meet('Choir', ben, ada);
  valueOf(await writeTo(ben, 'Choir', 'Ada'));
  await until(() => expect(invitersAt(ada)).toEqual(['Ben']));
  valueOf(await answer(ada, 'accept'));
  await ada.untilSettled('Ben');
  const saved = await makeFile(ada);
  valueOf(await ada.direct.block({ group: ada.group('Ben').ref, who: null }));
  await until(() => expect(ben.card('Ada').closing).toBe('left'));
  await sleep(2_000);
  await ada.kill();

  const fresh = await restored('second', saved);
  await until(() => {
    expect(fresh.card('Choir').blocked).toHaveLength(1);
    const chats = fresh.manager.list().filter((group) => group !== fresh.group('Choir'));
    expect(chats.filter((chat) => chat.card().closing !== 'blocked')).toHaveLength(0);
  });
});

test('namesakes keep their labels, whichever group comes back first', async () => {
  const [ada, one, two] = await openApps('Ada', 'Tom', 'Tom');
  await meet('Choir', one, ada);
  await meet('Chess', two, ada);
  const saved = await makeFile(ada);
  const [first, second] = [keyIn(one, 'Choir'), keyIn(two, 'Chess')];
  const labelAt = (app: TestApp, group: string, who: string) =>
    windowNamesOf(app.group(group).lastStatus.members).get(who);
  expect([labelAt(ada, 'Choir', first), labelAt(ada, 'Chess', second)]).toEqual(['Tom', 'Tom (2)']);
  await sleep(60_000);
  await Promise.all([ada.kill(), one.quit()]);

  const fresh = await restored('second', saved);
  await untilOnlyDevice(two, fresh, 'Chess');
  await one.start();
  await untilOnlyDevice(one, fresh, 'Choir');
  const labels = () => [labelAt(fresh, 'Choir', first), labelAt(fresh, 'Chess', second)];
  await until(() => expect(labels()).toEqual(['Tom', 'Tom (2)']));
});

test('a chat comes back that was accepted after a backup from before the file was restored', async () => {
  const [ada, ben, cleo] = await openApps('Ada', 'Ben', 'Cleo');
  await meet('Choir', ben, ada, cleo);
  const backup = temporaryFolder();
  await ada.quit();
  cpSync(ada.root, backup, { recursive: true });
  await ada.start();
  await ada.untilSettled('Choir');
  const saved = await makeFile(ada);
  await ada.quit();
  rmSync(ada.root, { recursive: true });
  cpSync(backup, ada.root, { recursive: true });
  await ada.start();
  await ada.untilSettled('Choir');
  valueOf(await writeTo(ben, 'Choir', 'Ada'));
  await until(() => expect(invitersAt(ada)).toEqual(['Ben']));
  valueOf(await answer(ada, 'accept'));
  await ada.untilSettled('Ben');
  await sleep(2_000);
  await ada.kill();

  const fresh = await restored('second', saved);
  await until(() => expect(fresh.groupNames).toEqual(['Ben', 'Choir']));
});

test('a device that was kept at a restore is listed once, and retired in all groups', async () => {
  const [ada, ben, fresh] = await openApps('Ada', 'Ben', 'second');
  await meet('Choir', ben, ada);
  await meet('Chess', ben, ada);
  const saved = await makeFile(ada);
  await sleep(2_000);
  await ada.kill();

  valueOf(await fresh.recovery.restoreFromFile({ ...saved, retiresOthers: false }));
  await fresh.untilSettled('Choir', 'Chess');
  expect(fresh.view.list.map(({ groups }) => groups.length)).toEqual([2, 2]);
  await fresh.retire('');
  for (const group of ['Choir', 'Chess']) await untilOnlyDevice(ben, fresh, group);
});

test('a mute comes back from a note that has no number yet', async () => {
  const [ada, ben, ...away] = await openApps('Ada', 'Ben', 'Cleo', 'Dan', 'Eva');
  await meet('Choir', ben, ada, ...away);
  const saved = await makeFile(ada);
  await Promise.all(away.map((app) => app.kill()));
  ada.group('Choir').setNotificationLevel({ notificationLevel: 'off' });
  await until(() => expect(ada.status('Choir').pendingCount).toBe(1));
  await sleep(1_000);
  await ada.kill();

  const fresh = await restored('second', saved);
  await until(() => expect(fresh.group('Choir').settings?.notificationLevel).toBe('off'));
  await until(() => expect(fresh.status('Choir').staysOut).toBeUndefined());
});

test('the name of a later group stays a nickname, also if that group comes back first', async () => {
  const [ada, ben, cleo] = await openApps('Ada', 'Ben', 'Cleo');
  await meet('Choir', ben, ada);
  await meet('Chess', cleo);
  await ada.join(await linkTo(cleo, 'Chess'), 'Chess', 'Rook');
  const saved = await makeFile(ada);
  await sleep(2_000);
  await Promise.all([ada.kill(), ben.quit()]);

  const fresh = await restored('second', saved);
  await untilOnlyDevice(cleo, fresh, 'Chess');
  await ben.start();
  await untilOnlyDevice(ben, fresh, 'Choir');
  expect((await fresh.user.people.getProfile()).name).toBe('Ada');
  valueOf(await fresh.user.people.setProfileName({ name: 'Ada L.' }));
  await until(() => expect(ben.people('Choir')).toEqual(['Ada L.', 'Ben']));
  expect(fresh.people('Chess')).toEqual(['Cleo', 'Rook']);
});

test('a copy of the folder that meets its original goes on as another device of the same person', async () => {
  const [ada, ben, copy] = await openApps('Ada', 'Ben', 'copy');
  await meet('Choir', ben, ada);
  await ada.say('Choir', 'one');
  // So that the copy has the device's id too.
  await ada.devices.requests.renameDevice({ name: 'laptop' });
  await Promise.all([ada.quit(), copy.quit()]);
  cpSync(ada.root, copy.root, { recursive: true });
  await ada.start();
  await ada.untilSettled('Choir');
  await ada.say('Choir', 'two');

  await copy.start();
  const [group] = copy.manager.list();
  await until(() =>
    expect(group.phase).toMatchObject({ kind: 'ended', error: { code: 'ID_IN_USE' } }),
  );
  valueOf(await copy.recovery.reopenAsNewDevice({ group: group.ref }));
  await copy.untilSettled('Choir');
  await copy.say('Choir', 'three');
  await until(() => expect(ada.texts('Choir')).toEqual(['one', 'two', 'three']));
  await ada.say('Choir', 'four');
  await until(() => expect(copy.texts('Choir')).toEqual(['one', 'two', 'three', 'four']));
  expect(devicesAt(ben, copy, 'Choir').toSorted()).toEqual(
    [ada, copy].map((app) => app.status('Choir').key).sort(),
  );
  expect(ben.people('Choir')).toEqual(['Ada', 'Ben']);
  await until(() =>
    expect([ada.deviceNames, copy.deviceNames]).toEqual([
      ['laptop', 'copy'],
      ['copy', 'laptop'],
    ]),
  );
});

test.each(['original', 'copy'])(
  'an old copy never runs beside its original with the same key, if the %s starts first',
  async (first) => {
    const [ada, ben, copy] = await openApps('Ada', 'Ben', 'copy');
    await meet('Choir', ben, ada);
    await Promise.all([ada.quit(), copy.quit()]);
    cpSync(ada.root, copy.root, { recursive: true });
    // An election that the copy has missed.
    await ben.quit();
    await Promise.all([ada.start(), ben.start()]);
    await ada.untilSettled('Choir');
    await ada.say('Choir', 'one');
    await ada.untilSettled('Choir');
    await ada.quit();

    const [earlier, later] = first === 'copy' ? [copy, ada] : [ada, copy];
    await earlier.start();
    await earlier.untilSettled('Choir');
    await later.start();
    const [group] = later.manager.list();
    await until(() =>
      expect(group.phase).toMatchObject({ kind: 'ended', error: { code: 'ID_IN_USE' } }),
    );
    valueOf(await later.recovery.reopenAsNewDevice({ group: group.ref }));
    await later.untilSettled('Choir');
    await until(() => expect(earlier.view.list).toHaveLength(2));
    expect(ben.people('Choir')).toEqual(['Ada', 'Ben']);
  },
);
