/** Waiting with an end: for what others have to do, and may never do. */
import type { Timer } from '#platform/runtime';

/** Waits for `work`, but no longer than `ms`; a failure of it is the caller's bug and passes on. */
export async function withTimeout(work: Promise<unknown>, ms: number): Promise<void> {
  let timer: Timer | undefined;
  const late = new Promise<void>((resolve) => {
    timer = setTimeout(resolve, ms);
  });
  try {
    await Promise.race([work, late]);
  } finally {
    clearTimeout(timer);
  }
}
