/** The group manager and window controller together, on fake peers that the test scripts. */
import { answerRequest } from '../user/window/request-router.ts';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import type { GroupRef, PeerProfile, RendererEvent } from '../../shared/ipc/contract.ts';
import type { JoinFailureCause } from '../../shared/model.ts';
import { keyOf } from '../../shared/protocol/testing/entries.ts';
import type { Entry } from '../../shared/protocol/types.ts';
import type { Text } from '../../shared/record/contents.ts';
import { TOPIC_ASSIGNMENT, GROUP_NAME } from '../../shared/record/record-types.ts';
import { unsigned, unsignedText, unsignedWith } from '../../shared/record/testing/unsigned.ts';
import { err, ok } from '../../shared/util/result.ts';
import { markFolderForDeletion } from '../groups/group-folders.ts';
import type { GroupManager } from '../groups/group-manager.ts';
import type { Arrival } from '../groups/notifier.ts';
import type { NotifiableMessage } from '../../shared/notifications.ts';
import type { GroupSettings } from '../groups/settings/settings-schema.ts';
import { openSettingsStore, type SettingsStore } from '../groups/settings/settings-store.ts';
import { entryAt, FakePeer, ready, statusAt } from '../groups/testing/fake-peer.ts';
import { createGroupFixture, openSession } from '../groups/testing/group-fixture.ts';
import type { WindowController } from '../user/window/window-controller.ts';
import { formatInvite } from '../peer/keys/invite.ts';
import { founder, ticketBy } from '../peer/keys/testing/groups.ts';
import { createLogger } from '../platform/logger.ts';
import { readCommandLine } from './command-line.ts';
import { runStartupAction } from './startup-action.ts';
import { network } from '../platform/network.ts';

const logger = createLogger({ level: 'silent' });
const ada: PeerProfile = { id: 7, name: 'Ada', host: '127.0.0.1', port: 6001 };
const beginning = { ...ada, groupName: 'Lab' };
const form = { ...ada, seed: '127.0.0.1:6009', inviteLink: '', code: '' };
const withCode = { ...form, code: 'K7QF-M2XA-9RTBC' };
const record: GroupSettings = {
  ...ada,
  ref: 'known',
  origin: 'aa',
  title: '',
  openedAt: 1,
  activeAt: 1,
  readTo: null,
  notificationLevel: null,
  joinedAt: 1,
  people: {},
  verifiedKeys: [],
  diverged: false,
};

let root: string;
let settingsStore: SettingsStore;
let sent: RendererEvent[];
/** Groups whose keys were removed. */
let forgotten: string[];
let fakePeer: FakePeer;
/** New messages passed to the notifier. */
let news: (Arrival & NotifiableMessage)[];
/** Titles of the groups that have admitted the user. */
let entered: string[];
let manager: GroupManager;
let user;
let controller: WindowController;

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'lockstep-home-'));
  settingsStore = openSettingsStore(root, logger);
  sent = [];
  forgotten = [];
  news = [];
  entered = [];
  fakePeer = new FakePeer();
  begin();
});

afterEach(async () => {
  vi.useRealTimers();
  await manager.shutDown();
  settingsStore.flush();
  rmSync(root, { recursive: true });
});

/** Starts an app on the stored settings. */
function begin(): void {
  ({ manager, user, controller } = createGroupFixture(fakePeer.open, settingsStore, {
    forgetInvite: (group) => Promise.resolve(void forgotten.push(group)),
    send: (event) => void sent.push(event),
    notifier: {
      close: () => {},
      forget: () => undefined,
      onMessageRemoved: () => undefined,
      update: ({ arrivals, messages }) => {
        for (const arrival of arrivals)
          news.push({ ...messages.find(({ id }) => id === arrival.id), ...arrival });
      },
      onAppointed: () => undefined,
      onAdmitted: (_, title) => void entered.push(title),
      onRead: () => undefined,
      onListNotice: () => undefined,
    },
  }));
}

/** Runs the startup action with these arguments. */
function showFirst(...words: readonly string[]): Promise<void> {
  const readClipboard = (): Promise<string> => Promise.resolve('');
  return runStartupAction(
    { manager, controller, settingsStore, readClipboard },
    readCommandLine(words),
  );
}

/** Starts an app with these stored groups. */
function know(...records: readonly Partial<GroupSettings>[]): void {
  for (const one of records) settingsStore.saveGroup({ ...record, ...one });
  begin();
}

/** A promise with its resolver. */
function gate(): { readonly open: () => void; readonly passed: Promise<void> } {
  let open: () => void = () => undefined;
  const passed = new Promise<void>((resolve) => {
    open = resolve;
  });
  return { open, passed };
}

/** The selected group's phase, or the start screen. */
function shown(): object {
  const { selected, start } = controller.view();
  return selected === null ? { kind: 'start', ...start } : (manager.get(selected)?.phase ?? {});
}

function selected(): GroupRef {
  return controller.view().selected ?? 'none';
}

function phases(): string[] {
  return sent.flatMap((event) => (event.kind === 'phase-changed' ? [event.payload.kind] : []));
}

async function showWhenAvailable(part: object): Promise<void> {
  await vi.waitFor(() => expect(shown()).toMatchObject(part));
}

async function openGroup(): Promise<GroupRef> {
  const before = fakePeer.opened.length;
  const started = controller.startScreen.startGroup(beginning);
  await vi.waitFor(() => expect(fakePeer.opened).toHaveLength(before + 1));
  fakePeer.emit(ready);
  expect(await started).toEqual(ok(null));
  await showWhenAvailable({ kind: 'open' });
  return selected();
}

