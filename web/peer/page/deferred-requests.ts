/**
 * While the renderer shows the cached screen (last-screen.ts), its requests are queued until the worker has opened the group. The
 * texts of queued drafts and messages are also kept in `localStorage`: if the page closes first, the next start puts them back into
 * the draft.
 */
import { tryStorage } from '../../../renderer/store/site-storage.ts';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { Args } from '../../../shared/ipc/requests.ts';
import type { WorkerCall } from '../messages.ts';
import { PAGE_URL } from './document.ts';
import type { WorkerClient } from './worker-client.ts';

export type WorkerPort = Pick<WorkerClient, 'ask' | 'subscribe'>;

const STORAGE_KEY = `lockstep held texts ${PAGE_URL}`;

/** The requests that restore the held texts, in replay order: first the drafts, then the unsent messages, which are put above the draft. */
function deferredTexts(): readonly WorkerCall[] {
  return (
    tryStorage(() => JSON.parse(localStorage.getItem(STORAGE_KEY) ?? '[]') as WorkerCall[]) ?? []
  );
}

function forgetTexts(): void {
  tryStorage(() => localStorage.removeItem(STORAGE_KEY));
}

function holdText(call: WorkerCall): void {
  if (call.kind !== 'request' || !['saveDraft', 'sendText'].includes(call.name)) return;
  const { group, text, topic } = call.args as Args<'saveDraft'>;
  const name = call.name === 'saveDraft' ? 'saveDraft' : 'returnToDraft';
  const replay: WorkerCall = { kind: 'request', name, args: { group, text, topic } };
  const all = deferredTexts();
  const drafts = all.filter((other) => other.kind === 'request' && other.name === 'saveDraft');
  const held = [...drafts, replay, ...all.slice(drafts.length)];
  tryStorage(() => localStorage.setItem(STORAGE_KEY, JSON.stringify(held)));
}

/** Whether texts await restoring. The cached screen must not be shown then, since its draft lacks them. */
export function hasDeferredTexts(): boolean {
  return deferredTexts().length > 0;
}

export async function restoreDeferredTexts(worker: WorkerPort): Promise<void> {
  await Promise.all(deferredTexts().map((call) => worker.ask(call)));
  forgetTexts();
}

/** Wraps the worker so that requests wait until `group` is open. Events from before that are dropped: they would blank the screen. */
export function holdUntilOpen(
  worker: WorkerPort,
  group: GroupRef,
): WorkerPort & { readonly opened: Promise<void> } {
  let isOpen = false;
  const opened = worker.ask({ kind: 'open', group }).then(() => {
    isOpen = true;
    forgetTexts();
  });
  return {
    opened,
    ask(call) {
      if (!isOpen) holdText(call);
      return opened.then(() => worker.ask(call));
    },
    subscribe(listener) {
      const subscribed = opened.then(() => worker.subscribe(listener));
      return () => void subscribed.then((unsubscribe) => unsubscribe());
    },
  };
}
