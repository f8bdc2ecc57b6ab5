/** Waits for a state of the store. */
import type { StoreApi } from 'zustand/vanilla';
import type { ChatState } from './chat-state.ts';

export function whenState(
  store: StoreApi<ChatState>,
  predicate: (state: ChatState) => boolean,
): Promise<void> {
  return new Promise<void>((resolve) => {
    const check = (state: ChatState): void => {
      if (!predicate(state)) return;
      stop();
      resolve();
    };
    const stop = store.subscribe(check);
    check(store.getState());
  });
}
