/**
 * Where a desktop app's log goes: into a file in the data folder that a person can send, and to stderr for people who
 * started the app in a terminal. There are two files of bounded size; the older one has what came before.
 */
import { renameSync, statSync, writeFileSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { makePrivateFolder } from '../../platform/fs/private-folder.ts';
import { retryWhileBusySync } from '../../platform/fs/retry-busy.ts';
import { createLogger, isLogLevel, LOG_LEVELS } from '../../platform/logger.ts';
import type { Logger } from '../../peer/logger.ts';

/** A log file that has reached this size is set aside, bytes. Both files together stay below one megabyte. */
const logBytesMax = 480 * 1024;

/** The log of one data root. A `level` that is none means `info`, and the log says so. */
export function openLogFile(root: string, level: string): { log: Logger; file: string } {
  const folder = join(root, 'logs');
  const file = join(folder, 'lockstep.log');
  makePrivateFolder(folder);
  const append = boundedFile(file, join(folder, 'lockstep.old.log'));
  const write = (line: string): void => {
    unlessImpossible(() => writeSync(2, line));
    append(line);
  };
  const log = createLogger({ level: isLogLevel(level) ? level : 'info', write });
  if (!isLogLevel(level)) log.warn('log-level-unknown', { level, known: LOG_LEVELS.join(', ') });
  return { log, file };
}

/** Appends lines to a file; when it is full it takes the place of the old one, and a new one begins. */
export function boundedFile(file: string, old: string): (line: string) => void {
  let size = statSync(file, { throwIfNoEntry: false })?.size ?? 0;
  return (line) => {
    if (size >= logBytesMax) {
      unlessImpossible(() => retryWhileBusySync(() => renameSync(file, old)));
      size = 0;
    }
    // If the file could not be set aside, it begins anew all the same.
    const flag = size === 0 ? 'w' : 'a';
    unlessImpossible(() => writeFileSync(file, line, { mode: 0o600, flag }));
    size += Buffer.byteLength(line);
  };
}

/** Nobody reads stderr, or the disk is full: a log line is never worth an exception. */
function unlessImpossible(write: () => void): void {
  try {
    write();
  } catch {
    // The file and stderr are written one after the other. If one fails, the other may still work.
  }
}