describe('starting', () => {
  test('a new group opens in a folder of its own and is remembered', async () => {
    const ref = await openGroup();
    const { origin, key } = ready;
    expect(shown()).toEqual({ kind: 'open', self: ada, key, origin });
    expect(settingsStore.groups()).toMatchObject([{ ...ada, origin, ref }]);
    expect(fakePeer.options).toMatchObject({ data: settingsStore.folderOf(ref), groupName: 'Lab' });
    fakePeer.emit({ kind: 'status', status: { ...statusAt(1), groupName: 'Lake weekend' } });
    expect(controller.view().groups).toMatchObject([{ name: 'Lake weekend' }]);
  });

  test('a group that fails to start leaves no folder, and the error names the field', async () => {
    fakePeer.refusal = 'PORT_IN_USE';
    const refused = await controller.startScreen.startGroup(beginning);
    expect(refused).toMatchObject({ error: { field: 'port' } });
    expect(existsSync(fakePeer.options?.data ?? '')).toBe(false);
    expect(controller.view().groups).toEqual([]);
    fakePeer.refusal = null;
    await openGroup();
  });

  test('a proposed port that is in use is replaced silently', async () => {
    const { port } = controller.view().start.proposed;
    fakePeer.startupEvents = [ready];
    fakePeer.portInUse = port;
    expect(await controller.startScreen.startGroup({ ...beginning, port })).toEqual(ok(null));
    expect(fakePeer.opened.map((options) => options.port)).toEqual([port, 0]);
    expect(shown()).toMatchObject({ kind: 'open' });
  });

  test.each([null, 'DISK'] as const)(
    'a group that is left while its peer starts leaves nothing behind, whatever the outcome: %s',
    async (refusal) => {
      const starting = gate();
      fakePeer.started = starting.passed;
      fakePeer.refusal = refusal;
      const joining = controller.startScreen.joinGroup(form);
      await vi.waitFor(() => expect(fakePeer.opened).toHaveLength(1));
      const leaving = manager.shutDown();
      starting.open();
      await Promise.all([joining, leaving]);
      expect(phases()).toEqual([]);
      expect(fakePeer.closed).toBe(refusal === null ? 1 : 0);
      expect(existsSync(fakePeer.options?.data ?? '')).toBe(false);
      expect(await controller.startScreen.startGroup(beginning)).toMatchObject({
        error: { code: 'NOT_READY' },
      });
      expect(fakePeer.opened).toHaveLength(1);
    },
  );
});

describe('stored groups', () => {
  test('reopen with their stored values, and the command line overrides those of the first', async () => {
    know({ openedAt: 2 }, { ref: 'other', id: 9, name: 'A.' });
    fakePeer.status = (commit) => statusAt(commit, 'Ada L.');
    fakePeer.startupEvents = [{ ...ready, port: 6011 }];
    await showFirst('--name', 'Ada L.', '--port', '6011');
    expect(shown()).toMatchObject({ kind: 'open', self: { name: 'Ada L.', port: 6011 } });
    await vi.waitFor(() => expect(manager.get('other')?.phase.kind).toBe('open'));
    const { host } = ada;
    expect(fakePeer.opened).toMatchObject([
      { data: settingsStore.folderOf('known'), id: 7, name: 'Ada L.', host, port: 6011 },
      // The stored name and port, or a free port.
      { data: settingsStore.folderOf('other'), id: 9, name: null, host, port: 0 },
    ]);
    expect(settingsStore.group('known')).toMatchObject({ name: 'Ada L.', port: 6011 });
  });

  test('open concurrently', async () => {
    know({}, { ref: 'second' }, { ref: 'third' });
    const starting = gate();
    fakePeer.started = starting.passed;
    fakePeer.startupEvents = [ready];
    const opening = manager.openAll();
    expect(manager.list().map(({ phase }) => phase.kind)).toEqual([
      'opening',
      'opening',
      'opening',
    ]);
    expect(fakePeer.opened).toHaveLength(3);
    starting.open();
    await opening;
  });

  test('are unaffected by a corrupt one, which shows its error and can be retried or left', async () => {
    know({ openedAt: 2 }, { ref: 'damaged', origin: 'bb' });
    fakePeer.refusals.set('damaged', 'CORRUPT');
    fakePeer.startupEvents = [ready];
    await showFirst();
    await vi.waitFor(() => expect(manager.get('damaged')?.phase.kind).toBe('ended'));
    expect(controller.view()).toMatchObject({
      selected: 'known',
      groups: [
        { ref: 'known', phase: 'open', problem: null },
        { ref: 'damaged', phase: 'ended', problem: 'Its data is damaged' },
      ],
    });
    controller.select('damaged');
    expect(shown()).toMatchObject({ kind: 'ended', error: { code: 'CORRUPT' } });
    fakePeer.refusals.clear();
    fakePeer.startupEvents = [{ ...ready, origin: 'bb' }];
    await manager.get('damaged')?.opener.reopenGroup();
    expect(shown()).toMatchObject({ kind: 'open' });
    await user.leaveGroup({ group: 'damaged' });
    expect(controller.view()).toMatchObject({ selected: 'known', groups: [{ ref: 'known' }] });
    expect(existsSync(settingsStore.folderOf('damaged'))).toBe(false);
    expect(settingsStore.group('damaged')).toBeNull();
    expect(forgotten).toEqual(['bb']);
  });

  test('the data of a permanently left group is gone after the next start, even after an interruption', async () => {
    know({});
    mkdirSync(settingsStore.folderOf('left'), { recursive: true });
    await markFolderForDeletion(settingsStore.folderOf('left'));
    fakePeer.startupEvents = [ready];
    await manager.openAll();
    expect(readdirSync(settingsStore.folder)).toEqual(['known']);
  });

  test('a group whose folder was emptied is not confused with the new group that a peer founds there', async () => {
    know({});
    fakePeer.startupEvents = [{ ...ready, origin: 'bb' }];
    await showFirst();
    expect(shown()).toMatchObject({ kind: 'ended', error: { code: 'CORRUPT' } });
    expect(settingsStore.group('known')).toMatchObject({ origin: 'aa' });
    expect(fakePeer.closed).toBe(1);
  });

  test('all stay open while another is selected, and only that one sends all its events', async () => {
    know({ openedAt: 2 }, { ref: 'other' });
    fakePeer.startupEvents = [ready];
    await showFirst();
    await vi.waitFor(() => expect(manager.get('other')?.phase.kind).toBe('open'));
    await controller.getSnapshot({ group: 'known' });
    sent.length = 0;
    fakePeer.finalise([entryAt(1, { author: keyOf(2), sentAt: Date.now() + 1 })], 'other');
    await vi.waitFor(() => expect(controller.view().groups[0]).toMatchObject({ unread: 1 }));
    await vi.waitFor(() =>
      expect(sent.at(-1)).toMatchObject({
        payload: {
          groups: [{ ref: 'other', unread: 1, newest: { text: 'text 1' } }, { unread: 0 }],
        },
      }),
    );
    expect(new Set(sent.map(({ kind }) => kind))).toEqual(new Set(['app-changed']));
    controller.select('other');
    expect(await controller.getSnapshot({ group: 'other' })).toMatchObject({
      conversation: { rows: [{ text: 'text 1' }] },
      unread: { count: 1, first: 1, isFirstVisit: true },
    });
    expect(fakePeer.closed).toBe(0);
    manager.get('other')?.readTracker.state.markRead({ seq: 1 });
    expect(await controller.getSnapshot({ group: 'other' })).toMatchObject({
      unread: { count: 0, first: null },
    });
    expect(controller.view().groups[0]).toMatchObject({ unread: 0 });
  });
});

