/** Marks in the group list, mutes, saved messages and the search in all groups, on real peers. */
import type { GroupCard, RendererEvent } from '../../../shared/ipc/contract.ts';
import { BOOKMARKS_MAX } from '../../../shared/ipc/overview.ts';
import { MUTE_DURATIONS } from '../../../shared/mute.ts';
import { must } from '../../../shared/util/assert.ts';
import { openPeer, type Peer } from '../../peer/assembly/peer.ts';
import {
  finalAt,
  joinPeer,
  NO_INVITES,
  SILENT,
  temporaryFolder,
  until,
  valueOf,
} from '../../peer/testing/peers.ts';
import type { GroupUpdate } from '../notifier.ts';
import { runCommand } from '../peer-handle/run-command.ts';
import { SuspendablePeers } from '../peer-handle/suspendable-peer.ts';
import { emptySettingsJson } from '../settings/migrations/settings-json.ts';
import { openSettingsStore } from '../settings/settings-store.ts';
import { createGroupFixture } from '../testing/group-fixture.ts';
import { filesWith } from '../settings/testing/stored.ts';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';

afterEach(() => vi.useRealTimers());

const nothing = (): void => undefined;

function appAt(root = temporaryFolder()) {
  const store = openSettingsStore(root, SILENT);
  const open = (options, onEvent) => openPeer({ ...options, inviteStore: NO_INVITES }, onEvent);
  const peers = new SuspendablePeers(open);
  const news: GroupUpdate[] = [];
  const sent: RendererEvent[] = [];
  const {
    manager,
    user,
    controller: session,
  } = createGroupFixture(open, store, {
    openPeerHandle: peers.openPeerHandle,
    send: (event) => void sent.push(event),
    notifier: {
      close: () => {},
      forget: nothing,
      onMessageRemoved: nothing,
      update: (update) => void (update.arrivals.length > 0 && news.push(update)),
      onAppointed: nothing,
      onAdmitted: nothing,
      onRead: nothing,
      onListNotice: nothing,
    },
  });
  const close = async (): Promise<void> => {
    await manager.shutDown();
    store.flush();
  };
  onTestFinished(close);
  async function start(groupName: string) {
    await session.startScreen.startGroup({
      id: 1,
      name: 'Ada',
      host: '127.0.0.1',
      port: 0,
      groupName,
    });
    const group = must(manager.get(session.selected ?? ''), 'the group is listed');
    const open = await until(() => must(group.openGroup, 'the group is open'));
    const peer = valueOf(
      await runCommand(open.peerHandle, (value) => ({ ok: true, value })),
    ) as Peer;
    const say = async (text: string) => {
      const id = await finalAt(peer, peer.messages.sendText({ text }));
      await until(async () =>
        expect(await open.queries.findMessages({ messages: [id] })).toHaveLength(1),
      );
      return id;
    };
    return { group, peer, say, marks: group.groupListPreferences };
  }
  const texts = ({ messages }) =>
    messages.map(({ group, text }) => `${manager.get(group)?.card().name}: ${text}`);
  return {
    close,
    manager,
    news,
    peers,
    root,
    session,
    start,
    store,
    /** The cards that the renderer got last. */
    cards: (): readonly GroupCard[] =>
      sent.findLast(({ kind }) => kind === 'app-changed')?.payload.groups ?? [],
    user,
    names: () => session.view().groups.map(({ name }) => name),
    saved: async (limit = 50) => texts(await session.listings.getBookmarks({ limit })),
    found: async (query: string, limit = 50) =>
      texts(await session.listings.searchAllGroups({ query, limit })),
  };
}

/** A stored group as released versions wrote it, which is never opened. */
function storedApp(announced: string | null) {
  const root = temporaryFolder();
  const group = {
    ref: 'lake',
    group: 'aa',
    id: 1,
    name: 'Ada',
    host: '127.0.0.1',
    port: 6001,
    title: 'Lake',
    openedAt: 1,
    activeAt: 1,
    joinedAt: 1,
    readTo: null,
    announced,
    people: {},
    compared: [],
    diverged: false,
  };
  const { settings } = emptySettingsJson;
  const content = {
    version: 1,
    groups: [group],
    settings,
    drafts: {},
    aims: {},
    place: null,
    closingExplained: true,
  };
  writeFileSync(join(root, 'lockstep.json'), JSON.stringify(content));
  return appAt(root);
}

