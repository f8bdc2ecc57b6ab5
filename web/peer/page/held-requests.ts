/**
 * The requests of a renderer that runs on the last screen wait until the worker has opened its group. Meanwhile the texts in
 * them are also in `localStorage`. If the page ends first, they are back in the draft at the next start.
 */
import { ifStored } from '../../../renderer/store/site-storage.ts';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { Args } from '../../../shared/ipc/requests.ts';
import type { Question } from '../messages.ts';
import type { WorkerClient } from './worker-client.ts';

export type WorkerPort = Pick<WorkerClient, 'ask' | 'subscribe'>;

const STORAGE_KEY = `lockstep held texts ${new URL('.', location.href).href}`;

/** In the order of replay: the drafts, and then the messages, which go above them. */
function heldTexts(): readonly Question[] {
  return ifStored(() => JSON.parse(localStorage.getItem(STORAGE_KEY) ?? '[]') as Question[]) ?? [];
}

function forgetTexts(): void {
  ifStored(() => localStorage.removeItem(STORAGE_KEY));
}

function holdText(question: Question): void {
  if (question.kind !== 'request' || !['saveDraft', 'sendMessage'].includes(question.name)) return;
  const { group, text, topic } = question.args as Args<'saveDraft'>;
  const name = question.name === 'saveDraft' ? 'saveDraft' : 'returnToDraft';
  const replay: Question = { kind: 'request', name, args: { group, text, topic } };
  const all = heldTexts();
  const drafts = all.filter((one) => one.kind === 'request' && one.name === 'saveDraft');
  const held = [...drafts, replay, ...all.slice(drafts.length)];
  ifStored(() => localStorage.setItem(STORAGE_KEY, JSON.stringify(held)));
}

/** The last screen would show a draft without them. */
export function hasHeldTexts(): boolean {
  return heldTexts().length > 0;
}

export async function restoreHeldTexts(worker: WorkerPort): Promise<void> {
  await Promise.all(heldTexts().map((question) => worker.ask(question)));
  forgetTexts();
}

/** Also drops the events of the group's opening, which would blank the screen. */
export function holdUntilOpen(worker: WorkerPort, group: GroupRef): WorkerPort {
  let isOpen = false;
  const opened = worker.ask({ kind: 'open', group }).then(() => {
    isOpen = true;
    forgetTexts();
  });
  return {
    ask(question) {
      if (!isOpen) holdText(question);
      return opened.then(() => worker.ask(question));
    },
    subscribe(listener) {
      const subscribed = opened.then(() => worker.subscribe(listener));
      return () => void subscribed.then((unsubscribe) => unsubscribe());
    },
  };
}