test('two windows can select different groups', async () => {
  know({ openedAt: 2 }, { ref: 'other' });
  fakePeer.startupEvents = [ready];
  await showFirst();
  await vi.waitFor(() => expect(manager.get('other')?.phase.kind).toBe('open'));
  const heard: RendererEvent[] = [];
  const second = openSession(manager, settingsStore, {
    drafts: controller.drafts,
    user,
    send: (event) => void heard.push(event),
  });
  second.select('other');
  expect([controller.selected, second.selected]).toEqual(['known', 'other']);
  fakePeer.finalise([entryAt(1)], 'other');
  const isAboutRows = ({ kind }: RendererEvent): boolean => kind === 'rows-changed';
  await vi.waitFor(() => expect(heard.filter(isAboutRows)).toMatchObject([{ group: 'other' }]));
  expect(sent.filter(isAboutRows)).toEqual([]);
});

test('each message of another member since the user joined notifies once', async () => {
  const members = [{ id: 7, key: keyOf(7), name: 'Ada', address: '', voter: true, joinSeq: 1 }];
  fakePeer.status = (commit) => ({ ...statusAt(commit), members });
  await openGroup();
  const say = (seq: number, text: string, part: Partial<Entry> = {}): void => {
    const body = unsignedText(Buffer.from(text));
    fakePeer.finalise([entryAt(seq, { author: keyOf(2), sentAt: Date.now() + 1, body, ...part })]);
  };
  say(1, 'before');
  say(2, 'hi');
  say(3, 'mine', { author: keyOf(7) });
  say(4, '', { body: unsigned(GROUP_NAME, Buffer.from('Lab')) });
  const payload = { kind: 'text', text: 'waits' } as const;
  const waiting = {
    id: entryAt(5).id,
    author: keyOf(2),
    payload,
    sentAt: Date.now() + 1,
    provisionalSeq: 1,
  };
  fakePeer.emit({ kind: 'pending', message: waiting });
  say(5, 'waits');
  await vi.waitFor(() => expect(news.at(-1)?.text).toBe('waits'));
  const told = news.map(({ wasSentWhileOffline, text }) => [text, wasSentWhileOffline]);
  expect(told).toEqual([
    ['hi', false],
    ['waits', false],
  ]);
});

test('a message with an old timestamp counts as missed only during a catch-up, since clocks may be slow', async () => {
  const ben = { id: 2, key: keyOf(2), connected: true, suspected: false, phi: 0, rttMs: 1 };
  fakePeer.status = (commit) => ({ ...statusAt(commit), peers: [{ ...ben, commit: 2 }] });
  await openGroup();
  for (const seq of [1, 2, 3]) {
    fakePeer.finalise([entryAt(seq, { author: ben.key, sentAt: Date.now() - 90_000 + seq })]);
  }
  await vi.waitFor(() => expect(news).toHaveLength(3));
  expect(news.map(({ wasSentWhileOffline }) => wasSentWhileOffline)).toEqual([true, true, false]);
  await vi.waitFor(() => {
    const told = sent.flatMap(({ kind, payload }) =>
      kind === 'rows-changed' ? [[payload.seq, payload.caughtUpAt]] : [],
    );
    expect(told).toContainEqual([3, 2]);
  });
});

describe('a clock skew warning', () => {
  const error = { code: 'CLOCK', message: 'for the log', fatal: false } as const;
  const words = { code: 'CLOCK', message: expect.stringMatching(/^The clock of this computer/) };

  test('is shown in whichever group is selected', async () => {
    know({ openedAt: 2 }, { ref: 'other' });
    fakePeer.startupEvents = [ready];
    await showFirst();
    await vi.waitFor(() => expect(manager.get('other')?.phase.kind).toBe('open'));
    fakePeer.emit({ kind: 'error', error }, 'other');
    const told = () => sent.filter(({ kind }) => kind === 'error-reported');
    await vi.waitFor(() => expect(told()).toMatchObject([{ group: 'known' }]));
    expect(told()).toMatchObject([{ payload: words }]);
  });

  test('is shown after admission even if it was raised while joining', async () => {
    await controller.startScreen.joinGroup(form);
    fakePeer.emit({ kind: 'error', error });
    fakePeer.emit(ready);
    await showWhenAvailable({ kind: 'open' });
    expect(await controller.getSnapshot({ group: selected() })).toMatchObject({ warning: words });
  });
});