test.each(['off', 'calls', 'all', null])(
  'the stored level %s of a released version keeps its meaning',
  (level) => {
    const [card] = storedApp(level).session.view().groups;
    expect(card?.notificationLevel).toBe(level);
    expect(card).not.toHaveProperty('mutedUntil');
  },
);

test('a mute ends on time after a restart, and the earlier level returns', async () => {
  vi.useFakeTimers();
  const first = storedApp('calls');
  const mutedUntil = Date.now() + MUTE_DURATIONS.day;
  first.manager.get('lake')?.setNotificationLevel({ notificationLevel: 'calls', mutedUntil });
  await first.close();
  vi.advanceTimersByTime(MUTE_DURATIONS.hour);
  const { cards, session } = appAt(first.root);
  expect((await session.getApp()).groups).toMatchObject([{ mutedUntil }]);
  vi.advanceTimersByTime(mutedUntil - Date.now() - 1);
  expect(cards()).toEqual([]);
  vi.advanceTimersByTime(2);
  expect(cards()).toMatchObject([{ notificationLevel: 'calls' }]);
  expect(cards()[0]).not.toHaveProperty('mutedUntil');
  vi.advanceTimersByTime(MUTE_DURATIONS.hour);
  expect(vi.getTimerCount()).toBe(0);
});

test('a mute ends on time after a sleep, during which timers stand still', async () => {
  vi.useFakeTimers();
  const { cards, manager } = storedApp(null);
  const mutedUntil = Date.now() + MUTE_DURATIONS.week;
  manager.get('lake')?.setNotificationLevel({ notificationLevel: null, mutedUntil });
  vi.advanceTimersByTime(1_000);
  vi.setSystemTime(mutedUntil - 60_000);
  manager.notifyChanged();
  vi.advanceTimersByTime(59_000);
  expect(cards()).toMatchObject([{ mutedUntil }]);
  vi.advanceTimersByTime(1_001);
  expect(cards()[0]).not.toHaveProperty('mutedUntil');
});

test('a muted group neither notifies nor leaves the archive, and does both once the mute is over', async () => {
  const { news, start } = appAt();
  const { group, marks, peer } = await start('Lake');
  const ben = (await joinPeer(2, peer)).peer;
  marks.archiveGroup({ isOn: true });
  group.setNotificationLevel({
    notificationLevel: null,
    mutedUntil: Date.now() + MUTE_DURATIONS.hour,
  });
  await ben.messages.sendText({ text: 'Anybody?' });
  await until(() => expect(news).toMatchObject([{ notificationLevel: 'off' }]));
  expect(group.card()).toMatchObject({ isArchived: true });
  group.setNotificationLevel({ notificationLevel: null, mutedUntil: Date.now() });
  await ben.messages.sendText({ text: 'Now?' });
  await until(() => expect(news).toMatchObject([{}, { notificationLevel: null }]));
  expect(group.card()).not.toHaveProperty('isArchived');
  await until(() => expect(group.card().unread).toBe(2));
  marks.markUnread({ isOn: false });
  await until(() => expect(group.card().unread).toBe(0));
});

test('pins keep their order, the archive comes last, and marks outlast a restart', async () => {
  const { close, names, root, start } = appAt();
  const [a, b, c] = [await start('A'), await start('B'), await start('C')];
  b.marks.pinGroup({ isOn: true });
  await c.say('the newest');
  a.marks.pinGroup({ isOn: true });
  await a.say('newer still');
  expect(names()).toEqual(['B', 'A', 'C']);
  b.marks.archiveGroup({ isOn: true });
  c.marks.markUnread({ isOn: true });
  c.group.readTracker.state.markRead({ seq: 9 });
  await close();
  const { session } = appAt(root);
  const marks = () =>
    session
      .view()
      .groups.map((card) => [card.name, card.isPinned, card.isMarkedUnread, card.isArchived]);
  expect(marks()).toEqual([
    ['A', true, undefined, undefined],
    ['C', undefined, true, undefined],
    ['B', undefined, undefined, true],
  ]);
  session.selectGroup({ group: c.group.ref });
  expect(marks()[1]).toEqual(['C', undefined, undefined, undefined]);
});

