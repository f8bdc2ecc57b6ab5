/** Frame times while the conversation in a window scrolls upwards. */
import type { AppDriver } from '../e2e/app/electron-app.ts';

const SCROLL_MS = 5_000;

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
