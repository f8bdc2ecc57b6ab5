/**
 * Autosaves the visible draft and its reply or edit target: throttled while the user types, and at once when the draft
 * is emptied, the group or topic changes, or the window closes.
 */
import type { DraftTarget, GroupRef } from '../../shared/ipc/contract.ts';
import type { TopicId } from '../../shared/model.ts';
import { topicFilterOf } from './conversation/conversation.ts';
import type { StateStore } from './state-store.ts';
import type { Call, TapJournal } from './tap-journal.ts';

/** Maximum delay before typed text is saved. It bounds what a crash can lose. */
const DRAFT_SAVE_MS = 400;

type DraftCall = Extract<Call, { name: 'saveDraft' | 'saveDraftTarget' }>;

export function createDraftSaver(journal: TapJournal, store: StateStore) {
  /** Pending saves, by their request. */
  const unsaved = new Map<DraftCall['name'], DraftCall>();
  /** The last saves that were sent, until they are answered. */
  const unanswered = new Map<DraftCall['name'], DraftCall>();
  let timer: ReturnType<typeof setTimeout> | undefined;

  async function send(call: DraftCall, isKept: boolean): Promise<void> {
    unanswered.set(call.name, call);
    await (isKept ? journal.keep(call) : journal.ask(call.name, call.args));
    if (unanswered.get(call.name) === call) unanswered.delete(call.name);
  }

  /** A save that may never be delivered is journalled: the window is closing, or its worker has not started. */
  function flush(isClosing = false): void {
    clearTimeout(timer);
    timer = undefined;
    for (const call of new Map([...(isClosing ? unanswered : []), ...unsaved]).values())
      void send(call, isClosing || store.getState().isCached);
    unsaved.clear();
  }

  /** A sent or cleared draft is saved at once, so that it is journalled with its tap. */
  function schedule(
    isEmpty: boolean,
    callIn: (scope: { readonly group: GroupRef; readonly topic?: TopicId }) => DraftCall,
  ): void {
    const { app, conversation } = store.getState();
    if (app.selected === null) return;
    const call = callIn({ group: app.selected, ...topicFilterOf(conversation) });
    unsaved.set(call.name, call);
    if (isEmpty) flush();
    else timer ??= setTimeout(() => flush(), DRAFT_SAVE_MS);
  }

  const unsubscribe = store.subscribe(({ app, conversation }, before) => {
    const isSame =
      app.selected === before.app.selected && conversation.topic === before.conversation.topic;
    if (!isSame) flush();
  });
  const onPageHide = (): void => flush(true);
  window.addEventListener('pagehide', onPageHide);
  return {
    save: (text: string) =>
      schedule(text === '', (scope) => ({ name: 'saveDraft', args: { ...scope, text } })),
    saveDraftTarget: (draftTarget: DraftTarget | null) =>
      schedule(draftTarget === null, (scope) => ({
        name: 'saveDraftTarget',
        args: { ...scope, draftTarget },
      })),
    close: () => {
      flush();
      unsubscribe();
      window.removeEventListener('pagehide', onPageHide);
    },
  };
}
