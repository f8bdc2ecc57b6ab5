/** Roving tabindex for a list of topics: Tab reaches one of its buttons, and the arrow keys the others. */
import { type FocusEvent, useState } from 'react';

/** The key of the button for the view of all topics. A topic's key is its id. */
export const EVERYTHING = 'everything';

/**
 * `stop` is the key of the button that has the focus, or else `fallback`. Each button carries its key in `data-key`, and `handlers`
 * belong on their container.
 */
export function useTabStop(keys: readonly string[], fallback: string) {
  const [focused, setFocused] = useState('');
  return {
    stop: keys.includes(focused) ? focused : fallback,
    handlers: {
      onFocus: ({ target }: FocusEvent) =>
        setFocused(target.closest<HTMLElement>('[data-key]')?.dataset['key'] ?? ''),
      onBlur: () => setFocused(''),
    },
  };
}

/** The props of the button with this key. */
export function stopProps(key: string, stop: string) {
  return { 'data-key': key, tabIndex: key === stop ? 0 : -1 };
}