test('pending messages, edits and deletions count in both lists, and no text is stored', async () => {
  const { found, root, saved, session, start, store, user } = appAt();
  const [choir, lake] = [await start('Choir'), await start('Lake')];
  const ben = (await joinPeer(2, lake.peer)).peer;
  const [song, tree, boat] = [
    await choir.say('the quince song'),
    await lake.say('under the quince'),
    await lake.say('a boat'),
  ];
  await ben.close();
  await until(() => expect(lake.peer.status().established).toBe(false));
  const jam = valueOf(await lake.peer.messages.sendText({ text: 'quince jam' }));
  lake.group.bookmarks.bookmarkMessage({ message: tree, isOn: true });
  lake.group.bookmarks.bookmarkMessage({ message: jam, isOn: true });
  choir.group.bookmarks.bookmarkMessage({ message: song, isOn: true });
  const all = ['Choir: the quince song', 'Lake: quince jam', 'Lake: under the quince'];
  await until(async () => expect(await saved()).toEqual(all));
  expect(await found('quince')).toEqual([all[1], all[2], all[0]]);
  expect(await found('quince from:Ben')).toEqual([]);
  expect(filesWith(root, 'quince')).toEqual([]);

  const version = session.listings.version;
  await lake.peer.messages.editMessage({ message: boat, text: 'a quince boat' });
  await until(() => expect(session.listings.version).toBeGreaterThan(version));
  await lake.peer.messages.deleteMessage({ message: tree });
  await lake.peer.messages.deleteMessage({ message: jam });
  await until(async () => expect(await found('quince')).toEqual(['Lake: a quince boat', all[0]]));
  expect(await saved(1)).toEqual([all[0]]);
  expect(await saved()).toEqual([all[0]]);
  expect(store.bookmarks()).toEqual([{ group: choir.group.ref, message: song }]);
  await user.leaveGroup({ group: choir.group.ref });
  expect(store.bookmarks()).toEqual([]);
});

test('the search pages through archived and sleeping groups, and finds links', async () => {
  const { found, peers, session, start } = appAt();
  const [choir, lake] = [await start('Choir'), await start('Lake')];
  await choir.say('map at www.choir.example');
  await lake.say('no **map**');
  await lake.say('map 여기https://lake.example/map');
  choir.marks.archiveGroup({ isOn: true });
  await peers.suspend();
  expect(await found('map', 2)).toEqual(['Lake: map 여기https://lake.example/map', 'Lake: no map']);
  const more = async (limit: number) =>
    (await session.listings.searchAllGroups({ query: 'map', limit })).hasMore;
  expect([await more(2), await more(3)]).toEqual([true, false]);
  expect(await found('has:link')).toEqual([
    'Lake: map 여기https://lake.example/map',
    'Choir: map at www.choir.example',
  ]);
});

test('one bookmark beyond the limit is refused, and bookmarks survive damage to the settings', () => {
  const { manager, root, store } = storedApp(null);
  const idOf = (n: number) => `01900000-0000-7000-8000-${String(n).padStart(12, '0')}`;
  store.saveBookmarks(
    Array.from({ length: BOOKMARKS_MAX - 1 }, (_, n) => ({ group: 'lake', message: idOf(n) })),
  );
  const save = (n: number) =>
    manager.get('lake')?.bookmarks.bookmarkMessage({ message: idOf(n), isOn: true });
  expect([save(BOOKMARKS_MAX), save(0), save(BOOKMARKS_MAX + 1)]).toEqual([true, true, false]);
  store.flush();
  writeFileSync(join(root, 'user.db'), 'damaged');
  expect(openSettingsStore(root, SILENT).bookmarks()).toHaveLength(BOOKMARKS_MAX);
});
