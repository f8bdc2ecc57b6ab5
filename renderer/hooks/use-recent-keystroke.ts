/** Whether the user is typing a message. */
import { useCallback, useRef } from 'react';
import { useListener } from './use-listener.ts';

/** The user counts as typing for this long after a key. */
const TYPING_MS = 5_000;

/** Returns a stable function that reports whether the user is typing a message. It reports false once sending has emptied the input. */
export function useRecentKeystroke(): () => boolean {
  const typed = useRef<{ readonly field: HTMLTextAreaElement; readonly at: number }>(null);
  useListener(document, 'input', ({ target }) => {
    if (target instanceof HTMLTextAreaElement)
      typed.current = { field: target, at: performance.now() };
  });
  return useCallback(() => {
    const { current } = typed;
    return (
      current !== null && current.field.value !== '' && performance.now() - current.at < TYPING_MS
    );
  }, []);
}
