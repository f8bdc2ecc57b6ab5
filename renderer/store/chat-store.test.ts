/** Tests of the store on the fake bridge: races between snapshots and events, paging, drafts and read marks. */
import { describe, expect, test, vi } from 'vitest';
import type { GroupSnapshot } from '../../shared/ipc/contract.ts';
import type { Row } from '../../shared/view/row.ts';
import { createFakeBridge } from '../testing/fake-bridge.ts';
import type { FakeBridge } from '../testing/fake-bridge.ts';
import {
  appView,
  changeTo,
  conversationOf,
  foundedRow,
  groupCard,
  keyOf,
  openPhase,
  snapshot,
  status,
  textRow,
  waitingMessage,
} from '../testing/samples.ts';
import { createChatStore } from './chat-store.ts';
import { finalRowAt } from './conversation/conversation.ts';
import { draftAt } from './composer/drafts.ts';

const HERE = { group: 'here' };

/** An open group with only its last row loaded. */
function endingWith(last: number): GroupSnapshot {
  return snapshot({ conversation: conversationOf([textRow(last)]) });
}

function openFake(last: number): FakeBridge {
  return createFakeBridge({ snapshot: endingWith(last), row: (rowIndex) => textRow(rowIndex) });
}

/** Lets every promise that is already settled run its callbacks. */
async function settle(): Promise<void> {
  await new Promise<void>((resolve) => setImmediate(resolve));
}

function asked(fake: FakeBridge, name: string): readonly unknown[] {
  return fake.requests.filter((request) => request.name === name).map((request) => request.args);
}

test('events that arrive while the snapshot is in flight are not lost', async () => {
  const fake = openFake(1);
  const chat = createChatStore(fake.bridge);
  fake.emit('rows-changed', changeTo(textRow(2)));
  fake.emit('message-durable', waitingMessage('mine'));
  expect(chat.store.getState().phase.kind).toBe('loading');
  await settle();
  const { conversation, phase } = chat.store.getState();
  expect({
    phase: phase.kind,
    rowCount: conversation.rowCount,
    pending: conversation.pending.length,
  }).toEqual({ phase: 'open', rowCount: 2, pending: 1 });
});

test('opening or selecting a group requests its snapshot', async () => {
  const opening = snapshot({ phase: { kind: 'opening' }, status: null });
  const fake = createFakeBridge({ snapshot: opening });
  const chat = createChatStore(fake.bridge);
  await settle();
  fake.answers.snapshot = endingWith(1);
  fake.emit('phase-changed', openPhase());
  await settle();
  expect(chat.store.getState()).toMatchObject({
    phase: { kind: 'open' },
    conversation: { rowCount: 1 },
  });
  fake.answers.snapshot = endingWith(2);
  const seen: unknown[] = [];
  chat.store.subscribe(({ app, conversation }) => seen.push([app.selected, conversation.rowCount]));
  void chat.actions.selectGroup({ group: 'other' });
  fake.emit('status-changed', status({ commit: 2 }));
  await settle();
  // One group is never shown with another group's conversation.
  expect(new Set(seen.map(String))).toEqual(new Set(['other,0', 'other,2']));
  expect(asked(fake, 'getSnapshot')).toEqual([
    { group: 'here' },
    { group: 'here' },
    { group: 'other' },
  ]);
});

test('deleting a message cancels its edit', async () => {
  const fake = openFake(1);
  const { actions, drafts } = createChatStore(fake.bridge);
  await settle();
  const [other, message] = [
    '01900000-0000-7000-8000-000000000001',
    '01900000-0000-7000-8000-000000000002',
  ];
  actions.setDraftTarget(HERE, { kind: 'edit', message, text: 'pin', typed: 'pin 2' });
  void actions.deleteMessage({ message: other });
  expect(draftAt(drafts.getState(), HERE).target).toMatchObject({ kind: 'edit' });
  void actions.deleteMessage({ message });
  expect(draftAt(drafts.getState(), HERE).target).toBeNull();
  await settle();
  expect(asked(fake, 'deleteMessage')).toHaveLength(2);
});

