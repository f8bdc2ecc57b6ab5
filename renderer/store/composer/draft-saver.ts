/** Saves drafts and their reply or edit targets: throttled while the user types, and at once when a draft is emptied. */
import type { DraftTarget } from '../../../shared/ipc/contract.ts';
import { draftArgsOf, type Place, placeKey } from './place.ts';
import type { StateStore } from '../state-store.ts';
import type { Call, TapJournal } from '../tap-journal.ts';

/** Maximum delay before typed text is saved. It bounds what a crash can lose. */
const DRAFT_SAVE_MS = 400;

type DraftCall = Extract<Call, { name: 'saveDraft' | 'saveDraftTarget' }>;

export type DraftSaver = ReturnType<typeof createDraftSaver>;

export function createDraftSaver(journal: TapJournal, store: StateStore) {
  /** Pending saves, by their request and place. */
  const unsaved = new Map<string, DraftCall>();
  /** The last saves that were sent and not journalled, until they are answered. */
  const unanswered = new Map<string, DraftCall>();
  let timer: ReturnType<typeof setTimeout> | undefined;

  async function send(key: string, call: DraftCall, isKept: boolean): Promise<void> {
    // A second entry for the same save would be replayed after a text that has returned to the draft since, and erase it.
    if (isKept || journal.keeps(call)) {
      unanswered.delete(key);
      return void journal.keep(call);
    }
    unanswered.set(key, call);
    await journal.ask(call.name, call.args);
    if (unanswered.get(key) === call) unanswered.delete(key);
  }

  /** A save that may never be delivered is journalled: the window is closing, or its worker has not started. */
  function flush(isClosing = false): void {
    clearTimeout(timer);
    timer = undefined;
    for (const [key, call] of new Map([...(isClosing ? unanswered : []), ...unsaved]))
      void send(key, call, isClosing || store.getState().isCached);
    unsaved.clear();
  }

  /** A sent or cleared draft is saved at once, so that it is journalled with its tap. */
  function schedule(call: DraftCall, isEmpty: boolean): void {
    unsaved.set(`${call.name} ${placeKey(call.args)}`, call);
    if (isEmpty) flush();
    else timer ??= setTimeout(() => flush(), DRAFT_SAVE_MS);
  }

  return {
    saveText: (place: Place, text: string) =>
      schedule({ name: 'saveDraft', args: { ...draftArgsOf(place), text } }, text === ''),
    saveTarget: (place: Place, draftTarget: DraftTarget | null) =>
      schedule(
        { name: 'saveDraftTarget', args: { ...draftArgsOf(place), draftTarget } },
        draftTarget === null,
      ),
    flush,
  };
}
