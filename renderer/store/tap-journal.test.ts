/** The journal of taps, alone and in the store. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { namesWith } from '../../shared/ipc/requests.ts';
import { validArgs } from '../../shared/ipc/testing/valid-args.ts';
import { err, ok } from '../../shared/util/result.ts';
import { createFakeBridge } from '../testing/fake-bridge.ts';
import { createChatStore } from './chat-store.ts';
import { TapJournal } from './tap-journal.ts';

const REFUSAL = err({ code: 'BAD_COMMAND', message: 'That topic is closed.', fatal: false });
const HERE = { group: 'here' };
const HELLO = { group: 'here', text: 'Hello', replyTo: null };
const never = () => new Promise(() => undefined);

function memory(text = '') {
  const write = vi.fn((next) => void (text = next));
  return { read: () => text, write, flush: vi.fn() };
}

let ids = 0;

function open(storage, answer: (name: string) => unknown = () => ok('id')) {
  const ask = vi.fn(async (name, _args) => answer(name));
  const journal = new TapJournal({ ask, storage, newId: () => `tap-${++ids}` });
  journal.replay(() => undefined);
  return { asked: ask.mock.calls, journal };
}

async function openChat(tapStorage, own = {}) {
  const fake = createFakeBridge();
  const chat = createChatStore({ ...fake.bridge, tapStorage, ...own });
  onTestFinished(chat.close);
  await expect.poll(() => chat.store.getState().phase.kind).toBe('open');
  return { ...chat, fake };
}

const entriesIn = (storage) => JSON.parse(storage.read() || '[]');

test('a tap and the end of its draft are stored in one write before they are sent, and replayed with their ids', async () => {
  const storage = memory();
  const storedAtSending = [];
  const first = open(storage, () => storedAtSending.push(entriesIn(storage).length) && never());
  storage.write.mockClear();
  void first.journal.ask('sendText', HELLO);
  void first.journal.ask('saveDraft', { group: 'here', text: '' });
  await Promise.resolve();
  expect([storage.write.mock.calls.length, storedAtSending]).toEqual([1, [2, 2]]);
  expect(storage.flush).toHaveBeenCalledOnce();

  const second = open(storage);
  await second.journal.whenReplayed('here');
  expect(second.asked).toEqual(first.asked);
  expect(second.asked.map(([, { tap }]) => tap)).toEqual([`tap-${ids - 2}`, `tap-${ids}`]);
  expect(storage.read()).toBe('');
});

test('each journalled request is replayed as it was sent, with its bytes and its id', async () => {
  const storage = memory();
  const first = open(storage, never);
  const names = namesWith('journalled');
  for (const name of names) void first.journal.ask(name, validArgs(name));
  await Promise.resolve();
  expect(new Set(first.asked.map(([, { tap }]) => tap)).size).toBe(names.length);
  expect(open(storage).asked).toEqual(first.asked);
});

test('an unknown or malformed entry costs only itself', () => {
  const good = { name: 'sendText', args: { ...HELLO, tap: 'good' } };
  const bad = [
    { name: 'later', args: HELLO },
    { name: 'removeMember', args: { group: 'here' } },
    { name: 'react' },
    null,
  ];
  expect(open(memory(JSON.stringify([...bad, good]))).asked).toEqual([[good.name, good.args]]);
});

const POLL = {
  group: 'here',
  text: 'Lunch?',
  style: 'poll',
  isSingle: true,
  options: ['Soup', 'Rice'].map((label) => ({ label, seats: 0 })),
};
const SCHEDULE = { isAllDay: true, start: Date.UTC(2040, 5, 1), end: null, place: 'Hall' };

test.each([
  ['poll', POLL, /^Lunch\?\nSoup\nRice$/],
  ['event', { ...POLL, schedule: SCHEDULE }, /^Lunch\?\n.*2040.*\nHall$/],
])(
  'a refused %s stays in its form, or goes into the draft after a restart',
  async (_, args, typed) => {
    const refusing = (name) => (name === 'sendList' ? REFUSAL : null);
    const live = open(memory(), refusing);
    await live.journal.ask('sendList', args);
    expect(live.asked).toHaveLength(1);

    const storage = memory();
    void open(storage, never).journal.ask('sendList', args);
    await Promise.resolve();
    const { asked, journal } = open(storage, refusing);
    await journal.whenReplayed('here');
    expect(asked[1]).toMatchObject([
      'returnToDraft',
      { group: 'here', text: expect.stringMatching(typed) },
    ]);
    expect(storage.read()).toBe('');
  },
);

test('a draft is not journalled unless it follows a tap of its group', async () => {
  const storage = memory();
  const { asked, journal } = open(storage, never);
  void journal.ask('sendText', HELLO);
  void journal.ask('saveDraft', { group: 'other', text: 'Hm' });
  expect(asked.map(([name]) => name)).toEqual(['sendText', 'saveDraft']);
  expect(entriesIn(storage)).toMatchObject([{ name: 'sendText' }]);
});

test('a refused text is stored until it is back in the draft where it was typed', async () => {
  const storage = memory();
  const { journal } = open(storage, (name) => (name === 'sendText' ? REFUSAL : never()));
  void journal.sendText({ ...HELLO, topic: 'b'.repeat(16) }, undefined);
  const args = { group: 'here', text: 'Hello', tap: expect.any(String) };
  await expect.poll(() => entriesIn(storage)).toEqual([{ name: 'returnToDraft', args }]);
});

function refuse(): never {
  throw new Error('QuotaExceededError');
}

test.each([
  ['missing', undefined],
  ['blocked', { read: refuse, write: refuse, flush: refuse }],
  ['damaged', memory('[{"name":"removeMember","args":{"group":"here"}}]')],
])('a tap is sent if the storage is %s', async (_, storage) => {
  const { asked, journal } = open(storage);
  expect(await journal.ask('sendText', HELLO)).toEqual(ok('id'));
  expect(asked).toMatchObject([['sendText', HELLO]]);
});

test('the texts that an older page has held are replayed', async () => {
  const args = { group: 'here', text: 'Hello' };
  const { asked } = open(
    memory(JSON.stringify([{ kind: 'request', name: 'returnToDraft', args }])),
  );
  expect(asked).toEqual([['returnToDraft', args]]);
});

test('the draft is shown after the replay, with the reason of a refusal', async () => {
  const storage = memory();
  const before = await openChat(storage, { sendText: never });
  void before.actions.sendDraft(HERE, 'Hello');
  await Promise.resolve();

  let draft = '';
  const { snapshot } = before.fake.answers;
  const { store } = await openChat(storage, {
    sendText: () => new Promise((resolve) => void setTimeout(resolve, 0, REFUSAL)),
    returnToDraft: async ({ text }) => (draft = text) && null,
    getSnapshot: async () => ({ ...snapshot, draft }),
  });
  expect(store.getState()).toMatchObject({
    storedDrafts: { draft: 'Hello' },
    warning: REFUSAL.error,
  });
});

test('an edit consumes its stored draft, which returns if it is refused', async () => {
  const storage = memory();
  const { actions } = await openChat(storage, { editMessage: never, saveDraftTarget: never });
  const draftTarget = { kind: 'edit', message: 'm1', text: 'Helo', typed: 'Hello' };
  actions.setDraftTarget(HERE, draftTarget);
  void actions.saveEdit(HERE, 'Hello');
  await Promise.resolve();
  expect(entriesIn(storage)).toMatchObject([
    { name: 'editMessage', ifRefused: { args: { draftTarget } } },
    { name: 'saveDraftTarget', args: { draftTarget: null } },
  ]);
});

test('a caption is journalled with its file', async () => {
  const storage = memory();
  const { actions } = await openChat(storage, { saveDraftFile: never, beginFileImport: never });
  actions.attachFiles(HERE, [new File(['pegs'], 'list.txt')]);
  void actions.sendFiles(HERE, { text: 'For the tent', replyTo: null });
  await Promise.resolve();
  const sending = { text: 'For the tent', tap: expect.any(String) };
  expect(entriesIn(storage)).toMatchObject([{ name: 'saveDraftFile', args: { sending } }]);
});

test('a closing page journals the draft that its worker has not answered', async () => {
  const storage = memory();
  const saveDraft = vi.fn(never);
  const { actions } = await openChat(storage, { saveDraft });
  actions.changeDraft(HERE, '');
  expect([saveDraft.mock.calls.length, storage.read()]).toEqual([1, '']);
  window.dispatchEvent(new Event('pagehide'));
  await Promise.resolve();
  expect(entriesIn(storage)).toMatchObject([{ name: 'saveDraft', args: { text: '' } }]);
});

test('the taps of a group end with the group', async () => {
  const storage = memory();
  const { actions, fake } = await openChat(storage, { sendText: never });
  void actions.sendDraft(HERE, 'Hello');
  await expect.poll(storage.read).toContain('Hello');
  fake.change({ ...fake.answers.app, groups: [], selected: null });
  await expect.poll(storage.read).toBe('');
});

test('a leave that the worker has not got is repeated at the next start', async () => {
  const storage = memory();
  const { actions } = await openChat(storage, { leaveGroup: never });
  void actions.leaveGroup({ group: 'here', wasOpen: true });
  await Promise.resolve();
  const { fake } = await openChat(storage);
  expect(fake.requests).toContainEqual({ name: 'leaveGroup', args: { ...HERE, wasOpen: true } });
});

test.each([0, 1, 2])(
  'forwards are stored in one write, and keep their order if the page closes after %i',
  async (answered) => {
    const storage = memory();
    const arrived = [];
    const arrive = async ({ text }) => arrived.push(text) && ok('id');
    const untilCut = (args) => (arrived.length < answered ? arrive(args) : never());
    const { actions } = await openChat(storage, { forwardText: untilCut, forwardFile: untilCut });
    storage.write.mockClear();
    const messages = [
      { text: 'one', file: null, linkPreview: null },
      { text: 'two', file: 'm2', linkPreview: null },
      { text: 'three', file: null, linkPreview: null },
    ];
    void actions.forwardTo('lab', messages);
    await expect.poll(() => entriesIn(storage)).toHaveLength(3 - answered);
    expect(JSON.parse(storage.write.mock.calls[0][0])).toHaveLength(3);

    const copy = Promise.withResolvers();
    const forwardFile = (args) => copy.promise.then(() => arrive(args));
    const next = await openChat(storage, { forwardText: arrive, forwardFile, sendText: arrive });
    void next.actions.sendDraft({ group: 'lab' }, 'four');
    await new Promise((resolve) => setImmediate(resolve));
    copy.resolve();
    await expect.poll(() => arrived).toEqual(['one', 'two', 'three', 'four']);
    await expect.poll(storage.read).toBe('');
  },
);
