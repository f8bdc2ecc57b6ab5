/** A write fails: it is shown and retried until it succeeds, and never reaches a folder that is gone. */
import { files } from '#platform/files';
import { rows } from '#platform/rows';
import { cpSync, existsSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { t } from '../../shared/i18n/texts.ts';
import { err } from '../../shared/util/result.ts';
import { CLOSED_BEFORE_STORED } from '../../main/peer/command-errors.ts';
import { storedSettings } from '../../main/groups/settings/testing/stored.ts';
import { World } from '../../main/peer/mailbox/scenarios/testing/world.ts';
import { LogDatabase } from '../../main/peer/storage/database.ts';
import {
  NO_INVITES,
  SILENT,
  temporaryFolder,
  until,
  valueOf,
} from '../../main/peer/testing/peers.ts';
import { MailServerProvider } from '../../main/groups/mailbox/mail-server-provider.ts';
import { linkedApp, TestApp } from '../../main/user/devices/testing/apps.ts';
import { meet, peerIn } from '../../main/user/direct/testing/chats.ts';
import {
  addable,
  open,
  peopleViewOf,
  placeOf,
  requestsOf,
} from '../../main/user/people/testing/people.ts';
import { sleep } from '../../main/util/clock.ts';
import { wrapMethod } from '../year/cuts/effects.ts';
import { HeadlessGroup } from './headless-group.ts';
import { refuseCommits } from '../../main/groups/settings/testing/full-disk.ts';

const LONGER_THAN_ANY_PAUSE_MS = 60_000;
const REFUSAL = { error: { message: `${t.unsaved.refused} ${t.unsaved.remedies.full}` } };

/** Makes the writes of these files below `folder` fail. The returned function ends that. */
function refuse(folder: string, names: RegExp, code = 'ENOSPC'): () => void {
  let isRefusing = true;
  const write = (call: () => unknown, path: string): unknown => {
    if (isRefusing && path.startsWith(folder) && names.test(basename(path)))
      throw Object.assign(new Error(code), { code });
    return call();
  };
  onTestFinished(wrapMethod(files.documents, 'write', write));
  onTestFinished(wrapMethod(files, 'writeAtomically', async (call, path) => write(call, path)));
  return () => void (isRefusing = false);
}

const shown = (app: TestApp) => app.session.view().unsaved;
const untilShown = (app: TestApp, cause?: string) =>
  until(() => expect(shown(app)).toBe(cause), LONGER_THAN_ANY_PAUSE_MS);

/** The app that starts on what a kill at this moment would leave. */
async function afterKill(app: TestApp, heal: () => void): Promise<TestApp> {
  const left = temporaryFolder();
  cpSync(app.root, left, { recursive: true });
  await app.kill();
  heal();
  return TestApp.open(app.name, {}, left);
}

test('a new group that the settings refuse is shown as unsaved, until a retry has stored it', async () => {
  const ada = await TestApp.open('Ada');
  const heal = refuseCommits(ada.root, /./, 'EBUSY');
  await ada.startGroup('Choir');
  await sleep(LONGER_THAN_ANY_PAUSE_MS);
  expect(shown(ada)).toBe('held');
  heal();
  await untilShown(ada, undefined);
  expect(storedSettings(ada.root).groups).toMatchObject([{ title: 'Choir' }]);
  expect(readFileSync(join(ada.root, 'lockstep.copy.json'), 'utf8')).toContain(
    ada.group('Choir').ref,
  );
});

test('such a group comes back after a kill, unless the user has left it', async () => {
  const ada = await TestApp.open('Ada');
  await ada.startGroup('Club');
  let heal = refuseCommits(ada.root, /./);
  await ada.startGroup('Left');
  heal();
  await ada.user.leaveGroup({ group: ada.group('Left').ref });
  heal = refuseCommits(ada.root, /./);
  for (const name of ['Choir', 'Leaving']) await ada.startGroup(name);
  await ada.say('Choir', 'Rehearsal on Monday');
  // The kill must bring back exactly the groups that the list still shows.
  expect(await ada.user.leaveGroup({ group: ada.group('Leaving').ref })).toMatchObject(REFUSAL);
  expect(ada.groupNames).toEqual(['Choir', 'Club', 'Leaving']);
  // As a restore leaves a folder that it has replaced.
  const choir = ada.store.folderOf(ada.group('Choir').ref);
  cpSync(choir, `${choir}.replaced-1`, { recursive: true });
  const again = await afterKill(ada, heal);
  await until(() => expect(again.groupNames).toEqual(['Choir', 'Club', 'Leaving']));
  await until(() => expect(again.texts('Choir')).toEqual(['Rehearsal on Monday']));
  await until(() => expect(storedSettings(again.root).groups).toHaveLength(3));
});

test('a tap whose intent can’t be stored is refused, and does not happen later', async () => {
  const [ada, ben] = await open('Ada', 'Ben');
  await meet('Club', ada, ben);
  await ada.startGroup('Choir');
  const adding = { group: ada.group('Choir').ref, people: await addable(ada, ['Ben'], 'Choir') };
  let heal = refuseCommits(ada.root, /people|profile/);
  expect(await requestsOf(ada).addPeople(adding)).toMatchObject(REFUSAL);
  expect(await requestsOf(ada).setProfileName({ name: 'Adele' })).toMatchObject(REFUSAL);
  heal();
  await sleep(LONGER_THAN_ANY_PAUSE_MS);
  expect([shown(ada), peopleViewOf(ada).sent, peopleViewOf(ben).invitations]).toEqual([
    undefined,
    [],
    [],
  ]);
  expect([ada.people('Club'), await ada.user.profileName()]).toEqual([['Ada', 'Ben'], 'Ada']);

  valueOf(await requestsOf(ada).addPeople(adding));
  await until(() => expect(peopleViewOf(ben).invitations).toHaveLength(1));
  heal = refuseCommits(ada.root, /people/);
  const [{ id }] = peopleViewOf(ada).sent;
  expect(await requestsOf(ada).withdrawInvitation({ id })).toMatchObject(REFUSAL);
  heal();
  await sleep(LONGER_THAN_ANY_PAUSE_MS);
  expect([peopleViewOf(ada).sent, peopleViewOf(ben).invitations]).toMatchObject([[{ id }], [{}]]);
});

test('a lock-out that can’t be stored is refused, and does not happen later', async () => {
  const [ada, ben] = await open('Ada', 'Ben');
  await meet('Club', ada, ben);
  const heal = refuseCommits(ada.root, /jobs/);
  const lockOut = { people: [placeOf(ben, 'Club', ada)], heir: null, passesRights: false };
  expect(await requestsOf(ada).lockOut(lockOut)).toMatchObject(REFUSAL);
  heal();
  await sleep(LONGER_THAN_ANY_PAUSE_MS);
  await ada.quit();
  await ada.start();
  await sleep(LONGER_THAN_ANY_PAUSE_MS);
  const retired = peerIn(ada, 'Club')
    .status()
    .members.filter(({ excluded }) => excluded);
  expect([shown(ada), retired]).toEqual([undefined, []]);
});

test.each(['people', 'jobs'])(
  'a founding invites once, although writing %s fails until a kill',
  async (name) => {
    const [ada, ben] = await open('Ada', 'Ben');
    await meet('Club', ada, ben);
    const people = await addable(ada, ['Ben']);
    await ben.quit();
    let heal = (): void => undefined;
    const addAndOpen = ada.manager.addAndOpen.bind(ada.manager);
    vi.spyOn(ada.manager, 'addAndOpen').mockImplementationOnce((...args) => {
      heal = refuseCommits(ada.root, new RegExp(name), 'EBUSY');
      return addAndOpen(...args);
    });
    valueOf(await requestsOf(ada).startGroupWith({ groupName: 'New', people }));
    const again = await afterKill(ada, heal);
    await sleep(LONGER_THAN_ANY_PAUSE_MS);
    expect([again.groupNames, peopleViewOf(again).sent.length]).toEqual([['Club', 'New'], 1]);
  },
);

test('a removal that waits for its group says so, and happens', async () => {
  const [ada, ben] = await open('Ada', 'Ben');
  await meet('Club', ada, ben);
  const { membership } = peerIn(ada, 'Club');
  vi.spyOn(membership, 'removeMember').mockResolvedValueOnce(err(CLOSED_BEFORE_STORED));
  expect(await requestsOf(ada).removePeople({ people: [placeOf(ben, 'Club', ada)] })).toMatchObject(
    {
      error: { message: t.errors.doneLater },
    },
  );
  await until(() => expect(ada.people('Club')).toEqual(['Ada']));
});

test('a leave that can’t be stored is refused, tells nobody, and works once there is room', async () => {
  const [ada, ben] = await open('Ada', 'Ben');
  await meet('Club', ada, ben);
  const { ref } = ben.group('Club');
  const heal = refuseCommits(ben.root, /jobs/);
  expect(await ben.user.leaveGroup({ group: ref })).toMatchObject(REFUSAL);
  heal();
  await sleep(LONGER_THAN_ANY_PAUSE_MS);
  expect([ben.groupNames, ada.people('Club')]).toEqual([['Club'], ['Ada', 'Ben']]);
  valueOf(await ben.user.leaveGroup({ group: ref }));
  await until(() => expect(existsSync(ben.store.folderOf(ref))).toBe(false));
  expect([ben.groupNames, ada.people('Club')]).toEqual([[], ['Ada']]);
});

test('an offered group is joined only once the join is stored', async () => {
  const laptop = await TestApp.open('Ada');
  await laptop.startGroup('Club');
  const desktop = await linkedApp('Desktop', laptop);
  const heal = refuseCommits(desktop.root, /joins/);
  await laptop.startGroup('Choir');
  await sleep(LONGER_THAN_ANY_PAUSE_MS);
  expect([desktop.groupNames, laptop.status('Choir').members.length]).toEqual([['Club'], 1]);
  heal();
  await until(() => expect(desktop.groupNames).toEqual(['Choir', 'Club']));
});

test('a further device’s join that a full disk has ended goes on once there is room', async () => {
  const laptop = await TestApp.open('Ada');
  await laptop.startGroup('Club');
  const desktop = await linkedApp('Desktop', laptop);
  let failures = 2;
  const open = (call, path) =>
    path.startsWith(desktop.root) && failures-- > 0
      ? err({ code: 'DISK', message: 'full', fatal: true })
      : call();
  onTestFinished(wrapMethod(LogDatabase, 'open', open));
  await laptop.startGroup('Choir');
  await until(
    () => expect(desktop.groupNames).toEqual(['Choir', 'Club']),
    LONGER_THAN_ANY_PAUSE_MS,
  );
  await until(() => expect(laptop.status('Choir').members).toHaveLength(2));
  expect(failures).toBeLessThan(0);
});

test('taps about devices that can’t be stored are refused, and do not happen later', async () => {
  const laptop = await TestApp.open('Ada');
  await laptop.startGroup('Club');
  const desktop = await linkedApp('Desktop', laptop);
  await sleep(LONGER_THAN_ANY_PAUSE_MS);
  const { requests } = laptop.devices;
  const ids = laptop.devices.view().list.flatMap(({ id, isSelf }) => (isSelf ? [] : id));
  const heal = refuseCommits(laptop.root, /devices/);
  expect(await requests.retireDevices({ ids })).toMatchObject(REFUSAL);
  expect(await requests.retireSelf({ isOn: true })).toMatchObject(REFUSAL);
  heal();
  await sleep(LONGER_THAN_ANY_PAUSE_MS);
  expect([laptop.groupNames, desktop.group('Club').hasMembershipEnded]).toEqual([['Club'], false]);
});

test('a block is one commit', async () => {
  const [ada, ben] = await open('Ada', 'Ben');
  await meet('Club', ada, ben);
  await sleep(LONGER_THAN_ANY_PAUSE_MS);
  const commit = vi.spyOn(rows, 'commit');
  onTestFinished(() => commit.mockRestore());
  valueOf(await ada.user.direct.block(placeOf(ben, 'Club', ada)));
  const [, changes] = commit.mock.calls.find(([root]) => root === ada.root);
  expect(changes.map(([table]) => table)).toEqual(
    expect.arrayContaining(['direct', 'preferences', 'synced']),
  );
});

test('a peer’s unsaved file shows only in its own app, and no retry follows the group’s deletion', async () => {
  const world = await World.create();
  const relays = world.relays.map(({ url }) => url);
  const mailbox = new MailServerProvider({ allowed: relays, candidates: [], logger: SILENT });
  const [ada, ben] = [await TestApp.open('Ada', { mailbox }), await TestApp.open('Ben')];
  const heal = refuse(ada.root, /^mailbox\.json/, 'EACCES');
  await ada.startGroup('Club');
  valueOf(await peerIn(ada, 'Club').mailbox.servers.chooseRelays({ relays }));
  await untilShown(ada, 'forbidden');
  expect(shown(ben)).toBeUndefined();
  const { ref } = ada.group('Club');
  await ada.user.leaveGroup({ group: ref });
  await until(() => expect(ada.store.groups()).toEqual([]), LONGER_THAN_ANY_PAUSE_MS);
  heal();
  await sleep(LONGER_THAN_ANY_PAUSE_MS);
  expect([shown(ada), existsSync(ada.store.folderOf(ref))]).toEqual([undefined, false]);
});

test('the local invite is retried without a banner', async () => {
  let tries = 0;
  const put = async () => (++tries < 3 ? { ok: false, error: 'read-only' } : { ok: true });
  const ada = await TestApp.open('Ada', { inviteStore: { ...NO_INVITES, put } });
  await ada.startGroup('Club');
  expect(shown(ada)).toBeUndefined();
  await sleep(LONGER_THAN_ANY_PAUSE_MS);
  expect(tries).toBe(3);
});

test('a headless peer reports unsaved files once, and then that they are saved', async () => {
  const world = await World.create();
  const group = new HeadlessGroup(...world.relays.flatMap(({ url }) => ['--mailbox', url]));
  const heal = refuse(group.dataOf(1), /^mailbox\.json/);
  const run = await group.start(1);
  await sleep(LONGER_THAN_ANY_PAUSE_MS);
  expect([run.all('error'), run.all('saved')]).toMatchObject([[{ code: 'UNSAVED' }], []]);
  heal();
  await run.event('saved');
  expect(existsSync(join(group.dataOf(1), 'mailbox.json'))).toBe(true);
});

test('a group that a full disk has ended stays so, and opens by itself once there is room', async () => {
  const ada = await TestApp.open('Ada');
  await ada.startGroup('Club');
  const club = ada.group('Club');
  const phases: string[] = [];
  ada.manager.subscribe({
    onGroupEvent: (_ref, { kind, payload }) =>
      kind === 'phase-changed' && phases.push(payload.kind),
  });
  const full = { code: 'DISK', message: 'full', fatal: true };
  const undo = [
    wrapMethod(LogDatabase.prototype, 'transaction', () => full),
    wrapMethod(files, 'freeBytes', async () => 0),
  ];
  const heal = (): void => undo.splice(0).forEach((step) => step());
  onTestFinished(heal);
  await expect(ada.say('Club', 'refused')).rejects.toThrow(/./);
  await sleep(LONGER_THAN_ANY_PAUSE_MS);
  expect(club.phase).toEqual({ kind: 'ended', error: full });
  heal();
  await until(() => expect(phases).toEqual(['ended', 'open']), LONGER_THAN_ANY_PAUSE_MS);
  await ada.say('Club', 'afterwards');
});
