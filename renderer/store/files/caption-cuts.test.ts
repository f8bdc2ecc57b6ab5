/** A page is closed after each step of sending a file. At the next start the caption is a message or in the field, once. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { err, ok } from '../../../shared/util/result.ts';
import { createFakeBridge } from '../../testing/fake-bridge.ts';
import { snapshot } from '../../testing/samples.ts';
import { createChatStore } from '../chat-store.ts';
import { draftAt } from '../composer/drafts.ts';

const HERE = { group: 'here' };
const CAPTION = 'For the tent';
const REFUSAL = err({ code: 'DISK', message: 'No room.', fatal: false });
/** Longer than a snapshot waits for a replay. */
const LATE_MS = 5_000;

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] }));
afterEach(() => void vi.useRealTimers());

/** What outlasts a page, and the requests that change it. Like the real handlers, these take a tap's id once. */
function createHost() {
  const host = { journal: '', draft: '', isFull: false, isOpen: true, messages: [] };
  const [files, taps] = [new Map(), new Set()];
  const once = (change, answer) => (args) => {
    if (!taps.has(args.tap)) change(args);
    if (args.tap !== undefined) taps.add(args.tap);
    return answer;
  };
  const send = once(({ text }) => host.messages.push(text), ok('m1'));
  const handlers = {
    getSnapshot: () =>
      snapshot({ draft: host.draft, ...(!host.isOpen && { phase: { kind: 'opening' } }) }),
    saveDraft: once(({ text }) => (host.draft = text), null),
    returnToDraft: once(({ text }) => (host.draft = `${text}\n${host.draft}`.trim()), null),
    saveDraftFile: (file) =>
      Boolean(files.set(file.key, { ...file, isWhole: files.get(file.key)?.isWhole === true })),
    addToDraftFile: ({ key }) => files.has(key) && (files.get(key).isWhole = true),
    readDraftFile: () => new Uint8Array(4),
    dropDraftFile: ({ key }) => files.delete(key),
    getDraftFiles: () => structuredClone([...files.values()]),
    findSentFile: ({ tap }) => (taps.has(tap) ? 'm1' : null),
    beginFileImport: () => (host.isFull ? REFUSAL : ok(null)),
    appendToFileImport: () => ok(null),
    sendFile: send,
    sendText: send,
  };
  return Object.assign(host, { handlers });
}

/** Each request takes two steps: its effect, and its answer. The steps that match `late` are overtaken by all others. */
function openPage(host, late = /^$/) {
  const steps = [];
  let isClosed = false;
  const requests = Object.entries(host.handlers).map(([name, handle]) => {
    const ask = (args) =>
      new Promise((resolve) => {
        const run = () => {
          const answer = handle(args);
          steps.push({ name: `answer of ${name}`, run: () => resolve(answer) });
        };
        steps.push({ name, run });
      });
    return [name, ask];
  });
  const write = (text) => void (isClosed || (host.journal = text));
  const fake = createFakeBridge();
  const chat = createChatStore({
    ...fake.bridge,
    ...Object.fromEntries(requests),
    tapStorage: { read: () => host.journal, write },
  });

  /** Resolves with false if nothing is left to do. */
  async function step(): Promise<boolean> {
    if (!host.isOpen && chat.store.getState().phase.kind === 'opening') {
      host.isOpen = true;
      fake.emit('phase-changed', snapshot().phase);
    }
    const prompt = () => steps.findIndex(({ name }) => !late.test(name));
    // Reading a file takes turns of the event loop.
    for (let turn = 0; turn < 4; turn++) await new Promise((resolve) => setImmediate(resolve));
    if (prompt() < 0) await vi.advanceTimersByTimeAsync(LATE_MS);
    const [next] = steps.splice(Math.max(0, prompt()), 1);
    next?.run();
    return next !== undefined;
  }
  return {
    ...chat,
    step,
    async finish() {
      while (await step());
    },
    async end(how) {
      if (how === 'closed') window.dispatchEvent(new Event('pagehide'));
      await Promise.resolve();
      isClosed = true;
      chat.close();
    },
  };
}

/** Resolves with false if the send has ended before the cut. */
async function sendAndCut(host, { cut, how, late, meanwhile }) {
  const page = openPage(host, late);
  await page.finish();
  page.actions.changeDraft(HERE, CAPTION);
  await page.finish();
  page.actions.attachFiles(HERE, [new File(['pegs'], 'list.txt')]);
  void page.actions.sendDraft(HERE, CAPTION);
  let isUnderWay = true;
  for (let taken = 0; taken < cut && isUnderWay; taken++) isUnderWay = await page.step();
  meanwhile?.(page, host);
  await page.end(how);
  return isUnderWay;
}

function removeFile({ actions, store }) {
  for (const { id } of store.getState().draftAttachments) actions.detachFile(id);
}

test.each([
  ['nothing is late', {}],
  ['the changes of the draft are late', { lateAtStart: /^(saveDraft|returnToDraft)$/ }],
  ['the snapshot is late', { lateAtStart: /^getSnapshot/ }],
  ['the snapshot’s answer is late', { lateAtStart: /^answer of getSnapshot/ }],
  [
    'the snapshot is read between the caption’s return and its answer',
    { lateAtStart: /^(getSnapshot|answer of returnToDraft)/ },
  ],
  ['the file is refused', { isFull: true }],
  ['the file is refused before any save is answered', { isFull: true, late: /^answer of save/ }],
  ['the file is removed', { meanwhile: removeFile }],
])('the caption is there once if %s', async (_, { isFull = false, lateAtStart, ...run }) => {
  for (const how of ['closed', 'crashed']) {
    for (let cut = 0, isUnderWay = true; isUnderWay; cut++) {
      const host = Object.assign(createHost(), { isFull });
      isUnderWay = await sendAndCut(host, { ...run, cut, how });
      host.isOpen = false;
      const page = openPage(host, lateAtStart);
      await page.finish();
      const field = draftAt(page.drafts.getState(), HERE).text;
      const texts = [...host.messages, field].filter((text) => text !== '');
      const [stored, { journal }] = [host.draft, host];
      await page.end('crashed');
      const where = `${how} after ${cut} steps`;
      expect({ journal, stored, texts }, where).toEqual({
        journal: '',
        stored: field,
        texts: [CAPTION],
      });
    }
  }
});
