/** The zustand store behind the actions, with the only ways to change its state. Each goes through reducer.ts. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import { setAppLanguage } from '../../shared/i18n/texts.ts';
import type { ChatState } from './chat-state.ts';
import { applyEvent, type ChatEvent, INITIAL_STATE, type PlainFields } from './reducer.ts';

export interface StateStore extends StoreApi<ChatState> {
  readonly apply: (event: ChatEvent) => void;
  readonly setFields: (fields: PlainFields) => void;
  /** Shows a warning above the conversation. */
  readonly showWarning: (message: string) => void;
  /** Resolves as soon as the state satisfies `predicate`. */
  readonly waitFor: (predicate: (state: ChatState) => boolean) => Promise<void>;
}

export function createStateStore(): StateStore {
  setAppLanguage(INITIAL_STATE.app.settings.language, navigator.language);
  const store = createStore<ChatState>(() => INITIAL_STATE);
  const apply = (event: ChatEvent): void => {
    const next = applyEvent(store.getState(), event);
    // Switch the language before anything renders with the new state.
    setAppLanguage(next.app.settings.language, navigator.language, next.app.region);
    store.setState(next, true);
  };
  return {
    ...store,
    apply,
    setFields: (fields) => apply({ kind: 'fields-set', ...fields }),
    showWarning: (message) =>
      apply({ kind: 'error-reported', payload: { code: 'NOT_READY', message, fatal: false } }),
    waitFor: (predicate) =>
      new Promise((resolve) => {
        const check = (state: ChatState): void => {
          if (!predicate(state)) return;
          stop();
          resolve();
        };
        const stop = store.subscribe(check);
        check(store.getState());
      }),
  };
}
