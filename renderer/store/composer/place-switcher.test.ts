/** From the tap that leaves a place nothing is sent to it, and nothing that is typed is dropped, however late the answers come. */
import { expect, onTestFinished, test } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { err, ok } from '../../../shared/util/result.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { appView, changeTo, groupCard, keyOf, snapshot } from '../../testing/samples.ts';
import { createChatStore } from '../chat-store.ts';
import { draftAt } from './drafts.ts';
import { belongsTo, shownPlace } from './place.ts';

const TRIP = 'aa'.repeat(8);
const BEN = { who: keyOf(2), name: 'Ben' };
const REFUSAL = err({ code: 'BAD_COMMAND', message: 'No.', fatal: false });
const EDIT = { kind: 'edit', message: 'm1', text: 'Helo', typed: 'Hello' };
const REPLY = { kind: 'reply', message: 'm1' };

const settle = () => new Promise((resolve) => setImmediate(resolve));

/** A window in the group `here`. The `slow` requests are recorded at once, and answered by `answer`. */
async function open(...slow: string[]) {
  const groups = ['here', 'choir', 'ben'].map((ref) => groupCard({ ref, sharedId: `id-${ref}` }));
  const fake = createFakeBridge({ app: appView({ groups }), directChat: ok('ben') });
  const bridge = { ...fake.bridge };
  const chat = createChatStore(bridge);
  onTestFinished(chat.close);
  await settle();
  const waiting = [];
  for (const name of slow)
    bridge[name] = (args) => {
      const usual = fake.bridge[name](args);
      return new Promise((resolve) => waiting.push((given) => resolve(given ?? usual)));
    };
  const place = () => shownPlace(chat.store.getState());
  const draft = () => draftAt(chat.drafts.getState(), place());
  const type = (text: string) => chat.actions.changeDraft(place(), text);
  return {
    ...{ ...chat, draft, fake, place, type },
    say(text: string) {
      type(text);
      void chat.actions.sendDraft(place(), text);
    },
    async answer(given?: unknown) {
      await settle();
      while (waiting.length > 0) {
        waiting.shift()(given);
        await settle();
      }
    },
    asked: (name: string) =>
      fake.requests.filter((request) => request.name === name).map(({ args }) => args),
  };
}

test.each([
  ['the group list', ({ actions }) => actions.selectGroup({ group: 'choir' }), { group: 'choir' }],
  ['a push', ({ actions }) => actions.selectGroup({ group: 'id-ben' }), { group: 'ben' }],
  ['a shortcut', ({ actions }) => actions.run('next-group'), { group: 'choir' }],
  ['a search hit', ({ actions }) => actions.openMessage('choir', 'm1'), { group: 'choir' }],
  [
    'a topic',
    ({ actions }) => actions.selectTopic({ topic: TRIP }),
    { group: 'here', topic: TRIP },
  ],
  [
    'the main process, to a group',
    ({ fake }) => fake.change({ ...fake.answers.app, selected: 'choir' }),
    { group: 'choir' },
  ],
  [
    'the main process, to a topic',
    ({ fake }) => fake.emit('rows-changed', { ...changeTo(), rowGeneration: 9, topic: TRIP }),
    { group: 'here', topic: TRIP },
  ],
])('a text that follows a switch by %s goes to the new place', async (_, go, place) => {
  const chat = await open('getApp', 'getSnapshot', 'selectGroup', 'selectTopic');
  chat.type('For the club');
  go(chat);
  expect(chat.draft().text).toBe('');
  chat.say('Hi');
  await settle();
  expect(chat.asked('sendText')).toEqual([{ ...place, text: 'Hi', replyTo: null }]);
  // The new place's stored draft is untouched, and its unseen messages stay unread.
  expect(chat.asked('saveDraft')).toEqual([{ group: 'here', text: 'For the club' }]);
  expect(chat.asked('markRead')).toEqual([]);
});

test('a snapshot or event from before the tap does not lead back', async () => {
  const chat = await open('getSnapshot');
  chat.actions.retry();
  await settle();
  chat.fake.change({ ...chat.fake.answers.app });
  void chat.actions.selectGroup({ group: 'choir' });
  const shown = new Set();
  chat.store.subscribe(() => shown.add(chat.place().group));
  await chat.answer();
  expect([...shown]).toEqual(['choir']);
});

test('a stored draft waits behind what is typed before the snapshot, and both are saved', async () => {
  const chat = await open('getSnapshot');
  void chat.actions.selectGroup({ group: 'choir' });
  chat.type('new');
  await chat.answer(snapshot({ draft: 'old', draftTarget: REPLY }));
  expect(chat.draft()).toMatchObject({ text: 'new', target: null });
  await expect.poll(() => chat.asked('saveDraft')).toEqual([{ group: 'choir', text: 'old\nnew' }]);
  chat.say('new words');
  await settle();
  expect(chat.asked('sendText')).toEqual([{ group: 'choir', text: 'new words', replyTo: null }]);
  expect(chat.draft()).toMatchObject({ text: 'old', target: REPLY });
  expect(chat.asked('saveDraft').at(-1)).toEqual({ group: 'choir', text: 'old' });
});