describe('joining', () => {
  const noAnswer = { code: 'UNREACHABLE', message: 'for the log', fatal: false } as const;

  test('reports an unreachable address, keeps retrying, and opens when it answers', async () => {
    expect(await controller.startScreen.joinGroup(form)).toEqual(ok(null));
    expect(shown()).toEqual({ kind: 'joining', joinLabel: form.seed, hint: null });
    const error = { ...noAnswer, about: 'home:6001' };
    fakePeer.emit({ kind: 'error', error });
    expect(shown()).toMatchObject({
      kind: 'joining',
      hint: 'home:6001 does not answer; still trying.',
    });
    fakePeer.emit(ready);
    await showWhenAvailable({ kind: 'open' });
    // From now on the member list shows who is offline.
    fakePeer.emit({ kind: 'error', error });
    expect(await controller.getSnapshot({ group: selected() })).toMatchObject({ warning: null });
    expect(sent.filter(({ kind }) => kind === 'error-reported')).toEqual([]);
  });

  test.each([form.seed, `7:${'a'.repeat(64)}.dht.alt:1`])(
    'needs no further click after a nearby member accepts the join request: %s',
    async (seed) => {
      const to = {
        groupId: new Uint8Array(16).fill(1),
        groupName: 'Lake',
        bearerInvite: ticketBy(founder),
      };
      await controller.startScreen.joinWithRequestedInvite(
        formatInvite({ ...to, seeds: [seed] }),
        'Cleo',
      );
      expect(fakePeer.options).toMatchObject({ isInviteRequested: true, name: 'Cleo' });
      expect(shown()).toMatchObject({ kind: 'joining' });
    },
  );

  test('lists the group under the name in the invite', async () => {
    const group = new Uint8Array(16).fill(1);
    const to = { groupId: group, groupName: 'Old friends', seeds: [form.seed] };
    const inviteLink = formatInvite({ ...to, bearerInvite: ticketBy(founder) });
    await controller.startScreen.joinGroup({ ...form, seed: '', inviteLink });
    const card = { name: 'Old friends', sharedId: '01'.repeat(16), problem: null };
    expect(controller.view().groups).toMatchObject([card]);
  });

  test('shows the inviter, and notifies on admission', async () => {
    const to = {
      groupId: new Uint8Array(16).fill(1),
      groupName: 'Old friends',
      inviterName: 'Ben',
    };
    const inviteLink = formatInvite({ ...to, seeds: [form.seed], bearerInvite: ticketBy(founder) });
    await controller.startScreen.joinGroup({ ...form, seed: '', inviteLink });
    const invited = { inviterName: 'Ben', groupName: 'Old friends' };
    expect(shown()).toMatchObject({ kind: 'joining', hint: null, invited });
    const blocked = { code: 'BLOCKED', message: 'words', fatal: false } as const;
    fakePeer.emit({ kind: 'error', error: blocked });
    expect(shown()).toMatchObject({
      hint: expect.stringMatching(/offline/),
      isLocalProblem: true,
    });
    fakePeer.emit({ kind: 'error', error: { ...noAnswer, about: form.seed } });
    expect(shown()).toMatchObject({ kind: 'joining', hint: expect.any(String), invited });
    expect(shown()).not.toHaveProperty('isHere');
    expect(entered).toEqual([]);
    fakePeer.emit(ready);
    await showWhenAvailable({ kind: 'open' });
    expect(entered).toEqual(['Old friends']);
    fakePeer.emit({ kind: 'closed' });
    controller.select(selected());
    await manager.get(selected())?.opener.reopenGroup();
    fakePeer.emit(ready);
    await showWhenAvailable({ kind: 'open' });
    expect(entered).toEqual(['Old friends']);
  });

  test('keeps the name in the invite while the log has members but no name yet', async () => {
    const to = {
      groupId: new Uint8Array(16).fill(1),
      groupName: 'Old friends',
      seeds: [form.seed],
    };
    const inviteLink = formatInvite({ ...to, bearerInvite: ticketBy(founder) });
    const [self] = statusAt(0).members;
    const ben = { ...self, id: 1, key: keyOf(1), name: 'Ben' };
    fakePeer.status = (commit) => ({ ...statusAt(commit), groupName: '', members: [ben, self] });
    await controller.startScreen.joinGroup({ ...form, seed: '', inviteLink });
    fakePeer.emit(ready);
    await showWhenAvailable({ kind: 'open' });
    expect(entered).toEqual(['Old friends']);
    expect(controller.view().groups).toMatchObject([{ name: 'Old friends' }]);
    fakePeer.emit({ kind: 'status', status: { ...fakePeer.status(9), groupName: 'New friends' } });
    expect(controller.view().groups).toMatchObject([{ name: 'New friends' }]);
  });

  test('also reports addresses that were unreachable while the peer was starting', async () => {
    const error = { ...noAnswer, about: 'home:6001' };
    fakePeer.startupEvents = [{ kind: 'error', error }];
    expect(await controller.startScreen.joinGroup(form)).toEqual(ok(null));
    expect(shown()).toMatchObject({
      kind: 'joining',
      hint: 'home:6001 does not answer; still trying.',
    });
  });

  test('reports the most promising of several unreachable addresses', async () => {
    const seeds = ['10.0.0.2:6001', '10.0.0.3:6001', '172.17.0.1:6001'];
    await showFirst(...seeds.flatMap((seed) => ['--seed', seed]));
    const lead = (about: string, joinFailure: JoinFailureCause): void =>
      fakePeer.emit({ kind: 'error', error: { ...noAnswer, about, joinFailure } });
    lead('10.0.0.2:6001', 'own-address');
    expect(shown()).toMatchObject({
      hint: '10.0.0.2:6001 is this computer; still trying.',
      joinFailure: 'own-address',
    });
    lead('10.0.0.3:6001', 'silent');
    lead('172.17.0.1:6001', 'other-group');
    const hint = '10.0.0.3:6001 does not answer; still trying.';
    expect(shown()).toMatchObject({ hint, joinFailure: 'silent' });
  });

  test('the joining peer’s own address leads back to the form', async () => {
    await controller.startScreen.joinGroup(form);
    expect(fakePeer.options).toMatchObject({ areSeedsTyped: true });
    fakePeer.emit({ kind: 'error', error: { ...noAnswer, joinFailure: 'own-address' } });
    const error = { field: 'seed', message: expect.stringMatching(/^That is this computer/) };
    await showWhenAvailable({ kind: 'start', error });
  });

  test('the address of one of the app’s own groups is refused, and another port is not', async () => {
    await openGroup();
    const join = (seed) => controller.startScreen.joinGroup({ ...form, port: 6002, seed });
    for (const seed of ['127.0.0.1:6001', 'LocalHost:6001'])
      expect((await join(seed)).error?.message).toMatch(/^That is this computer/);
    expect(await join('127.0.0.1:6003')).toEqual(ok(null));
  });

  test('the form’s own id and address found no group', async () => {
    const own = { ...form, id: 3, host: '0.0.0.0', port: 6001 };
    for (const seed of ['3:127.0.0.1:6001', '3:localhost:6001']) {
      const { error } = await controller.startScreen.joinGroup({ ...own, seed });
      expect(error?.message).toMatch(/^That is this computer/);
    }
    expect(fakePeer.opened).toEqual([]);
  });

  test('an unrelated local peer does not make an invite with a DHT address look hopeless', async () => {
    const seeds = ['1:10.0.0.2:6001', `1:${'a'.repeat(64)}.dht.alt:1`];
    const to = {
      groupId: new Uint8Array(16).fill(1),
      groupName: '',
      seeds,
      bearerInvite: ticketBy(founder),
    };
    await controller.startScreen.joinGroup({ ...form, seed: '', inviteLink: formatInvite(to) });
    const error = { ...noAnswer, about: '10.0.0.2:6001', joinFailure: 'own-address' } as const;
    fakePeer.emit({ kind: 'error', error });
    expect(shown()).toMatchObject({ kind: 'joining', hint: null });
  });

  test('the first error of a starting peer is shown in the form', async () => {
    fakePeer.startupEvents = (['NOT_INVITED', 'DISK', 'ID_TAKEN'] as const).map((code) => {
      return { kind: 'error', error: { code, message: 'words', fatal: true } };
    });
    expect(await controller.startScreen.joinGroup(withCode)).toMatchObject({
      error: { code: 'NOT_INVITED' },
    });
    expect(controller.view()).toMatchObject({ selected: null, groups: [] });
    expect(fakePeer.closed).toBe(1);
    expect(existsSync(fakePeer.options?.data ?? '')).toBe(false);
  });

  test.each(['declined', 'cancelled'])('a %s invite request leaves nothing behind', async (how) => {
    const answer = Promise.withResolvers();
    const request = vi
      .spyOn(network, 'requestInvite')
      .mockImplementation((_place, _name, { shown, signal }) => {
        shown('4711');
        signal.addEventListener('abort', () => answer.resolve(err('unreachable')));
        return answer.promise;
      });
    onTestFinished(() => request.mockRestore());
    await controller.startScreen.joinGroup(form);
    fakePeer.fail('NOT_INVITED');
    await showWhenAvailable({ kind: 'joining', requestNumber: '4711' });
    if (how === 'declined') answer.resolve(err('declined'));
    else await controller.startScreen.cancelJoin({ group: selected() });
    await answer.promise;
    await showWhenAvailable({
      kind: 'start',
      error: how === 'declined' ? { field: 'seed' } : null,
    });
    expect([
      existsSync(fakePeer.options?.data ?? ''),
      settingsStore.joins(),
      controller.view().groups,
    ]).toEqual([false, [], []]);
  });

  test('a cancelled join leaves nothing behind and its later events are ignored', async () => {
    await controller.startScreen.joinGroup(form);
    await controller.startScreen.cancelJoin({ group: selected() });
    await showWhenAvailable({ kind: 'start', error: null, proposed: ada });
    expect(fakePeer.closed).toBe(1);
    expect(existsSync(fakePeer.options?.data ?? '')).toBe(false);
    fakePeer.emit(ready);
    fakePeer.fail('NOT_INVITED');
    expect(controller.view()).toMatchObject({
      selected: null,
      groups: [],
      start: { error: null },
    });
  });

  /** The app ends, and starts again. */
  async function restart(): Promise<void> {
    await manager.shutDown();
    settingsStore = openSettingsStore(root, logger);
    begin();
    await showFirst();
  }

  test('resumes at the next start, and its record is removed once the group opens', async () => {
    await controller.startScreen.joinGroup({ ...form, id: null, code: 'K7QF' });
    await restart();
    await showWhenAvailable({ kind: 'joining', joinLabel: form.seed });
    const { host, name } = ada;
    expect(fakePeer.opened).toHaveLength(2);
    // The stored port, or a free one.
    expect(fakePeer.options).toMatchObject({
      host,
      name,
      port: 0,
      seeds: [form.seed],
      code: 'K7QF',
    });
    fakePeer.emit(ready);
    await showWhenAvailable({ kind: 'open' });
    expect(openSettingsStore(root, logger).joins()).toEqual([]);
    await restart();
    expect(controller.view().groups).toHaveLength(1);
  });

  test('resumes even if its port is in use by then', async () => {
    await controller.startScreen.joinGroup(form);
    fakePeer.portInUse = form.port;
    await restart();
    await showWhenAvailable({ kind: 'joining', joinLabel: form.seed });
  });

  test.each(['cancelled', 'refused'])('does not resume after it was %s', async (how) => {
    await controller.startScreen.joinGroup(withCode);
    if (how === 'cancelled') await controller.startScreen.cancelJoin({ group: selected() });
    else fakePeer.fail('INVITE_USED');
    await restart();
    expect(controller.view()).toMatchObject({ selected: null, groups: [] });
    for (const file of readdirSync(root, { withFileTypes: true })) {
      if (file.isFile())
        expect(readFileSync(join(root, file.name), 'utf8')).not.toContain(form.seed);
    }
  });

  describe('with early messages', () => {
    const to = { groupId: Buffer.alloc(16, 0xaa), groupName: '', seeds: [form.seed] };
    const invited = {
      ...form,
      seed: '',
      inviteLink: formatInvite({ ...to, bearerInvite: ticketBy(founder) }),
    };

    function filesWith(text: string): readonly string[] {
      settingsStore.flush();
      const files = readdirSync(root).filter((name) => name.endsWith('.json'));
      return files.filter((name) => readFileSync(join(root, name), 'utf8').includes(text));
    }

    test('keeps them over a restart, and sends each once when the group answers', async () => {
      await controller.startScreen.joinGroup(invited);
      for (const text of ['Hello', 'Oops', 'I am Tess'])
        controller.drafts.queueEarlyMessage({ group: selected(), text });
      controller.drafts.deleteEarlyMessage({ group: selected(), index: 1 });
      await restart();
      await showWhenAvailable({ kind: 'joining' });
      expect(controller.view().groups).toMatchObject([
        { earlyMessages: [{ text: 'Hello' }, { text: 'I am Tess' }] },
      ]);
      fakePeer.emit(ready);
      await showWhenAvailable({ kind: 'open' });
      controller.drafts.queueEarlyMessage({ group: selected(), text: 'Just now' });
      await vi.waitFor(() =>
        expect(fakePeer.sentTexts).toEqual(['Hello', 'I am Tess', 'Just now']),
      );
      await vi.waitFor(() => expect(filesWith('Tess')).toEqual([]));
    });

    test('sends them with the next invite if the first is refused', async () => {
      await controller.startScreen.joinGroup(invited);
      controller.drafts.queueEarlyMessage({ group: selected(), text: 'Hello' });
      fakePeer.fail('INVITE_EXPIRED');
      await showWhenAvailable({ kind: 'start' });
      fakePeer.startupEvents = [ready];
      await controller.startScreen.joinGroup(invited);
      await vi.waitFor(() => expect(fakePeer.sentTexts).toEqual(['Hello']));
    });

    test.each([invited, form])('forgets them when the join is cancelled', async (asked) => {
      await controller.startScreen.joinGroup(asked);
      controller.drafts.queueEarlyMessage({ group: selected(), text: 'Hello' });
      controller.drafts.saveDraft({ group: selected(), text: 'Hello again' });
      await controller.startScreen.cancelJoin({ group: selected() });
      expect(filesWith('Hello')).toEqual([]);
    });
  });

  test('resumes only the newest invite to a group', async () => {
    const to = { groupId: Buffer.alloc(16, 0xaa), groupName: '' };
    const [old, newer] = ['old:1', 'new:1'].map((seed) =>
      formatInvite({ ...to, seeds: [seed], bearerInvite: ticketBy(founder) }),
    );
    for (const invite of [old, newer])
      await controller.startScreen.joinGroup({ ...form, seed: '', inviteLink: invite ?? '' });
    expect(controller.view().groups).toHaveLength(1);
    expect(settingsStore.joins()).toMatchObject([{ inviteLink: newer }]);
  });

  test('the founder gets the leading id; a joining peer gets a lower one and retries on a collision', async () => {
    await controller.startScreen.startGroup({ ...beginning, id: null });
    const founder = fakePeer.options?.id ?? 0;
    await controller.startScreen.joinGroup({ ...form, id: null });
    fakePeer.emit(ready);
    await showWhenAvailable({ kind: 'open' });
    const { id, data } = fakePeer.options ?? { id: 0, data: '' };
    expect(id).toBeLessThan(founder);
    fakePeer.startupEvents = [{ ...ready, id: 8 }];
    fakePeer.fail('ID_TAKEN');
    await showWhenAvailable({ kind: 'open', self: { id: 8 } });
    expect(fakePeer.options).toMatchObject({ data });
    expect(fakePeer.options?.id).not.toBe(id);
    expect(phases()).not.toContain('ended');
  });

  test('a rolled-back data folder is reopened under its new id', async () => {
    await controller.startScreen.startGroup(beginning);
    fakePeer.emit(ready);
    await showWhenAvailable({ kind: 'open' });
    fakePeer.startupEvents = [{ ...ready, id: 8 }];
    fakePeer.emit({
      kind: 'error',
      error: { code: 'ROLLED_BACK', message: 'words', fatal: false },
    });
    await showWhenAvailable({ kind: 'open', self: { id: 8 } });
    expect(phases()).not.toContain('ended');
  });

  test("an invite to one of the user's groups selects it, unless the membership has ended", async () => {
    const to = { groupId: Buffer.alloc(16, 0xaa), groupName: '', seeds: ['h:1'] };
    const link = formatInvite({ ...to, bearerInvite: ticketBy(founder) });
    const group = 'aa'.repeat(16);
    know({ origin: group });
    fakePeer.startupEvents = [{ ...ready, origin: group }];
    controller.select(null);
    await controller.startScreen.joinGroup({ ...form, id: 9, seed: '', inviteLink: link });
    expect([selected(), manager.findByGroupId(group)?.ref]).toEqual(['known', 'known']);
    // No member was connected, and the link's addresses may be newer.
    expect(fakePeer.options).toMatchObject({ id: 7, seeds: ['h:1'], inviteLink: null });
    const { id, key } = statusAt(1);
    const self = { id, key, name: 'Ada', address: '', voter: false, excluded: true } as const;
    fakePeer.emit({ kind: 'status', status: { ...statusAt(1), members: [self] } });
    expect(manager.findByGroupId(group)).toBeNull();
    fakePeer.emit({ kind: 'status', status: statusAt(1) });
    expect(manager.findByGroupId(group)?.ref).toBe('known');
    fakePeer.refusal = 'CORRUPT';
    fakePeer.fail('CORRUPT');
    await vi.waitFor(() => expect(manager.findByGroupId(group)).toBeNull());
    fakePeer.refusal = null;
    await controller.startScreen.joinGroup({ ...form, id: 9, seed: '', inviteLink: link });
    expect(fakePeer.options).toMatchObject({ id: 9, inviteLink: link });
    expect(controller.view().groups).toHaveLength(2);
  });

  test.each([
    ['NOT_INVITED', 'code'],
    ['ID_TAKEN', 'id'],
    ['VERSION', 'seed'],
  ] as const)('%s returns to the form, at the field %s', async (code, field) => {
    await controller.startScreen.joinGroup(withCode);
    fakePeer.fail(code);
    await showWhenAvailable({ kind: 'start', error: { code, field }, proposed: ada });
    expect(existsSync(fakePeer.options?.data ?? '')).toBe(false);
    expect(phases()).not.toContain('ended');
  });

  test('a failure while another group is selected shows on the card, and then in the form', async () => {
    const ref = await openGroup();
    await controller.startScreen.joinGroup(withCode);
    const failing = selected();
    controller.select(ref);
    fakePeer.fail('NOT_INVITED');
    const problem = expect.stringContaining('code is wrong');
    await vi.waitFor(() =>
      expect(controller.view().groups).toContainEqual(
        expect.objectContaining({ ref: failing, problem }),
      ),
    );
    expect(selected()).toBe(ref);
    controller.select(failing);
    expect(shown()).toMatchObject({ kind: 'start', error: { code: 'NOT_INVITED' } });
    expect(controller.view().groups).toHaveLength(1);
  });
});

