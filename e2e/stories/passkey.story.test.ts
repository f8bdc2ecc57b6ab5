/** A passkey's file on a club server, while its owner's groups and devices change. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { t } from '../../shared/i18n/texts.ts';
import type { NewRecoveryFile } from '../../shared/ipc/recovery.ts';
import { Club } from '../year/club.ts';
import { withCommittee } from '../year/cuts/taps/steps.ts';
import type { Visit } from '../year/cuts/visit.ts';
import { Scene } from '../year/cuts/worlds.ts';
import { blobs, startServices } from '../year/services.ts';

const PASSKEY = { output: new Uint8Array(32).fill(7), isBackupEligible: true };
const ENDED = t.recovery.passkey.problems.missing;

/** Ben has a passkey, which he has made after `before`. */
async function openScene(before?: (scene: Scene) => Promise<unknown>) {
  startServices();
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-passkey-'));
  const scene = new Scene(new Club(folder, false), 'server');
  onTestFinished(async () => {
    await scene.club.server?.stop();
    rmSync(folder, { recursive: true });
  });
  await scene.found();
  await before?.(scene);
  await scene.visit('Ben', (visit) => visit.ask('setUpPasskey', PASSKEY));
  return scene;
}

async function on<Value>(scene: Scene, name: string, ask: (visit: Visit) => Promise<Value>) {
  let value!: Value;
  await scene.visit(name, async (visit) => (value = await ask(visit)));
  return value;
}

/** What the stored file opens, or why it doesn't. */
async function opens(scene: Scene, { output } = PASSKEY, isCrossPlatform = false) {
  const form = { output, isCrossPlatform };
  const read = await on(scene, 'Ben.phone9', ({ app }) => app.ask('readPasskeyFile', form));
  return read.ok ? read.value.opens.toSorted() : read.error.message;
}

const viewOn = (scene: Scene, name: string) => on(scene, name, (visit) => visit.ask('getApp', {}));

const comeBack = (scene: Scene, name: string, retiresOthers: boolean) =>
  scene.visit(name, (visit) => visit.ask('restoreFromPasskey', { ...PASSKEY, retiresOthers }));

async function chat(scene: Scene, from: string, to: string) {
  await scene.visit(from, async (visit) => visit.ask('openDirectChat', await visit.member(to)));
}

test('the file follows groups and chats that are begun and left, and all comes back', async () => {
  const scene = await openScene();
  const sizes = () => [...blobs.values()].map(({ bytes }) => bytes.length);
  const before = sizes();
  await withCommittee(scene);
  await chat(scene, 'Ben', 'Cleo');
  await scene.settle();
  await chat(scene, 'Ada', 'Ben');
  await scene.visit('Ben', async (visit) => {
    const [{ chat }] = (await visit.ask('getApp', {})).direct.invitations;
    await visit.ask('answerChatInvitation', { chat, answer: 'block' });
    await visit.write('Between us', 'Cleo');
    const group = await visit.group();
    await visit.ask('setNotificationLevel', { group, notificationLevel: 'off' });
  });
  expect(await opens(scene)).toEqual(['Cleo', 'Club', 'Committee']);
  expect(sizes()).toContain(Math.max(...before));
  await scene.visit('Ben', async (visit) =>
    visit.ask('leaveGroup', { group: await visit.group('Committee') }),
  );
  expect(await opens(scene)).toEqual(['Cleo', 'Club']);
  await scene.visit('Cleo');

  expect(await comeBack(scene, 'Ben.phone2', true)).toEqual(
    expect.arrayContaining(['Ben.phone2 Club: open', 'Ben.phone2 Cleo: joining']),
  );
  expect(await opens(scene)).toEqual(['Cleo', 'Club']);
  for (const name of ['Cleo', 'Ben.phone2', 'Cleo']) await scene.visit(name);
  expect(await scene.visit('Ben.phone2')).toContain('Ben.phone2 Cleo: "Between us" by Ben');
  const { direct, groups, recovery } = await viewOn(scene, 'Ben.phone2');
  expect(direct.blocked).toMatchObject([{ person: scene.club.person('Ada').key }]);
  expect(groups.find(({ name }) => name === 'Club')).toMatchObject({ notificationLevel: 'off' });
  expect(recovery).toMatchObject({
    passkey: { state: 'on', misses: [] },
    refused: [],
    hasOtherFiles: false,
  });

  // The retired phone loses its groups, and must not take them out of the file.
  await scene.visit('Ben');
  expect(await opens(scene)).toEqual(['Cleo', 'Club']);
});

test('a kept phone adds its chats although another one writes the file', async () => {
  const scene = await openScene();
  await comeBack(scene, 'Ben.phone2', false);
  await chat(scene, 'Ben', 'Cleo');
  for (const name of ['Cleo', 'Ben', 'Cleo', 'Ben']) await scene.visit(name);
  expect(await opens(scene)).toEqual(['Club']);
  expect(await comeBack(scene, 'Ben.phone3', true)).toContain('Ben.phone3 Cleo: joining');
});

test('a page gives a restored server the newer file', async () => {
  const scene = await openScene();
  await scene.club.server.backUp();
  await withCommittee(scene);
  await scene.club.server.restore();
  expect(await opens(scene)).toEqual(['Club']);
  await scene.visit('Ben');
  expect(await opens(scene)).toEqual(['Club', 'Committee']);
});

test('the file follows a new name, and a new server under the old address', async () => {
  const scene = await openScene();
  await scene.replaceServer();
  await scene.visit('Ada', async (visit) =>
    visit.ask('moveClub', { club: await visit.group(), link: scene.club.server.adminLink }),
  );
  await scene.settle();
  await scene.visit('Ada', async (visit) =>
    visit.ask('renameGroup', { group: await visit.group(), name: 'Rowers' }),
  );
  await scene.visit('Ben', async (visit) =>
    visit.ask('forkGroup', { group: await visit.selected(), how: 'follow' }),
  );
  await scene.visit('Ben');
  expect(await opens(scene)).toEqual(['Rowers']);
  expect(await comeBack(scene, 'Ben.phone2', true)).toContain('Ben.phone2 Rowers: open');
});