test('rapidly repeated commands each take effect, even before the main process answers', async () => {
  const groups = ['here', 'b', 'c'].map((ref) => groupCard({ ref }));
  const before = appView({ groups });
  const fake = createFakeBridge({ app: before, snapshot: endingWith(1) });
  const chat = createChatStore(fake.bridge);
  await settle();
  for (const command of ['larger-text', 'larger-text', 'mute', 'mute'] as const) {
    chat.actions.run(command);
    // The main process may have emitted this before it received the change.
    if (command === 'larger-text') fake.change({ ...before });
  }
  chat.actions.chooseSettings({ ...chat.store.getState().app.settings, spelling: false });
  // The journal sends its taps in a microtask.
  await Promise.resolve();
  expect(asked(fake, 'saveSettings')).toMatchObject([
    { textSize: 110 },
    { textSize: 125 },
    { textSize: 125, spelling: false },
  ]);
  expect(asked(fake, 'setNotificationLevel')).toMatchObject([
    { notificationLevel: 'off' },
    { notificationLevel: null },
  ]);
  await settle();
  fake.change(before);
  expect(chat.store.getState().app.settings.textSize).toBe(100);
  chat.actions.run('next-group');
  chat.actions.run('next-group');
  expect(asked(fake, 'selectGroup')).toEqual([{ group: 'b' }, { group: 'c' }]);
});

test('late events of a deselected group are ignored', async () => {
  const fake = openFake(1);
  const chat = createChatStore(fake.bridge);
  await settle();
  void chat.actions.selectGroup({ group: 'other' });
  await settle();
  const before = chat.store.getState();
  fake.answers.app = appView({ selected: 'here' });
  fake.emit('rows-changed', changeTo(textRow(2)));
  expect(chat.store.getState()).toEqual({ ...before, recentPlaces: [] });
});

test('an unreachable main process is reported, and can be retried', async () => {
  const fake = openFake(1);
  const failing = vi.fn(() => Promise.reject(new Error('gone')));
  const bridge = { ...fake.bridge, getSnapshot: failing };
  const chat = createChatStore(bridge);
  await settle();
  expect(chat.store.getState().phase).toEqual({
    kind: 'unreachable',
    message: 'The app did not answer: gone.',
  });
  chat.actions.retry();
  await settle();
  expect(failing).toHaveBeenCalledTimes(2);
});

test('missing pages near the viewport are requested once', async () => {
  const fake = openFake(1000);
  const chat = createChatStore(fake.bridge);
  await settle();
  chat.actions.showRange(740, 860);
  chat.actions.showRange(741, 861);
  await settle();
  chat.actions.showRange(742, 862);
  expect(asked(fake, 'loadRows')).toEqual([
    { group: 'here', from: 701, limit: 100 },
    { group: 'here', from: 801, limit: 100 },
  ]);
  const { conversation } = chat.store.getState();
  expect(finalRowAt(conversation, 701)).toEqual(textRow(701));
  expect(finalRowAt(conversation, 900)).toEqual(textRow(900));
});

test('the stored viewport follows a scroll only every few pages', async () => {
  const chat = createChatStore(openFake(3_000).bridge);
  await settle();
  const viewports = new Set<number>();
  for (let from = 2_901; from > 0; from -= 100) {
    chat.actions.showRange(from, from + 50);
    const { viewport } = chat.store.getState().conversation;
    expect(viewport - from).toBeLessThan(1_000);
    viewports.add(viewport);
  }
  expect(viewports.size).toBe(4);
  chat.close();
});

test('rows requested before the group was reopened are requested again', async () => {
  const fake = openFake(300);
  const chat = createChatStore(fake.bridge);
  await settle();
  chat.actions.showRange(1, 100);
  const conversation = conversationOf([textRow(300)], { rowGeneration: 2 });
  fake.answers.snapshot = snapshot({ conversation });
  chat.actions.retry();
  await settle();
  chat.actions.showRange(1, 100);
  await settle();
  expect(finalRowAt(chat.store.getState().conversation, 1)).toEqual(textRow(1));
});

