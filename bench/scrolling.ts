/** Frame times while the conversation in a window scrolls upwards. */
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
