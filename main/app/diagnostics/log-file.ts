/**
 * The desktop app's log: a rotated file in the data folder that users can send, and stderr for those who start the app
 * in a terminal. There are two files of bounded size, the current one and its predecessor.
 */
import { renameSync, statSync, writeFileSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { makePrivateFolder } from '../../platform/fs/private-folder.ts';
import { retryWhileBusySync } from '../../platform/fs/retry-busy.ts';
import { createLogger, isLogLevel, LOG_LEVELS } from '../../platform/logger.ts';
import type { Logger } from '../../util/logger.ts';

/** Size at which the log is rotated, bytes. Both files together stay below one megabyte. */
const LOG_BYTES_MAX = 480 * 1024;

/** Opens the log of a data root. An unknown `level` falls back to `info`, with a warning. */
export function openDiagnosticLog(root: string, level: string): { logger: Logger; file: string } {
  const folder = join(root, 'logs');
  const file = join(folder, 'lockstep.log');
  makePrivateFolder(folder);
  const append = createRotatingAppender(file, join(folder, 'lockstep.old.log'));
  const write = (line: string): void => {
    ignoreErrors(() => writeSync(2, line));
    append(line);
  };
  const logger = createLogger({ level: isLogLevel(level) ? level : 'info', write });
  if (!isLogLevel(level)) logger.warn('log-level-unknown', { level, known: LOG_LEVELS.join(', ') });
  return { logger, file };
}

/** Returns a function that appends lines to `file` and rotates it to `old` when it is full. */
export function createRotatingAppender(file: string, old: string): (line: string) => void {
  let size = statSync(file, { throwIfNoEntry: false })?.size ?? 0;
  return (line) => {
    if (size >= LOG_BYTES_MAX) {
      ignoreErrors(() => retryWhileBusySync(() => renameSync(file, old)));
      size = 0;
    }
    // If the rotation failed, the file is truncated anyway.
    const flag = size === 0 ? 'w' : 'a';
    ignoreErrors(() => writeFileSync(file, line, { mode: 0o600, flag }));
    size += Buffer.byteLength(line);
  };
}

/** Ignores write errors, such as a closed stderr or a full disk: logging must never throw. */
function ignoreErrors(write: () => void): void {
  try {
    write();
  } catch {
    // The file and stderr are written separately, so the other one may still work.
  }
}
