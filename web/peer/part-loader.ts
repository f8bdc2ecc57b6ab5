/**
 * Loads the lazy chunks of the page and of the worker: build/web-peer.ts turns each `import()` into a call of the global `importPart`.
 * A browser may remember that a URL has failed, so a retry also uses a new one. That does not help if a chunk's own import has failed.
 */
import { sleep } from '../../main/util/clock.ts';

const RETRY_DELAYS_MS = [300, 1_000, 2_000];
const LATE_MS = 15_000;

/** `late`: it is still loading. `failed`: the caller has got a rejection, and its next call starts again. */
export type PartState = 'late' | 'failed' | 'loaded';

export function createPartLoader(
  onState: (url: string, state: PartState) => void,
  load: (url: string) => Promise<unknown> = (url) => import(/* @vite-ignore */ url),
): (url: string) => Promise<unknown> {
  /** Each URL would evaluate the module anew, so all callers share the first success. */
  const parts = new Map<string, Promise<unknown>>();
  let retries = 0;
  const loadWithRetries = (url: string): Promise<unknown> =>
    RETRY_DELAYS_MS.reduce(
      (attempt, ms) =>
        attempt.catch(async () => {
          await sleep(ms);
          return load(url).catch(() => load(`${url}?retry=${++retries}`));
        }),
      load(url),
    );
  const start = async (url: string): Promise<unknown> => {
    const late = setTimeout(() => onState(url, 'late'), LATE_MS);
    try {
      const part = await loadWithRetries(url);
      onState(url, 'loaded');
      return part;
    } catch (error) {
      parts.delete(url);
      onState(url, 'failed');
      throw error;
    } finally {
      clearTimeout(late);
    }
  };
  return (url) => {
    const part = parts.get(url) ?? start(url);
    parts.set(url, part);
    return part;
  };
}
