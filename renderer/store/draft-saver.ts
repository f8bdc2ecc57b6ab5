/**
 * Autosaves the visible draft and its reply or edit target: throttled while the user types, and at once when the draft
 * is emptied, the group or topic changes, or the window closes.
 */
import type { DraftTarget, GroupRef } from '../../shared/ipc/contract.ts';
import type { TopicId } from '../../shared/model.ts';
import type { IpcRequests } from './requests.ts';
import { topicFilterOf } from './conversation/conversation.ts';
import type { StateStore } from './state-store.ts';

/** Maximum delay before typed text is saved. It bounds what a crash can lose. */
const DRAFT_SAVE_MS = 400;

export function createDraftSaver(requests: IpcRequests, store: StateStore) {
  /** Pending saves, by the field that they write. */
  const unsaved = new Map<'text' | 'draftTarget', () => Promise<null>>();
  let timer: ReturnType<typeof setTimeout> | undefined;

  function flush(): void {
    clearTimeout(timer);
    timer = undefined;
    for (const save of unsaved.values()) void save();
    unsaved.clear();
  }

  /** A sent or cleared draft is saved at once, so that it cannot reappear after a crash. */
  function schedule(
    field: 'text' | 'draftTarget',
    isEmpty: boolean,
    save: (scope: { readonly group: GroupRef; readonly topic?: TopicId }) => Promise<null>,
  ): void {
    const { app, conversation } = store.getState();
    if (app.selected === null) return;
    const scope = { group: app.selected, ...topicFilterOf(conversation) };
    unsaved.set(field, () => save(scope));
    if (isEmpty) flush();
    else timer ??= setTimeout(flush, DRAFT_SAVE_MS);
  }

  const unsubscribe = store.subscribe(({ app, conversation }, before) => {
    const isSame =
      app.selected === before.app.selected && conversation.topic === before.conversation.topic;
    if (!isSame) flush();
  });
  window.addEventListener('pagehide', flush);
  return {
    save: (text: string) =>
      schedule('text', text === '', (scope) => requests.saveDraft({ ...scope, text })),
    saveDraftTarget: (draftTarget: DraftTarget | null) =>
      schedule('draftTarget', draftTarget === null, (scope) =>
        requests.saveDraftTarget({ ...scope, draftTarget }),
      ),
    close: () => {
      flush();
      unsubscribe();
      window.removeEventListener('pagehide', flush);
    },
  };
}
