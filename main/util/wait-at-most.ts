/** A timeout for waiting on something that may never complete, such as another peer's action. */
import type { Timer } from '#platform/runtime';

/** Resolves when `work` does, or after `ms`. A rejection of `work` is the caller's bug, and propagates. */
export async function waitAtMost(work: Promise<unknown>, ms: number): Promise<void> {
  let timer: Timer | undefined;
  const timeout = new Promise<void>((resolve) => {
    timer = setTimeout(resolve, ms);
  });
  try {
    await Promise.race([work, timeout]);
  } finally {
    clearTimeout(timer);
  }
}
