/**
 * Keeps a Linux computer from sleeping for the moment that a goodbye takes. logind waits for programs that
 * hold a delay lock, five seconds at most. Electron holds one as well, but lets go of it as soon as the
 * handler of `suspend` returns, which is before anybody has heard the goodbye.
 *
 * The lock is a file descriptor that comes over D-Bus, and Node cannot receive those. So systemd's own
 * program holds it for us. It runs `cat`, which ends with its input: when we close that, or when this
 * process ends in whatever way.
 */
import { spawn } from 'node:child_process';
import type { Logger } from '../../peer/logger.ts';

/** Lets the computer sleep. */
export type Release = () => void;

const holdLock =
  'exec systemd-inhibit --what=sleep --mode=delay --who=Lockstep --why="Leaving the group" cat';

/**
 * Every program that the app starts inherits Chromium's sockets. With one that kept them, about every fourth
 * window stayed empty where the GPU process could not start: probably Chromium waited for sockets of that
 * process to close. So all are closed first; bash can do that for any number, and plain sh cannot.
 */
const closeInherited =
  'for path in /proc/self/fd/*; do fd=${path##*/}; if ((fd > 2)); then exec {fd}>&-; fi; done';

/** Takes the lock. Where there is no logind, the log says so, and the computer does not wait for the goodbye. */
export function delaySleep(log: Logger): Release {
  if (process.platform !== 'linux') return () => undefined;
  // Detached: Ctrl+C in a terminal is meant for the app, which still has to leave.
  const holder = spawn('bash', ['-c', `${closeInherited}; ${holdLock}`], {
    stdio: ['pipe', 'ignore', 'pipe'],
    detached: true,
  });
  let complaint = '';
  holder.stderr.setEncoding('utf8').on('data', (more: string) => {
    complaint += more;
  });
  const failed = (reason: string): void => log.warn('sleep-not-delayed', { reason });
  holder.once('error', (error) => failed(error.message));
  holder.once('close', (code) => {
    if (code !== null && code > 0) failed(complaint.trim());
  });
  // Writing never happens; closing may find that the program has ended already.
  holder.stdin.on('error', () => undefined);
  return () => holder.stdin.end();
}
