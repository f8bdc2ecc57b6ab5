/**
 * Autosaves the visible draft and its reply or edit target: throttled while the user types, and at once when the draft
 * is emptied, the group or topic changes, or the window closes.
 */
import type { StoreApi } from 'zustand/vanilla';
import type { DraftTarget } from '../../shared/ipc/contract.ts';
import type { IpcRequests } from './requests.ts';
import type { ChatState } from './chat-state.ts';
import { topicFilterOf } from './conversation/conversation.ts';

/** Maximum delay before typed text is saved. It bounds what a crash can lose. */
const DRAFT_SAVE_MS = 400;

interface DraftSaver {
  readonly save: (text: string) => void;
  readonly saveDraftTarget: (draftTarget: DraftTarget | null) => void;
  readonly close: () => void;
}

export function createDraftSaver(
  requests: Pick<IpcRequests, 'saveDraftTarget' | 'saveDraft'>,
  store: StoreApi<ChatState>,
): DraftSaver {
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
  function keep(what: 'text' | 'draftTarget', isGone: boolean, save: () => Promise<null>): void {
    unsaved.set(what, save);
    if (isGone) flush();
    else timer ??= setTimeout(flush, DRAFT_SAVE_MS);
  }

  const unsubscribe = store.subscribe(({ app, conversation }, before) => {
    const isSame =
      app.selected === before.app.selected && conversation.topic === before.conversation.topic;
    if (!isSame) flush();
  });
  window.addEventListener('pagehide', flush);
  return {
    save: (text) => {
      const { app, conversation } = store.getState();
      const group = app.selected;
      if (group === null) return;
      keep('text', text === '', () =>
        requests.saveDraft({ group, text, ...topicFilterOf(conversation) }),
      );
    },
    saveDraftTarget: (draftTarget) => {
      const { app, conversation } = store.getState();
      const group = app.selected;
      if (group === null) return;
      keep('draftTarget', draftTarget === null, () =>
        requests.saveDraftTarget({ group, draftTarget, ...topicFilterOf(conversation) }),
      );
    },
    close: () => {
      flush();
      unsubscribe();
      window.removeEventListener('pagehide', flush);
    },
  };
}
