/** Lets the caret stand still while nobody types. Each blink draws a frame, and a window at rest has no other reason to. */

/** The caret blinks for this long after it was last used, milliseconds. */
export const BLINKS_MS = 10_000;

/** Sets `data-caret-rests` on the root of the page whenever that time is over; base.css does the rest. */
export function restCaret(root: HTMLElement): void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const blink = (): void => {
    root.toggleAttribute('data-caret-rests', false);
    clearTimeout(timer);
    timer = setTimeout(() => root.toggleAttribute('data-caret-rests', true), BLINKS_MS);
  };
  for (const kind of ['focusin', 'keydown', 'pointerdown']) {
    root.addEventListener(kind, blink, { capture: true });
  }
}
