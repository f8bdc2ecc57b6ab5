/**
 * The structured logger: an event name in kebab-case and fields, one JSON object a line. It writes
 * to stderr only, because stdout belongs to the machine interface. It must never be given a group key,
 * a private key or the text of a message.
 *
 * Strangers cause events, and their words stand in fields. So each event has a bounded number of lines a minute,
 * a text has a bounded length, and no character in it can begin a line or confuse a terminal.
 */
import { writeSync } from 'node:fs';
import type { LogFields, Logger } from '../peer/logger.ts';

/** Lines a minute of one event; then the log counts, and says so at the end of the minute. */
const LINES_A_MINUTE = 100;

/** Longest text of a field, UTF-16 units: room for the stack of a bug. */
const TEXT_LENGTH_MAX = 4_000;

/** What JSON leaves as it is, though terminals and editors obey it: line ends, commands, turned writing. */
const OBEYED = /[\u007f-\u009f\u061c\u200b-\u200f\u2028-\u202e\u2060-\u206f\ufeff]/g;

/** From the most to the least talkative; `silent` writes nothing. */
export const LOG_LEVELS = ['debug', 'info', 'warn', 'error', 'silent'] as const;

/** How important an event is; also the least important one that is written. */
export type LogLevel = (typeof LOG_LEVELS)[number];

/** Where and what to log. */
export interface LoggerOptions {
  readonly level: LogLevel;
  /** Takes one line with its newline; stderr unless a test wants it. */
  readonly write?: (line: string) => void;
  /** Milliseconds since 1970 for `time`. */
  readonly now?: () => number;
}

/** True for one of {@link LOG_LEVELS}. */
export function isLogLevel(text: string): text is LogLevel {
  return (LOG_LEVELS as readonly string[]).includes(text);
}

/** Makes a logger. */
export function createLogger(options: LoggerOptions): Logger {
  const write = options.write ?? writeStderr;
  const now = options.now ?? Date.now;
  const put: Put = (level, event, fields) => {
    write(lineOf({ time: new Date(now()).toISOString(), level, event, ...fields }));
  };
  return loggerWith({ least: LOG_LEVELS.indexOf(options.level), put, isLeftOut: quota(put) }, {});
}

type Put = (level: LogLevel, event: string, fields: LogFields) => void;

/** What a logger and those made of it have in common. */
interface Shared {
  readonly least: number;
  readonly put: Put;
  readonly isLeftOut: (event: string) => boolean;
}

function loggerWith(shared: Shared, base: LogFields): Logger {
  const at =
    (level: LogLevel) =>
    (event: string, fields: LogFields = {}): void => {
      if (LOG_LEVELS.indexOf(level) < shared.least || shared.isLeftOut(event)) return;
      shared.put(level, event, { ...base, ...fields });
    };
  return {
    debug: at('debug'),
    info: at('info'),
    warn: at('warn'),
    error: at('error'),
    with: (fields) => loggerWith(shared, { ...base, ...fields }),
  };
}

/** Counts the lines of each event. A minute after the first one it says how many were left out, and begins anew. */
function quota(put: Put): Shared['isLeftOut'] {
  const asked = new Map<string, number>();
  const endMinute = (): void => {
    const counts = [...asked];
    asked.clear();
    for (const [event, count] of counts) {
      if (count <= LINES_A_MINUTE) continue;
      put('warn', 'more-like-this', { like: event, count: count - LINES_A_MINUTE });
    }
  };
  return (event) => {
    if (asked.size === 0) setTimeout(endMinute, 60_000).unref();
    const count = (asked.get(event) ?? 0) + 1;
    asked.set(event, count);
    return count > LINES_A_MINUTE;
  };
}

function lineOf(fields: LogFields): string {
  const json = JSON.stringify(fields, (_name, value: unknown) =>
    typeof value === 'string' ? value.slice(0, TEXT_LENGTH_MAX) : value,
  );
  const escaped = (character: string): string =>
    `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return `${json.replaceAll(OBEYED, escaped)}\n`;
}

/** Synchronous, so that the last words before an exit are not lost. */
function writeStderr(line: string): void {
  try {
    writeSync(2, line);
  } catch {
    // The reader of stderr is gone (EPIPE) or slow (EAGAIN): a log line is never worth a crash.
  }
}
