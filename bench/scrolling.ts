/** Frame times and blank rows while the conversation in a window scrolls upwards. */
import type { AppDriver } from '../e2e/app/electron-app.ts';

const SCROLL_MS = 5_000;
const STATIC_ROWS = 300;

/** A longer frame time means dropped frames. */
export const FRAME_MS = 25;

/** Pixels per wheel event: a fling. */
export const FLING_PIXELS = 400;

/** The share of late frames, percent. */
export function lateShareOf(gaps: readonly number[]): number {
  return (100 * gaps.filter((gap) => gap > FRAME_MS).length) / gaps.length;
}

/** Turns the wheel by `pixels` a step, as fast as the window takes it. Returns the milliseconds between frames. */
export async function scrollUp(app: AppDriver, pixels: number): Promise<readonly number[]> {
  await app.conversation.hover();
  const frames = app.page.evaluate(watchFrames, SCROLL_MS);
  const end = performance.now() + SCROLL_MS;
  while (performance.now() < end) await app.page.mouse.wheel(0, -pixels);
  return frames;
}

/** Of the frames during a {@link scrollUp} that starts now, the share with a spacer or a placeholder in view, percent. */
export function blankShareOf(app: AppDriver): Promise<number> {
  return app.conversation.evaluate(watchBlanks, SCROLL_MS);
}

/** Runs `work` while static copies of the mounted rows stand in for the list: what scrolling costs without any script. */
export async function withStaticRows<T>(app: AppDriver, work: () => Promise<T>): Promise<T> {
  const restore = await app.conversation.evaluateHandle(showCopies, STATIC_ROWS);
  const result = await work();
  await restore.evaluate((call) => call());
  return result;
}

/** Runs in the renderer. The list keeps its size, and so its position. Returns the function that shows it again. */
function showCopies(list: HTMLElement, count: number): () => void {
  const slots = [...list.querySelectorAll('.list-slot:has(> article)')];
  const copy = list.cloneNode() as HTMLElement;
  copy.style.cssText = 'display: block; position: absolute; inset: 0';
  for (let at = 0; at < count; at++) {
    const parts = [...(slots[at % slots.length]?.children ?? [])];
    copy.append(...parts.map((part) => part.cloneNode(true)));
  }
  list.style.visibility = 'hidden';
  list.after(copy);
  copy.scrollTop = copy.scrollHeight;
  return () => {
    copy.remove();
    list.style.visibility = '';
  };
}

/** Runs in the renderer: milliseconds between animation frames. */
async function watchFrames(forMs: number): Promise<readonly number[]> {
  const gaps: number[] = [];
  const next = (): Promise<number> => new Promise((resolve) => requestAnimationFrame(resolve));
  const begun = await next();
  for (let last = begun; last - begun < forMs;) {
    const now = await next();
    gaps.push(now - last);
    last = now;
  }
  return gaps;
}

/** Runs in the renderer. The compositor scrolls the previous frame's rows, so a frame also counts if it has moved beyond those. */
async function watchBlanks(list: HTMLElement, forMs: number): Promise<number> {
  const next = (): Promise<number> => new Promise((resolve) => requestAnimationFrame(resolve));
  /** The least `scrollTop` that shows only loaded rows. */
  const limit = (): number => {
    const { bottom, top } = list.getBoundingClientRect();
    const ends = [...list.querySelectorAll('.list-spacer:first-child, .row-placeholder')]
      .map((blank) => blank.getBoundingClientRect())
      .filter((box) => box.height > 0 && box.top < bottom)
      .map((box) => box.bottom);
    return list.scrollTop + Math.max(...ends) - top;
  };
  let [frames, blanks, before] = [0, 0, -Infinity];
  for (const begun = await next(); (await next()) - begun < forMs; frames++) {
    const now = limit();
    if (list.scrollTop < Math.max(before, now)) blanks++;
    before = now;
  }
  return (100 * blanks) / frames;
}