test('a stored edit does not take the field from a text that is being typed', async () => {
  const chat = await open('getSnapshot');
  void chat.actions.selectGroup({ group: 'choir' });
  chat.type('new');
  await chat.answer(snapshot({ draftTarget: EDIT }));
  expect(chat.draft()).toMatchObject({ text: 'new', target: null });
  chat.say('new words');
  expect(chat.draft().target).toEqual(EDIT);
});

test.each([
  ['the user goes on', ({ actions }) => actions.selectGroup({ group: 'ben' })],
  ['the page closes', () => window.dispatchEvent(new Event('pagehide'))],
])('what is typed before the snapshot is added to the stored draft if %s', async (_, leave) => {
  const chat = await open('getSnapshot');
  void chat.actions.selectGroup({ group: 'choir' });
  chat.type('new');
  leave(chat);
  await settle();
  expect(chat.asked('returnToDraft')).toEqual([{ group: 'choir', text: 'new' }]);
  expect(chat.asked('saveDraft')).toEqual([]);
});

test('texts for a chat that is being made go to that person, and the draft moves into the chat', async () => {
  const chat = await open('openDirectChat', 'writeToPerson');
  void chat.actions.openDirectChat(BEN);
  const { windowKey } = chat.store.getState();
  chat.say('Hi Ben');
  chat.type('How are');
  await chat.answer();
  const written = { group: 'here', who: BEN.who, text: 'Hi Ben', isDraft: false };
  expect([chat.asked('writeToPerson'), chat.asked('sendText')]).toEqual([[written], []]);
  expect([chat.place(), chat.draft().text]).toEqual([{ group: 'ben' }, 'How are']);
  expect(chat.store.getState()).toMatchObject({ windowKey, phase: { kind: 'open' } });
});

test('if the chat can’t be made its texts stay in the field, also after a visit elsewhere', async () => {
  const chat = await open('openDirectChat', 'writeToPerson');
  void chat.actions.openDirectChat(BEN);
  chat.say('Hi Ben');
  chat.type('How are');
  await chat.answer(REFUSAL);
  expect(chat.draft()).toMatchObject({ text: 'Hi Ben\nHow are', error: 'No.' });
  void chat.actions.selectGroup({ group: 'here' });
  await chat.answer(REFUSAL);
  expect(chat.draft().text).toBe('');
  void chat.actions.openDirectChat(BEN);
  await chat.answer();
  expect([chat.place(), chat.draft().text]).toEqual([{ group: 'ben' }, 'Hi Ben\nHow are']);
  expect(chat.asked('sendText')).toEqual([]);
});

test('a chat that is made after the user has gone on gets its draft, and not the screen', async () => {
  const chat = await open('openDirectChat');
  void chat.actions.openDirectChat(BEN);
  chat.type('Hi Ben');
  void chat.actions.selectGroup({ group: 'choir' });
  await chat.answer();
  expect(chat.place()).toEqual({ group: 'choir' });
  expect(chat.asked('openDirectChat')).toMatchObject([{ inBackground: true }]);
  expect(chat.asked('writeToPerson')).toMatchObject([{ text: 'Hi Ben', isDraft: true }]);
});

test.each([
  ['stays', () => undefined],
  ['has gone on', ({ actions }) => actions.selectGroup({ group: 'here' })],
])('a file waits for a chat that is being made, if the user %s', async (_, go) => {
  const chat = await open('openDirectChat');
  void chat.actions.openDirectChat(BEN);
  chat.actions.attachFiles(chat.place(), [new File(['pegs'], 'list.txt')]);
  chat.say('For the tent');
  expect(chat.draft()).toMatchObject({ text: 'For the tent', error: t.files.notOpenYet });
  void go(chat);
  await settle();
  const state = chat.store.getState();
  expect(belongsTo(state, state.draftAttachments[0], { group: 'here' })).toBe(false);
  expect(chat.asked('saveDraftFile')).toEqual([]);
  await chat.answer();
  const [file] = chat.store.getState().draftAttachments;
  expect(belongsTo(chat.store.getState(), file, { group: 'ben' })).toBe(true);
  expect(chat.asked('saveDraftFile')).toMatchObject([{ group: 'ben', name: 'list.txt' }]);
});

test('saving ends an edit at once, and a refusal brings it back before what was typed since', async () => {
  const chat = await open('editMessage');
  chat.actions.setDraftTarget(chat.place(), EDIT);
  void chat.actions.saveEdit(chat.place(), 'Hello');
  chat.say('Next');
  chat.type('And then');
  await chat.answer(REFUSAL);
  expect(chat.asked('sendText')).toMatchObject([{ text: 'Next' }]);
  expect(chat.draft()).toMatchObject({ target: EDIT, text: 'And then', error: 'No.' });
});

test('a refused edit leaves the field to another one, and its words return to the draft', async () => {
  const chat = await open('editMessage');
  const other = { ...EDIT, message: 'm2' };
  chat.actions.setDraftTarget(chat.place(), EDIT);
  void chat.actions.saveEdit(chat.place(), 'Hello');
  chat.actions.setDraftTarget(chat.place(), other);
  await chat.answer(REFUSAL);
  expect(chat.draft()).toMatchObject({ target: other, text: 'Hello' });
});
