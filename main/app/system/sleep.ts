/**
 * Suspends all peers before the computer sleeps and resumes them when it wakes. It follows the system's power events,
 * and recovers from an announced sleep that never happens.
 */
import type { Logger } from '../../util/logger.ts';
import type { ReleaseSleepLock } from './sleep-inhibitor.ts';
import type { SuspendablePeers } from '../../groups/peer-handle/suspendable-peer.ts';

/** The used part of Electron's powerMonitor. */
export interface PowerMonitor {
  on(event: 'suspend', listener: () => void): unknown;
  on(event: 'resume', listener: () => void): unknown;
  /** Seconds since the last keyboard or mouse input. */
  getSystemIdleTime(): number;
}

/**
 * Interval of the check for user input after a `suspend` event, milliseconds. Input proves that the computer is awake.
 */
const AWAKE_CHECK_MS = 10_000;

/**
 * Suspends the peers before each sleep and resumes them after it. `delaySleep` makes the system wait until they have left
 * their groups. Returns a function that suspends them for a logout; they resume on user input, in case the logout is
 * cancelled.
 */
export function suspendOnSleep(
  monitor: PowerMonitor,
  suspendable: Pick<SuspendablePeers, 'suspend' | 'resume'>,
  delaySleep: () => ReleaseSleepLock,
  logger: Logger,
): () => void {
  let release = delaySleep();
  let awakeCheck: NodeJS.Timeout | undefined;

  const resume = (): void => {
    logger.info('computer-wakes');
    clearInterval(awakeCheck);
    // The previous lock is still held if no sleep happened, and would delay the next one needlessly.
    release();
    release = delaySleep();
    void suspendable.resume();
  };

  const suspend = (): void => {
    logger.info('computer-sleeps');
    clearInterval(awakeCheck);
    // Windows announces some sleeps that never happen, and then sends no `resume`.
    awakeCheck = setInterval(() => {
      if (monitor.getSystemIdleTime() * 1_000 < AWAKE_CHECK_MS) resume();
    }, AWAKE_CHECK_MS);
    const releaseCurrentLock = release;
    void suspendable.suspend().then(releaseCurrentLock);
  };

  monitor.on('suspend', suspend);
  monitor.on('resume', resume);
  return suspend;
}
