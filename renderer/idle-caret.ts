/**
 * Stops the caret from blinking while the user is idle. Each blink paints a frame, and an idle window paints nothing
 * else.
 */

/** The caret blinks for this long after it was last used. */
export const BLINKS_MS = 10_000;

/** Sets `data-caret-rests` on the root element after {@link BLINKS_MS} of inactivity; base.css stops the blinking. */
export function stopCaretWhenIdle(root: HTMLElement): void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const blink = (): void => {
    root.toggleAttribute('data-caret-rests', false);
    clearTimeout(timer);
    timer = setTimeout(() => root.toggleAttribute('data-caret-rests', true), BLINKS_MS);
  };
  for (const kind of ['focusin', 'keydown', 'input', 'pointerdown']) {
    root.addEventListener(kind, blink, { capture: true });
  }
}
