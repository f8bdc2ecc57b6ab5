/** Tests of persisting and restoring draft attachments. */
import { afterEach, expect, test } from 'vitest';
import { DRAFT_BYTES_MAX, type StoredDraftFile } from '../../../shared/ipc/draft-files.ts';
import type { LockstepBridge } from '../../../shared/ipc/requests.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { err, ok } from '../../../shared/util/result.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { saveDrafts } from '../before-unload.ts';
import { type ChatStore, createChatStore } from '../chat-store.ts';
import { draftAt } from '../composer/drafts.ts';

const HERE = { group: 'here' };

let chat: ChatStore;

afterEach(() => chat.close());

async function open(own: Partial<LockstepBridge> = {}) {
  const fake = createFakeBridge();
  chat = createChatStore({ ...fake.bridge, ...own });
  await expect.poll(() => chat.store.getState().phase.kind).toBe('open');
  return (name: string) =>
    fake.requests.filter((request) => request.name === name).map(({ args }) => args);
}

test('a file over the limit is stored by name only, and restored as one to attach again', async () => {
  const video = new File(['frames'], 'trip.bin');
  Object.defineProperty(video, 'size', { value: DRAFT_BYTES_MAX + 1 });
  const before = await open();
  chat.actions.attachFiles(HERE, [video]);
  await chat.actions.untilFilesStored();
  expect(before('addToDraftFile')).toEqual([]);
  chat.close();

  const stored = { ...(before('saveDraftFile')[0] as StoredDraftFile), isWhole: false };
  const asked = await open({ getDraftFiles: async () => [stored] });
  expect(await chat.actions.sendFiles(HERE, { text: 'Look', replyTo: null })).toBe('Look');
  expect(chat.store.getState().warning?.message).toBe(t.files.unreadable('trip.bin'));
  expect(asked('beginFileImport')).toEqual([]);
  chat.actions.detachFile(chat.store.getState().draftAttachments[0]!.id);
  await expect.poll(() => asked('dropDraftFile')).toEqual([{ group: 'here', key: stored.key }]);
});

const captionsIn = (stored) =>
  stored.flatMap(({ name, sending }) => (sending?.text ? [[name, sending.text]] : []));

test('a caption is stored with the first file only, also after that one is sent', async () => {
  const asked = await open();
  chat.actions.attachFiles(HERE, [new File(['pegs'], 'list.txt'), new File(['poles'], 'more.txt')]);
  await chat.actions.sendFiles(HERE, { text: 'For the tent', replyTo: null });
  expect(captionsIn(asked('saveDraftFile'))).toEqual([['list.txt', 'For the tent']]);
});

/** Starts again with what the earlier run has stored. */
async function restart(before, lost = '', own = {}) {
  await chat.actions.untilFilesStored();
  chat.close();
  const newest = new Map(before('saveDraftFile').map((file) => [file.key, file]));
  return open({
    getDraftFiles: async () =>
      [...newest.values()].map((file) => ({ ...file, isWhole: file.name !== lost })),
    readDraftFile: async () => new Uint8Array(4),
    ...own,
  });
}

const attached = () => chat.store.getState().draftAttachments.map(({ file }) => file.name);
const twoFiles = () => [new File(['pegs'], 'list.txt'), new File(['rope'], 'more.txt')];
const HANGS = { beginFileImport: () => new Promise(() => undefined) };

test('the next start finishes an interrupted send, and leaves the files that were only attached', async () => {
  const replyTo = '01890a5d-ac96-774b-bcce-b302099a8057';
  const before = await open(HANGS);
  chat.actions.attachFiles(HERE, twoFiles());
  void chat.actions.sendFiles(HERE, { text: 'For the tent', replyTo });
  chat.actions.attachFiles(HERE, [new File(['soup'], 'later.txt')]);
  const asked = await restart(before);
  await expect.poll(attached).toEqual(['later.txt']);
  expect(asked('sendFile')).toMatchObject([
    { name: 'list.txt', text: 'For the tent', replyTo },
    { name: 'more.txt', text: '', replyTo: null },
  ]);
});

test('the caption of a file that is removed while it waits survives a restart with the next one', async () => {
  const before = await open(HANGS);
  chat.actions.attachFiles(HERE, twoFiles());
  void chat.actions.sendFiles(HERE, { text: 'For the tent', replyTo: null });
  const [removed] = before('saveDraftFile');
  chat.actions.detachFile(chat.store.getState().draftAttachments[0].id);
  const asked = await restart((name) => before(name).filter(({ key }) => key !== removed.key));
  await expect
    .poll(() => asked('sendFile'))
    .toMatchObject([{ name: 'more.txt', text: 'For the tent' }]);
});

test('a resumed batch stops at a file that is lost, so that no other goes without the caption', async () => {
  const before = await open(HANGS);
  chat.actions.attachFiles(HERE, twoFiles());
  void chat.actions.sendFiles(HERE, { text: 'For the tent', replyTo: null });
  const asked = await restart(before, 'list.txt');
  await expect.poll(() => draftAt(chat.drafts.getState(), HERE).text).toBe('For the tent');
  expect(chat.store.getState().draftAttachments.map(({ sending }) => sending)).toEqual([
    null,
    null,
  ]);
  expect(asked('sendFile')).toEqual([]);
  await expect.poll(() => asked('returnToDraft')).toMatchObject([{ text: 'For the tent' }]);
});

test('a resumed file that is a message already is not sent again, and its caption does not return', async () => {
  const before = await open(HANGS);
  chat.actions.attachFiles(HERE, twoFiles());
  void chat.actions.sendFiles(HERE, { text: 'For the tent', replyTo: null });
  const findSentFile = async ({ tap }) =>
    before('saveDraftFile').find(({ sending }) => sending?.tap === tap).name === 'list.txt'
      ? 'm1'
      : null;
  const asked = await restart(before, 'list.txt', { findSentFile });
  await expect.poll(() => asked('sendFile')).toMatchObject([{ name: 'more.txt', text: '' }]);
  expect([asked('returnToDraft'), draftAt(chat.drafts.getState(), HERE).text]).toEqual([[], '']);
});

test('a send that fails because the app is closing is finished by the next start', async () => {
  const begun = Promise.withResolvers();
  const before = await open({ beginFileImport: () => begun.promise });
  chat.actions.attachFiles(HERE, twoFiles());
  const unsent = chat.actions.sendFiles(HERE, { text: 'For the tent', replyTo: null });
  await saveDrafts();
  begun.resolve(err({ code: 'NOT_READY', message: t.errors.notOpen, fatal: false }));
  expect(await unsent).toBe('');
  const asked = await restart(before);
  await expect.poll(() => asked('sendFile').map(({ text }) => text)).toEqual(['For the tent', '']);
});

test('a quit waits for the files that are being sent, and for no others', async () => {
  const begun = Promise.withResolvers<void>();
  const asked = await open({ beginFileImport: () => begun.promise.then(() => ok(null)) });
  const untilQuit = async () => {
    const detail: Promise<unknown>[] = [];
    window.dispatchEvent(new CustomEvent('beforequit', { detail }));
    await Promise.all(detail);
    return asked('sendFile').length;
  };
  chat.actions.attachFiles(HERE, [new File(['pegs'], 'list.txt'), new File(['poles'], 'more.txt')]);
  expect(await untilQuit()).toBe(0);
  void chat.actions.sendFiles(HERE, { text: '', replyTo: null });
  const sentAtQuit = untilQuit();
  begun.resolve();
  expect(await sentAtQuit).toBe(2);
});
