/**
 * When the computer sleeps and wakes: the group is left before and opened again after. It decides from what
 * the system says, and doubts a sleep that never comes.
 */
import type { Logger } from '../../peer/logger.ts';
import type { Release } from './sleep-inhibitor.ts';
import type { SuspendablePeer } from '../../peer/groups/suspendable-peer.ts';

/** What the system says; Electron's powerMonitor. */
export interface PowerMonitor {
  on(event: 'suspend', listener: () => void): unknown;
  on(event: 'resume', listener: () => void): unknown;
  /** Seconds since somebody last used keyboard or mouse. */
  getSystemIdleTime(): number;
}

/** Somebody who uses the computer so long after its goodbye proves that it is awake, milliseconds. */
const doubtMs = 10_000;

/**
 * Leaves the group before each sleep, and comes back after it. `delaySleep` makes the system wait for that. The returned
 * function does the same for an end of the session that somebody may still cancel.
 */
export function leaveForSleep(
  monitor: PowerMonitor,
  suspendable: Pick<SuspendablePeer, 'rest' | 'wake'>,
  delaySleep: () => Release,
  log: Logger,
): () => void {
  let release = delaySleep();
  let doubt: NodeJS.Timeout | undefined;

  const wake = (): void => {
    log.info('computer-wakes');
    clearInterval(doubt);
    // A lock from before may still be held, if no sleep came. It would delay the next sleep for nothing.
    release();
    release = delaySleep();
    void suspendable.wake();
  };

  const rest = (): void => {
    log.info('computer-sleeps');
    clearInterval(doubt);
    // Windows announces some sleeps that never come, and then does not say that they are over.
    doubt = setInterval(() => {
      if (monitor.getSystemIdleTime() * 1_000 < doubtMs) wake();
    }, doubtMs);
    const held = release;
    void suspendable.rest().then(held);
  };

  monitor.on('suspend', rest);
  monitor.on('resume', wake);
  return rest;
}
