/**
 * Delays system sleep on Linux until the peers have left their groups. logind waits up to five seconds for holders of a
 * delay lock. Electron holds one too, but releases it when the `suspend` handler returns, before the leave has reached
 * any peer.
 *
 * The lock is a file descriptor passed over D-Bus, which Node cannot receive, so `systemd-inhibit` holds it. That runs
 * `cat`, which exits when its stdin closes: when the lock is released, or when this process ends for any reason.
 */
import { spawn } from 'node:child_process';
import type { Logger } from '../../util/logger.ts';

/** Releases the delay lock. */
export type ReleaseSleepLock = () => void;

const HOLD_LOCK =
  'exec systemd-inhibit --what=sleep --mode=delay --who=Lockstep --why="Leaving the group" cat';

/**
 * Closes inherited file descriptors, because every child inherits Chromium's sockets. With a child that kept them,
 * about one window in four stayed blank where the GPU process could not start, probably because Chromium waited for
 * that process's sockets to close. bash can close any descriptor number; plain sh cannot.
 */
const CLOSE_INHERITED =
  'for path in /proc/self/fd/*; do fd=${path##*/}; if ((fd > 2)); then exec {fd}>&-; fi; done';

/** Takes the delay lock. Without logind it logs a warning, and sleep is not delayed. */
export function delaySleep(logger: Logger): ReleaseSleepLock {
  if (process.platform !== 'linux') return () => undefined;
  // Detached, so that Ctrl+C in a terminal reaches only the app, which needs the lock until its peers have given up their votes.
  const holder = spawn('bash', ['-c', `${CLOSE_INHERITED}; ${HOLD_LOCK}`], {
    stdio: ['pipe', 'ignore', 'pipe'],
    detached: true,
  });
  let stderrText = '';
  holder.stderr.setEncoding('utf8').on('data', (chunk: string) => {
    stderrText += chunk;
  });
  const failed = (reason: string): void => logger.warn('sleep-not-delayed', { reason });
  holder.once('error', (error) => failed(error.message));
  holder.once('close', (code) => {
    if (code !== null && code > 0) failed(stderrText.trim());
  });
  // Nothing is ever written, but closing fails if the child has already exited.
  holder.stdin.on('error', () => undefined);
  return () => holder.stdin.end();
}