describe('an open group', () => {
  test('is the only peer that can admit invitees until another member is online', async () => {
    const started = controller.startScreen.startGroup(beginning);
    await vi.waitFor(() => expect(fakePeer.opened).toHaveLength(1));
    fakePeer.emit({ ...ready, host: '0.0.0.0' });
    await started;
    expect(manager.groupsWithoutOtherAdmitter.map(({ ref }) => ref)).toEqual([selected()]);
    const seen = { connected: true, suspected: false, phi: 0, rttMs: 1, commit: 0 };
    fakePeer.status = (commit) => ({
      ...statusAt(commit),
      peers: [{ id: 8, key: keyOf(8), ...seen }],
    });
    expect(manager.groupsWithoutOtherAdmitter).toEqual([]);
  });

  test('does not hold its user responsible for another member’s invite', async () => {
    fakePeer.invite = null;
    const started = controller.startScreen.startGroup(beginning);
    await vi.waitFor(() => expect(fakePeer.opened).toHaveLength(1));
    fakePeer.emit({ ...ready, host: '0.0.0.0' });
    await started;
    expect(manager.groupsWithoutOtherAdmitter).toEqual([]);
  });

  test('shows what was on disk, then what came since, without a gap or a repetition', async () => {
    fakePeer.finalEntries = Array.from({ length: 300 }, (_, index) => entryAt(index + 1));
    const started = controller.startScreen.startGroup(beginning);
    await vi.waitFor(() => expect(fakePeer.options).not.toBeNull());
    fakePeer.emit({ ...ready, commit: 300 });
    fakePeer.finalise([entryAt(301)]);
    await started;
    fakePeer.finalise([entryAt(302)]);
    const last = async () => (await controller.getSnapshot({ group: selected() }))?.conversation;
    await vi.waitFor(async () => expect(await last()).toMatchObject({ rowCount: 302 }));
    const rows = (await last())?.rows ?? [];
    expect(rows.map((each) => each.seq)).toEqual(
      Array.from({ length: 200 }, (_, index) => index + 103),
    );
    expect(
      await manager.get(selected())?.openGroup?.queries.loadRows({ from: 1, limit: 2 }),
    ).toMatchObject([{ seq: 1 }, { seq: 2 }]);
  });

  test('a message is reported as durable, and stays pending until its row exists', async () => {
    const ref = await openGroup();
    await controller.getSnapshot({ group: ref });
    sent.length = 0;
    const { id, author, sentAt } = entryAt(2);
    const payload = { kind: 'text', text: 'text 2' } as const;
    const waiting = { id, author, payload, sentAt, writtenAt: sentAt, provisionalSeq: null };
    fakePeer.finalise([entryAt(1)]);
    fakePeer.emit({ kind: 'durable', message: waiting });
    expect((await controller.getSnapshot({ group: ref }))?.pending).toEqual([waiting]);
    fakePeer.finalise([entryAt(2)]);
    expect(manager.get(ref)?.snapshot().pending).toEqual([waiting]);
    fakePeer.finalise([entryAt(3)]);
    await vi.waitFor(async () => {
      expect(await controller.getSnapshot({ group: ref })).toMatchObject({
        pending: [],
        conversation: { rowCount: 3 },
      });
    });
    const told = sent.flatMap((event) => {
      if (event.kind === 'message-durable') return ['durable'];
      return event.kind === 'rows-changed' ? event.payload.projected : [];
    });
    expect(told).toEqual(['durable', id]);
  });

  test('a message read while pending stays read when it is final', async () => {
    know({ readTo: 1 });
    fakePeer.finalEntries = [entryAt(1)];
    fakePeer.startupEvents = [{ ...ready, commit: 1 }];
    await showFirst();
    const group = manager.get('known');
    const unread = () => controller.view().groups[0]?.unread;
    const ben = {
      author: keyOf(2),
      payload: { kind: 'text', text: 'hi' },
      provisionalSeq: 1,
    } as const;
    const tell = (seq: number): void => {
      const { id, sentAt } = entryAt(seq);
      fakePeer.emit({ kind: 'pending', message: { ...ben, id, sentAt } });
    };
    tell(2);
    expect(unread()).toBe(1);
    group?.readTracker.state.markRead({ seq: 1 });
    tell(3);
    fakePeer.finalise([2, 3, 4].map((seq) => entryAt(seq, { author: keyOf(2) })));
    await vi.waitFor(() => expect(group?.snapshot().conversation.rowCount).toBe(4));
    await group?.recountUnread();
    expect(group?.snapshot().unread).toEqual({ count: 2, first: 3, mentions: 0 });
    expect(unread()).toBe(2);
  });

  test('a muted topic neither notifies nor counts, and topics are marked read separately', async () => {
    const [trip, food] = ['aa'.repeat(8), 'bb'.repeat(8)];
    const topics = [trip, food].map((id) => ({ id, name: id, by: keyOf(2), isClosed: false }));
    fakePeer.status = (commit) => ({ ...statusAt(commit), topics });
    const group = manager.get(await openGroup());
    await group?.readTracker.state.setTopicLevel({ topic: food, level: 'calls' });
    const assigned = [trip, food].flatMap((topic, i) => {
      const assignment = entryAt(2 * i + 1, {
        author: keyOf(2),
        body: unsignedWith(TOPIC_ASSIGNMENT, { topic }),
      });
      return [assignment, entryAt(2 * i + 2, { author: keyOf(2), after: assignment.id })];
    });
    fakePeer.finalise(assigned);
    await vi.waitFor(() =>
      expect([group?.card().unread, group?.topicUnread?.unread]).toEqual([
        1,
        { [trip]: 1, [food]: 1 },
      ]),
    );
    expect(news.map(({ id }) => id)).toEqual([assigned[1]?.id]);
    await group?.selectTopic({ topic: trip });
    expect(group?.snapshot().conversation).toMatchObject({
      topic: trip,
      rowCount: 1,
      rows: [{ rowIndex: 1, seq: 2 }],
    });
    group?.readTracker.state.markRead({ seq: 4, topic: trip });
    await vi.waitFor(() => expect(group?.card().unread).toBe(0));
    expect(group?.topicUnread?.unread).toEqual({ [food]: 1 });
  });

  test('a message marks its author as alive, whoever relayed it and whenever it was written', async () => {
    const before = Date.now();
    const member = { id: 2, key: keyOf(2), name: 'Ben', address: '', voter: true };
    const cleo = {
      ...member,
      id: 3,
      key: keyOf(3),
      name: 'Cleo',
      isHeardOnlyByOthers: true,
    } as const;
    fakePeer.status = (commit) => {
      const status = statusAt(commit);
      return { ...status, members: [...status.members, member, cleo] };
    };
    const ref = await openGroup();
    fakePeer.finalise([entryAt(1, { author: keyOf(2), sentAt: 1 })]);
    const { lastSeen } = manager.get(ref)?.snapshot().presence ?? {};
    for (const id of [2, 3]) {
      expect(lastSeen?.[keyOf(id)]?.aliveAt).toBeGreaterThanOrEqual(before);
    }
  });

  test('flags messages that mention or reply to the user', async () => {
    const ref = await openGroup();
    const own = entryAt(1, { sentAt: Date.now() });
    fakePeer.finalise([own]);
    await vi.waitFor(() => {
      expect(manager.get(ref)?.snapshot().conversation.rowCount).toBe(1);
    });
    const tell = (seq: number, text: string, part: Omit<Text, 'text'>): void => {
      const { id } = entryAt(seq);
      const payload = { kind: 'text', text, ...part } as const;
      const message = { id, author: keyOf(2), payload, sentAt: Date.now(), provisionalSeq: 1 };
      fakePeer.emit({ kind: 'pending', message });
    };
    tell(2, 'named', { mentions: [{ name: 'Ada', who: own.author }] });
    tell(3, 'everybody', { mentions: [{ name: 'all', who: null }] });
    tell(4, 'answered', { replyTo: own.id });
    tell(5, 'another one answered', { replyTo: entryAt(2).id });
    tell(6, 'another one named', { mentions: [{ name: 'Cleo', who: keyOf(3) }] });
    await vi.waitFor(() => expect(news).toHaveLength(5));
    const calls = news.filter(({ isMention }) => isMention).map(({ text }) => text);
    expect(calls.toSorted()).toEqual(['answered', 'everybody', 'named']);
    expect(manager.get(ref)?.card()).toMatchObject({ unread: 5, mentions: 3 });
  });

  test("a fatal error ends it once, with the peer's message", async () => {
    await openGroup();
    fakePeer.fail('DISK');
    fakePeer.emit({ kind: 'closed' });
    expect(shown()).toMatchObject({ kind: 'ended', error: { code: 'DISK' } });
    expect(phases().filter((kind) => kind === 'ended')).toHaveLength(1);
  });

  test('can listen on all interfaces, and keeps doing so', async () => {
    const ref = await openGroup();
    const opening = manager.get(ref)?.opener.reopenGroup({ host: '0.0.0.0' });
    await vi.waitFor(() => expect(fakePeer.opened).toHaveLength(2));
    fakePeer.emit({ ...ready, host: '0.0.0.0' });
    expect(await opening).toEqual(ok(null));
    expect(fakePeer.options).toMatchObject({ host: '0.0.0.0', id: 7 });
    await showWhenAvailable({ self: { host: '0.0.0.0' } });
    expect(settingsStore.groups()).toMatchObject([{ host: '0.0.0.0' }]);
    expect(phases()).not.toContain('opening');
  });

  test('ignores markRead from the stale view while it is reopened', async () => {
    know({ readTo: 1 });
    fakePeer.finalEntries = [1, 2, 3].map((seq) => entryAt(seq, { author: keyOf(2) }));
    fakePeer.startupEvents = [{ ...ready, commit: 3 }];
    await showFirst();
    const group = manager.get('known');
    await vi.waitFor(() => expect(group?.snapshot().unread?.count).toBe(2));
    const starting = gate();
    fakePeer.started = starting.passed;
    const opening = group?.opener.reopenGroup();
    await vi.waitFor(() => expect(fakePeer.opened).toHaveLength(2));
    group?.readTracker.state.markRead({ seq: 3 });
    starting.open();
    await opening;
    await vi.waitFor(() => expect(group?.snapshot().conversation.rowCount).toBe(3));
    expect(group?.snapshot().unread?.count).toBe(2);
  });

  test.each([
    ['is sent afterwards', null],
    ['is refused if that fails', 'PORT_IN_USE'],
  ])('a text written while it is reopened %s', async (_, refusal) => {
    const ref = await openGroup();
    const closed = gate();
    Object.assign(fakePeer, { refusal, startupEvents: [ready], stopped: closed.passed });
    const reopening = manager.get(ref).opener.reopenGroup();
    const sending = controller.drafts.sendText({ group: ref, text: 'hello', replyTo: null });
    closed.open();
    await reopening;
    expect((await sending).ok).toBe(refusal === null);
  });

  test('reports a failure to reopen', async () => {
    const ref = await openGroup();
    fakePeer.refusal = 'PORT_IN_USE';
    expect((await manager.get(ref)?.opener.reopenGroup())?.ok).toBe(false);
    expect(shown()).toMatchObject({ kind: 'ended', error: { code: 'PORT_IN_USE' } });
    expect(existsSync(settingsStore.folderOf(ref))).toBe(true);
  });

  test('polls its status while it is selected, since latencies have no event', async () => {
    const ref = await openGroup();
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    controller.select(ref);
    const polled = vi.spyOn(manager.get(ref), 'pollStatus');
    const isPolling = (): boolean => {
      polled.mockClear();
      vi.advanceTimersByTime(1_500);
      return polled.mock.calls.length > 0;
    };
    const told = () => sent.filter(({ kind }) => kind === 'status-changed');
    await controller.getSnapshot({ group: ref });
    sent.length = 0;
    expect(isPolling()).toBe(true);
    await controller.getSnapshot({ group: ref });
    expect(told()).toEqual([]);
    fakePeer.finalEntries = [entryAt(1)];
    expect(isPolling()).toBe(true);
    expect((await controller.getSnapshot({ group: ref }))?.status).toEqual(statusAt(1));
    expect(told()).toEqual([{ kind: 'status-changed', group: ref, payload: statusAt(1) }]);
    controller.setVisible(false);
    expect(isPolling()).toBe(false);
    controller.setVisible(true);
    expect(isPolling()).toBe(true);
    controller.select(null);
    expect(isPolling()).toBe(false);
  });

  test('a leave that times out is abandoned and blocks no other group', async () => {
    const leaving = gate();
    await openGroup();
    await openGroup();
    fakePeer.stopped = leaving.passed;
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    let left = false;
    const leave = manager.shutDown().then(() => {
      left = true;
    });
    await vi.advanceTimersByTimeAsync(3_499);
    expect(left).toBe(false);
    await vi.advanceTimersByTimeAsync(1);
    expect(left).toBe(true);
    leaving.open();
    await leave;
  });

  test('quitting waits for a leave in progress', async () => {
    const ref = await openGroup();
    const gone = gate();
    fakePeer.stopped = gone.passed;
    const order: string[] = [];
    const parting = user.leaveGroup({ group: ref });
    const leaving = manager.shutDown().then(() => order.push('may end'));
    // Everything that does not wait for the peer has finished by then.
    await new Promise((resolve) => setImmediate(resolve));
    order.push('node has left');
    gone.open();
    await Promise.all([parting, leaving]);
    expect(order).toEqual(['node has left', 'may end']);
  });

  test('a sole voter who leaves is asked to keep the app open until the handover is posted', async () => {
    const ref = await openGroup();
    const mailbox = { state: 'on', relays: [], unreachable: [], unposted: 0 };
    fakePeer.emit({ kind: 'status', status: { ...statusAt(1), mailbox } });
    const posted = gate();
    fakePeer.stopped = posted.passed;
    const session = manager.get(ref);
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    const twice = [user.leaving.leave(session), user.leaving.leave(session)];
    await vi.advanceTimersByTimeAsync(15_000);
    const meanwhile = [manager.get(ref), user.owed];
    posted.open();
    await Promise.all(twice);
    expect(meanwhile).toEqual([null, 'actions']);
    await vi.waitFor(() => expect(user.owed).toBeNull());
  });

  test('a fork waits for a slow peer to close, and a request waits for the fork', async () => {
    const group = await openGroup();
    const closed = gate();
    fakePeer.stopped = closed.passed;
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    const ask = (name, args) => answerRequest({ name, args }, { groups: manager }, logger);
    const forked = ask('forkGroup', { group, how: 'create' });
    const answered = vi.fn();
    const asked = ask('renameGroup', { group, name: 'Choir' }).then(answered);
    await vi.advanceTimersByTimeAsync(10_000);
    const early = [fakePeer.opened.length, answered.mock.calls.length];
    closed.open();
    await Promise.all([forked, asked]);
    expect([early, fakePeer.opened.length]).toEqual([[1, 0], 2]);
  });

  test('a diverged group is marked as such until it is repaired', async () => {
    const ref = await openGroup();
    fakePeer.emit({ kind: 'status', status: { ...statusAt(1), diverged: true } });
    expect(settingsStore.group(ref)).toMatchObject({ diverged: true });
    expect(controller.view().groups).toMatchObject([{ problem: 'Stopped here' }]);
    fakePeer.emit({ kind: 'status', status: statusAt(1) });
    expect(settingsStore.group(ref)).toMatchObject({ diverged: false });
  });
});

test('the last event before the first answer is as new as that answer', async () => {
  controller.startScreen.showForm({ name: 'Mia' });
  await controller.startScreen.refreshDefaults();
  const payload = await controller.getApp();
  expect(payload.start.proposed.name).toBe('Mia');
  expect(sent.at(-1)).toEqual({ kind: 'app-changed', payload });
});
