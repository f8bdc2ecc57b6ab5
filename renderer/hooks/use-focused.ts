/** Whether the window is visible and has the focus. */
import { useSyncExternalStore } from 'react';

export function useFocused(): boolean {
  return useSyncExternalStore(subscribeFocus, isFocused);
}

function isFocused(): boolean {
  return document.visibilityState === 'visible' && document.hasFocus();
}

function subscribeFocus(onChange: () => void): () => void {
  window.addEventListener('focus', onChange);
  window.addEventListener('blur', onChange);
  document.addEventListener('visibilitychange', onChange);
  return () => {
    window.removeEventListener('focus', onChange);
    window.removeEventListener('blur', onChange);
    document.removeEventListener('visibilitychange', onChange);
  };
}