describe('missing rows near the viewport are requested again', () => {
  const missing: readonly (readonly [string, () => Promise<readonly Row[]>])[] = [
    ['main did not answer', () => Promise.reject(new Error('gone'))],
    ['main had not read them yet', () => Promise.resolve([])],
    ['main had read some of them', () => Promise.resolve([textRow(1)])],
  ];
  test.each(missing)('because %s', async (_, first) => {
    const fake = openFake(300);
    const loadRows = vi.fn(fake.bridge.loadRows).mockImplementationOnce(first);
    const chat = createChatStore({ ...fake.bridge, loadRows });
    await settle();
    chat.actions.showRange(1, 100);
    await settle();
    fake.emit('rows-changed', changeTo(textRow(301)));
    await settle();
    expect(finalRowAt(chat.store.getState().conversation, 100)).toEqual(textRow(100));
  });

  test('because a new snapshot came without them', async () => {
    const fake = openFake(300);
    const chat = createChatStore(fake.bridge);
    await settle();
    chat.actions.showRange(1, 100);
    await settle();
    chat.actions.retry();
    await settle();
    expect(finalRowAt(chat.store.getState().conversation, 1)).toEqual(textRow(1));
  });

  test('but not endlessly', async () => {
    const fake = openFake(300);
    // The main process has only the first row of each page.
    const loadRows = vi.fn(async ({ from }: { readonly from: number }) => {
      await settle();
      return [textRow(from)];
    });
    const chat = createChatStore({ ...fake.bridge, loadRows });
    await settle();
    chat.actions.showRange(1, 200);
    for (let turn = 0; turn < 20; turn += 1) await settle();
    expect(loadRows.mock.calls.length).toBeLessThan(5);
  });
});

test('a page of a group that was deselected meanwhile is discarded', async () => {
  const fake = openFake(1000);
  const chat = createChatStore(fake.bridge);
  await settle();
  chat.actions.showRange(1, 100);
  fake.answers.snapshot = snapshot();
  void chat.actions.selectGroup({ group: 'other' });
  await settle();
  expect(chat.store.getState().conversation.pages.size).toBe(0);
  // The new group's pages are requested, although they have the same indexes.
  fake.emit('rows-changed', changeTo(textRow(1000)));
  chat.actions.showRange(1, 100);
  expect(asked(fake, 'loadRows').at(-1)).toEqual({ group: 'other', from: 1, limit: 100 });
});

test('the draft is saved after a delay, and at once when it is emptied or the store closes', async () => {
  const fake = openFake(1);
  const chat = createChatStore(fake.bridge);
  await settle();
  vi.useFakeTimers();
  chat.actions.changeDraft(HERE, 'a');
  chat.actions.changeDraft(HERE, 'ab');
  expect(asked(fake, 'saveDraft')).toEqual([]);
  vi.advanceTimersByTime(1000);
  expect(asked(fake, 'saveDraft')).toEqual([{ group: 'here', text: 'ab' }]);
  chat.actions.changeDraft(HERE, 'abc');
  chat.actions.changeDraft(HERE, '');
  expect(asked(fake, 'saveDraft')).toEqual([
    { group: 'here', text: 'ab' },
    { group: 'here', text: '' },
  ]);
  chat.actions.changeDraft(HERE, 'last words');
  chat.close();
  vi.useRealTimers();
  expect(asked(fake, 'saveDraft')).toContainEqual({ group: 'here', text: 'last words' });
});

test('the read mark is reported when the user looks and sees something new', async () => {
  const fake = openFake(5);
  const chat = createChatStore(fake.bridge);
  await settle();
  fake.emit('status-changed', status({ commit: 5, pendingCount: 1 }));
  expect(asked(fake, 'markRead')).toEqual([]);
  chat.actions.setViewingEnd(true);
  fake.emit('status-changed', status({ commit: 5 }));
  fake.emit('rows-changed', changeTo(textRow(6, { writtenAt: Date.now() })));
  fake.emit('message-pending', [waitingMessage('hi', { author: keyOf(2), provisionalSeq: 1 })]);
  chat.actions.setViewingEnd(false);
  fake.emit('rows-changed', changeTo(textRow(7, { writtenAt: Date.now() })));
  expect(asked(fake, 'markRead')).toEqual([5, 6, 6].map((seq) => ({ group: 'here', seq })));
});

