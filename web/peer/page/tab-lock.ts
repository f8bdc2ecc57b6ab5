/**
 * Only one tab at a time runs the peers: two writers with the same key would contradict each other. Plain http has no Web Locks,
 * so there the tabs coordinate over a BroadcastChannel. A frozen tab cannot answer, but by the time it wakes it has lost its
 * storage lease (platform/storage/indexed-db.ts).
 */

const NAME = 'lockstep';

/** Timeout for another tab to release the lock during a reload, or to reply that it holds the lock. */
const WAIT_MS = 400;

export interface TabLockOptions {
  /** Takes the lock from the tab that holds it. */
  readonly steals: boolean;
  /** Another tab has taken it. */
  readonly onLost: () => void;
}

/** Takes the tab lock; false if another tab holds the lock. It is held until the page ends. */
export function lockTab(options: TabLockOptions): Promise<boolean> {
  return 'locks' in navigator ? acquireWebLock(options) : askOtherTabs(options);
}

function acquireWebLock({ onLost, steals }: TabLockOptions): Promise<boolean> {
  return new Promise((resolve) => {
    let isHeld = false;
    const hold = (lock: Lock | null): Promise<void> | null => {
      isHeld = lock !== null;
      if (!isHeld) return null;
      resolve(true);
      // Release the lock on entering the back-forward cache, because WebKit would otherwise keep it held.
      return new Promise((release) =>
        window.addEventListener('pagehide', ({ persisted }) => persisted && release()),
      );
    };
    const acquire = async (): Promise<void> => {
      await navigator.locks.request(NAME, steals ? { steal: true } : { ifAvailable: true }, hold);
      if (!isHeld)
        await navigator.locks.request(NAME, { signal: AbortSignal.timeout(WAIT_MS) }, hold);
    };
    acquire().catch((error: Error) => {
      if (isHeld) onLost();
      // Blocked storage also blocks locks. Continue as if the lock were held, so that the worker reports the blocked storage.
      else resolve(error.name === 'SecurityError');
    });
  });
}

function askOtherTabs({ onLost, steals }: TabLockOptions): Promise<boolean> {
  const channel = new BroadcastChannel(NAME);
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a BroadcastChannel takes no origin
  const broadcast = (message: 'who' | 'me' | 'taken'): void => channel.postMessage(message);
  return new Promise((resolve) => {
    let isHeld = false;
    const acquire = (): void => {
      isHeld = true;
      broadcast('taken');
      resolve(true);
    };
    const timer = setTimeout(acquire, steals ? 0 : WAIT_MS);
    channel.addEventListener('message', ({ data }: MessageEvent<unknown>) => {
      if (data === 'who') return isHeld ? broadcast('me') : undefined;
      if (data === 'me' && isHeld) return;
      clearTimeout(timer);
      channel.close();
      if (isHeld) onLost();
      else resolve(false);
    });
    if (!steals) broadcast('who');
  });
}