test('a recovery file and the passkey leave each other valid', async () => {
  const scene = await openScene();
  await scene.visit('Ben', async (visit) => {
    await visit.ask('makeRecoveryFile', {});
    await visit.ask('finishRecoveryFile', { wasSaved: true });
  });
  expect(await opens(scene)).toEqual(['Club']);
  await scene.visit('Ben', (visit) => visit.ask('endPasskey', {}));
  expect(await opens(scene)).toBe(ENDED);
  expect((await viewOn(scene, 'Ben')).recovery).toMatchObject({
    file: { opens: ['Club'] },
    passkey: { state: 'off' },
    hasOtherFiles: false,
  });
});

test('a removal from the club ends it, also for a chat', async () => {
  const scene = await openScene();
  await chat(scene, 'Ben', 'Cleo');
  await scene.settle();
  await scene.visit('Ada', async (visit) => visit.ask('removeMember', await visit.member('Ben')));
  expect(await opens(scene)).toBe(ENDED);
});

test('another device ends it, and the first one says so', async () => {
  const scene = await openScene();
  await comeBack(scene, 'Ben.phone2', false);
  await scene.visit('Ben.phone2', (visit) => visit.ask('endPasskey', {}));
  expect(await opens(scene)).toBe(ENDED);
  expect((await viewOn(scene, 'Ben')).recovery.passkey.state).toBe('off');
});

test('a second passkey leaves the first valid, and is not “on” if it stays on its device', async () => {
  const scene = await openScene();
  const bound = { output: new Uint8Array(32).fill(8), isBackupEligible: false };
  expect(await opens(scene, bound, true)).toBe(t.recovery.passkey.problems.missingByCode);
  await scene.visit('Ben.phone2', async (visit) => {
    const { text, words } = await on(scene, 'Ben', (ben) => ben.ask('makeRecoveryFile', {}));
    const file = new TextEncoder().encode(text);
    await visit.ask('restoreFromFile', { file, words: words.join(' '), retiresOthers: false });
  });
  await scene.visit('Ben.phone2', (visit) => visit.ask('setUpPasskey', bound));
  expect([await opens(scene), await opens(scene, bound)]).toEqual([['Club'], ['Club']]);
  await scene.visit('Ben.phone3', (visit) =>
    visit.ask('restoreFromPasskey', { ...bound, retiresOthers: false }),
  );
  const states = [];
  for (const name of ['Ben', 'Ben.phone2', 'Ben.phone3'])
    states.push((await viewOn(scene, name)).recovery.passkey.state);
  expect(states).toEqual(['on', 'bound', 'bound']);
});

test('a passkey is not “on” until the keychain has backed it up', async () => {
  const scene = await openScene();
  const fresh = { output: new Uint8Array(32).fill(8), isBackupEligible: true, isBackedUp: false };
  const state = async () => (await viewOn(scene, 'Ben')).recovery.passkey.state;
  await scene.visit('Ben', (visit) => visit.ask('setUpPasskey', fresh));
  expect(await state()).toBe('unsynced');
  await scene.visit('Ben', (visit) => visit.ask('checkPasskey', { ...fresh, isBackedUp: true }));
  expect(await state()).toBe('on');
});

test('a passkey is not “on” until the server has its file', async () => {
  const scene = await openScene();
  const fresh = { output: new Uint8Array(32).fill(8), isBackupEligible: true, isBackedUp: true };
  await scene.club.server.stop();
  await scene.visit('Ben', (visit) => visit.ask('setUpPasskey', fresh));
  expect((await viewOn(scene, 'Ben')).recovery.passkey.state).toBe('saving');
});

/** The names of the groups that the window selects, while `tap` and what follows it run. */
function shownAfter(scene: Scene, name: string, tap: (visit: Visit) => Promise<unknown>) {
  return on(scene, name, async (visit) => {
    const shown = new Set<string>();
    visit.app.onEvent = ({ kind, payload }) => {
      const card =
        kind === 'app-changed' && payload.groups.find(({ ref }) => ref === payload.selected);
      if (card) shown.add(card.name);
    };
    await tap(visit);
    await visit.look();
    return [...shown];
  });
}

test('coming back shows the club, and not a chat that waits for its partner', async () => {
  let made!: NewRecoveryFile;
  // Both files have the order of the list, where the chat is first.
  const scene = await openScene(async (before) => {
    await chat(before, 'Ben', 'Cleo');
    await before.settle();
    await before.visit('Ben', async (visit) =>
      visit.ask('pinGroup', { group: await visit.group('Cleo'), isOn: true, tap: 'pin' }),
    );
    made = await on(before, 'Ben', (visit) => visit.ask('makeRecoveryFile', {}));
    expect(made.opens).toEqual(['Cleo', 'Club']);
  });
  const form = { ...PASSKEY, retiresOthers: false };
  expect(
    await shownAfter(scene, 'Ben.phone2', (visit) => visit.ask('restoreFromPasskey', form)),
  ).toEqual(['Club']);

  // An app knows no club as its own, so it shows the first join until a group is ready.
  const { text, words } = made;
  const file = {
    file: new TextEncoder().encode(text),
    words: words.join(' '),
    retiresOthers: false,
  };
  expect(
    await shownAfter(scene, 'Ben.laptop', (visit) => visit.ask('restoreFromFile', file)),
  ).toEqual(['Cleo', 'Club']);
});
