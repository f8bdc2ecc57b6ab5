/** Hides from the app the keys of an IME composition, such as Enter to confirm a Japanese word or Escape to drop it. */

/** The key code of a press that an input method has handled. */
const IME_KEY_CODE = 229;

/**
 * Keeps IME key events from all listeners that are added later, including those of libraries. Returns a function that
 * removes the filter.
 */
export function suppressImeKeys(): () => void {
  const suppress = (event: KeyboardEvent): void => {
    // Safari ends the composition before it reports the key that ended it. Only the key code identifies that key press.
    // oxlint-disable-next-line typescript/no-deprecated -- nothing replaces it in Safari
    const isHandled = event.isComposing || event.keyCode === IME_KEY_CODE;
    // Outside a field nothing is composed yet, and the key moves the focus to the composer.
    if (isHandled && isFormField(event.target)) event.stopImmediatePropagation();
  };
  window.addEventListener('keydown', suppress, { capture: true });
  return () => window.removeEventListener('keydown', suppress, { capture: true });
}

export function isFormField(target: EventTarget | null): boolean {
  return target instanceof Element && target.closest('input, textarea, select') !== null;
}
