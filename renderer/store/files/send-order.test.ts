/** A text follows the files that were sent before it. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { err, ok } from '../../../shared/util/result.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { createChatStore } from '../chat-store.ts';
import { draftAt } from '../composer/drafts.ts';

const HERE = { group: 'here' };
const REFUSAL = err({ code: 'BAD_COMMAND', message: 'No.', fatal: false });

function memory(text = '') {
  return { read: () => text, write: (next) => void (text = next) };
}

/** A chat whose imports wait for `finishImport`. `sent` lists the messages that reach the peer. */
async function openChat(own = {}) {
  const fake = createFakeBridge();
  const sent = [];
  const { promise: imported, resolve: finishImport } = Promise.withResolvers();
  const chat = createChatStore({
    ...fake.bridge,
    beginFileImport: async () => ok(null),
    appendToFileImport: () => imported,
    sendFile: async ({ name }) => sent.push(name) && ok('file'),
    sendText: async ({ text }) => sent.push(text) && ok('text'),
    ...own,
  });
  onTestFinished(chat.close);
  await expect.poll(() => chat.store.getState().phase.kind).toBe('open');
  const { actions, store } = chat;
  return {
    ...{ actions, fake, finishImport, sent, store },
    held: () => store.getState().heldTexts.map(({ text }) => text),
    say: (text, place = HERE) => {
      actions.changeDraft(place, text);
      void actions.sendDraft(place, text);
    },
    typed: () => draftAt(chat.drafts.getState(), HERE).text,
    sendFile: (name, text = '') => {
      actions.attachFiles(HERE, [new File(['text'], name)]);
      void actions.sendFiles(HERE, { text, replyTo: null });
    },
  };
}

test('files and texts keep the order of their taps, and another group’s text does not wait', async () => {
  const chat = await openChat();
  // All taps fall into one millisecond.
  const clock = vi.spyOn(Date, 'now').mockReturnValue(Date.now());
  chat.sendFile('a.pdf');
  chat.say('one');
  chat.sendFile('b.pdf');
  chat.say('two');
  chat.say('elsewhere', { group: 'other' });
  clock.mockRestore();
  await expect.poll(() => [chat.sent, chat.held()]).toEqual([['elsewhere'], ['one', 'two']]);
  chat.finishImport(ok(null));
  await expect.poll(() => chat.sent).toEqual(['elsewhere', 'a.pdf', 'one', 'b.pdf', 'two']);
  await expect.poll(chat.held).toEqual([]);
});

test.each([
  ['the file fails', (chat) => chat.finishImport(REFUSAL), ['one']],
  ['the user sends it now', (chat) => chat.actions.sendHeldTexts(HERE), ['one']],
  [
    'the file is removed, after its caption',
    (chat) => {
      chat.actions.detachFile(chat.store.getState().draftAttachments[0].id);
      chat.finishImport(ok(null));
    },
    ['caption', 'one'],
  ],
])('a text leaves when %s', async (_, act, sent) => {
  const chat = await openChat();
  chat.sendFile('a.pdf', 'caption');
  chat.say('one');
  await expect.poll(chat.held).toEqual(['one']);
  act(chat);
  await expect.poll(() => chat.sent).toEqual(sent);
});

test('a held text that is refused returns to the field', async () => {
  const chat = await openChat({ sendText: async () => REFUSAL });
  chat.sendFile('a.pdf');
  chat.say('one');
  chat.finishImport(ok(null));
  await expect.poll(chat.typed).toBe('one');
  expect(chat.store.getState()).toMatchObject({ heldTexts: [], warning: { message: 'No.' } });
});

test.each([
  ['is stored whole', true, ['a.pdf', 'one', 'two']],
  ['is lost', false, ['one', 'two']],
])('after a restart texts still follow a file that %s', async (_, isWhole, sent) => {
  const tapStorage = memory();
  const first = await openChat({ tapStorage });
  first.sendFile('a.pdf');
  first.say('one');
  await expect.poll(first.held).toEqual(['one']);
  const { args } = first.fake.requests.findLast(({ name }) => name === 'saveDraftFile');

  const second = await openChat({
    tapStorage,
    getDraftFiles: async () => [{ ...args, isWhole }],
    readDraftFile: async () => new TextEncoder().encode('text'),
  });
  // A lost file returns to the group's draft, where this text would become its caption.
  second.say('two', { ...HERE, thread: 'm1' });
  second.finishImport(ok(null));
  await expect.poll(() => second.sent).toEqual(sent);
  await expect.poll(tapStorage.read).toBe('');
});