test('writing marks the unread messages as read first, so that one letter tells of both', async () => {
  const fake = openFake(5);
  const chat = createChatStore(fake.bridge);
  await settle();
  fake.emit('rows-changed', changeTo(textRow(6, { writtenAt: Date.now() })));
  expect(asked(fake, 'markRead')).toEqual([]);
  void chat.actions.sendDraft(HERE, 'Me too');
  expect(asked(fake, 'markRead')).toEqual([{ group: 'here', seq: 6 }]);
});

test('reading a part marks the last row on screen, final or pending', async () => {
  const fake = openFake(5);
  const chat = createChatStore(fake.bridge);
  await settle();
  const pending = waitingMessage('hi', { author: keyOf(2), provisionalSeq: 1 });
  fake.emit('rows-changed', changeTo(textRow(6)));
  fake.emit('rows-changed', changeTo(textRow(7)));
  fake.emit('message-pending', [pending]);
  for (const rowIndex of [6, 8, 9]) await chat.actions.readUpTo(rowIndex);
  expect(asked(fake, 'markPartlyRead')).toEqual([
    { group: 'here', seq: 6 },
    { group: 'here', seq: 7, pending: pending.id },
  ]);
});

test('in the view of all topics a jump reads only the places on screen, and scrolling reads all', async () => {
  const [trip, food] = ['aa'.repeat(8), 'bb'.repeat(8)];
  const fake = openFake(5);
  const chat = createChatStore(fake.bridge);
  await settle();
  for (const [at, topic] of [trip, food, trip, food].entries())
    fake.emit('rows-changed', changeTo(textRow(6 + at, { topic })));
  const { setViewingEnd, trackScreen } = chat.actions;
  trackScreen({ from: 5, to: 6 }, false);
  trackScreen({ from: 9, to: 9 }, false);
  setViewingEnd(true);
  setViewingEnd(false);
  trackScreen({ from: 8, to: 8 }, true);
  trackScreen({ from: 9, to: 9 }, true);
  setViewingEnd(true);
  expect(asked(fake, 'markRead').map(({ shown }) => shown)).toEqual([
    { [food]: 9 },
    { [trip]: 8, [food]: 9 },
  ]);
});

test('an empty conversation does not report read mark 0', async () => {
  const fake = createFakeBridge();
  const chat = createChatStore(fake.bridge);
  await settle();
  chat.actions.setViewingEnd(true);
  fake.emit('rows-changed', changeTo(foundedRow()));
  expect(asked(fake, 'markRead')).toEqual([{ group: 'here', seq: 1 }]);
});

test('a new row generation triggers a new snapshot', async () => {
  const fake = openFake(500);
  const chat = createChatStore(fake.bridge);
  await settle();
  const conversation = conversationOf([textRow(9_000)], { rowGeneration: 2 });
  fake.answers.snapshot = snapshot({ conversation });
  fake.emit('rows-changed', { ...changeTo(), ...conversation });
  // Emitted before the renumbering, but received after it.
  fake.emit('rows-changed', changeTo(textRow(501)));
  await settle();
  expect(asked(fake, 'getSnapshot')).toHaveLength(2);
  const { pages, rowCount } = chat.store.getState().conversation;
  expect([rowCount, pages.size]).toEqual([9_000, 1]);
});

test('an opening group is not marked read until its conversation has loaded', async () => {
  const opening = snapshot({ phase: { kind: 'opening' }, status: null });
  const fake = createFakeBridge({ snapshot: opening });
  const chat = createChatStore(fake.bridge);
  await settle();
  const unread = { count: 2, first: 6, mentions: 0 };
  fake.answers.snapshot = { ...endingWith(7), unread };
  fake.emit('phase-changed', openPhase());
  // The conversation still appears empty.
  chat.actions.setViewingEnd(true);
  await settle();
  expect(chat.store.getState().attention).toMatchObject({ dividerIndex: 6, unreadCount: 2 });
  expect(asked(fake, 'markRead')).toEqual([]);
  chat.actions.setViewingEnd(true);
  expect(asked(fake, 'markRead').at(-1)).toEqual({ group: 'here', seq: 7 });
});

