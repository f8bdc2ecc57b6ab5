/**
 * Only one tab at a time runs the peers: two writers with the same key would contradict each other. Plain http has no Web Locks,
 * so there the tabs coordinate over a BroadcastChannel. A frozen tab cannot answer, but by the time it wakes it has lost its
 * storage lease (platform/storage/indexed-db.ts).
 */

const NAME = 'lockstep';

/** How long another tab may take to release the lock at a reload, or to say that it holds it. */
const WAIT_MS = 400;

export interface TabLockOptions {
  /** Takes the lock from the tab that holds it. */
  readonly steals: boolean;
  /** Another tab has taken it. */
  readonly onLost: () => void;
}

/** False if another tab holds the lock. It is held until the page ends. */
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
      // WebKit keeps the locks of a page in its back-forward cache.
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
      // Where storage is blocked, so are locks; the worker finds that out and says so.
      else resolve(error.name === 'SecurityError');
    });
  });
}

function askOtherTabs({ onLost, steals }: TabLockOptions): Promise<boolean> {
  const channel = new BroadcastChannel(NAME);
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a BroadcastChannel takes no origin
  const say = (word: 'who' | 'me' | 'taken'): void => channel.postMessage(word);
  return new Promise((resolve) => {
    let isHeld = false;
    const acquire = (): void => {
      isHeld = true;
      say('taken');
      resolve(true);
    };
    const timer = setTimeout(acquire, steals ? 0 : WAIT_MS);
    channel.addEventListener('message', ({ data }: MessageEvent<unknown>) => {
      if (data === 'who') return isHeld ? say('me') : undefined;
      if (data === 'me' && isHeld) return;
      clearTimeout(timer);
      channel.close();
      if (isHeld) onLost();
      else resolve(false);
    });
    if (!steals) say('who');
  });
}