test('a closed store ignores events', async () => {
  const fake = openFake(1);
  const chat = createChatStore(fake.bridge);
  await settle();
  expect(fake.listening()).toBeGreaterThan(0);
  fake.answers.snapshot = endingWith(2);
  chat.actions.retry();
  chat.close();
  expect(fake.listening()).toBe(0);
  fake.emit('rows-changed', changeTo(textRow(2)));
  await settle();
  expect(chat.store.getState().conversation.rowCount).toBe(1);
});

test('pagehide saves the draft', async () => {
  const fake = openFake(1);
  const chat = createChatStore(fake.bridge);
  await settle();
  chat.actions.changeDraft(HERE, 'last words');
  window.dispatchEvent(new Event('pagehide'));
  await settle();
  expect(asked(fake, 'saveDraft')).toEqual([{ group: 'here', text: 'last words' }]);
  // A closed store no longer listens for `pagehide`.
  chat.close();
  chat.actions.changeDraft(HERE, 'more');
  window.dispatchEvent(new Event('pagehide'));
  await settle();
  expect(asked(fake, 'saveDraft')).toHaveLength(1);
});

test.each([
  ['after', [1, 0]],
  ['before', [0, 1]],
])('a superseded snapshot is ignored if it arrives %s the newer one', async (_when, order) => {
  const fake = openFake(1);
  const answers: ((given: GroupSnapshot) => void)[] = [];
  const getSnapshot = () => new Promise<GroupSnapshot>((resolve) => answers.push(resolve));
  const chat = createChatStore({ ...fake.bridge, getSnapshot });
  chat.actions.retry();
  await settle();
  const shown: string[] = [];
  chat.store.subscribe(({ storedDrafts }) => shown.push(storedDrafts.draft));
  for (const which of order) {
    answers[which]?.(snapshot({ draft: which === 0 ? 'old' : 'new' }));
    await settle();
  }
  expect(shown).toEqual(['new']);
});

test('every message that one render needs is looked up, however many there are', async () => {
  const chat = createChatStore(openFake(1).bridge);
  await settle();
  for (let i = 0; i < 250; i += 1) chat.actions.ensureMessageLoaded(`quoted ${i}`);
  await settle();
  expect(chat.store.getState().referencedRows.size).toBe(250);
  chat.close();
});

test('a cached screen shows at once, and is reported as read only with the first snapshot', async () => {
  const fake = openFake(2);
  const chat = createChatStore(fake.bridge, { app: appView(), snapshot: endingWith(1) });
  chat.actions.setViewingEnd(true);
  expect([chat.store.getState().conversation.seq, asked(fake, 'markRead')]).toEqual([1, []]);
  await settle();
  expect(asked(fake, 'markRead')).toEqual([{ group: 'here', seq: 2 }]);
  chat.close();
});

test('the unread divider of a cached screen goes if its messages have been read since', async () => {
  const fake = createFakeBridge({
    snapshot: { ...endingWith(2), unread: { count: 0, first: null } },
  });
  const cached = { ...endingWith(2), unread: { count: 1, first: 2 } };
  const { close, store } = createChatStore(fake.bridge, { app: appView(), snapshot: cached });
  expect(store.getState().attention.dividerIndex).toBe(2);
  await settle();
  expect(store.getState()).toMatchObject({ isCached: false, attention: { dividerIndex: null } });
  close();
});

test('a dialog can close itself after the same command has come again', () => {
  const { actions, close, store } = createChatStore(openFake(1).bridge);
  const dialog = { kind: 'poll' };
  actions.openDialog(dialog);
  actions.openDialog({ kind: 'poll' });
  actions.closeDialog(dialog);
  expect(store.getState().dialog).toBeNull();
  close();
});
