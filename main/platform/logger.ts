/**
 * The structured logger: one JSON object a line, with a kebab-case event name and fields. It writes only to stderr,
 * because stdout belongs to the JSON interface. Never pass it a group id, a private key or the text of a message.
 *
 * Untrusted peers can trigger events and fill their fields. Against log flooding and log injection each event is
 * rate-limited, strings are truncated, and control characters are escaped.
 */
import { writeSync } from 'node:fs';
import type { LogFields, Logger } from '../util/logger.ts';

/** Lines a minute for one event. Further ones are counted, and summarised at the end of the minute. */
const LINES_PER_MINUTE = 100;

/** Longest string in a field, UTF-16 units: enough for a stack trace. */
const TEXT_LENGTH_MAX = 4_000;

/**
 * Characters that JSON leaves unescaped, but terminals and editors interpret: line separators, control codes, bidi
 * overrides.
 */
const UNSAFE_CHARACTERS = /[\u007f-\u009f\u061c\u200b-\u200f\u2028-\u202e\u2060-\u206f\ufeff]/g;

/** From the most to the least verbose; `silent` writes nothing. */
export const LOG_LEVELS = ['debug', 'info', 'warn', 'error', 'silent'] as const;

/** An event's severity; as an option, the lowest one that is written. */
export type LogLevel = (typeof LOG_LEVELS)[number];

export interface LoggerOptions {
  readonly level: LogLevel;
  /** Takes one line with its newline; the default writes to stderr. */
  readonly write?: (line: string) => void;
  /** Milliseconds since 1970 for `time`. */
  readonly now?: () => number;
}

export function isLogLevel(text: string): text is LogLevel {
  return (LOG_LEVELS as readonly string[]).includes(text);
}

export function createLogger(options: LoggerOptions): Logger {
  const write = options.write ?? writeStderr;
  const now = options.now ?? Date.now;
  const writeEvent: WriteEvent = (level, event, fields) => {
    write(lineOf({ time: new Date(now()).toISOString(), level, event, ...fields }));
  };
  const threshold = LOG_LEVELS.indexOf(options.level);
  const isSuppressed = rateLimiter(writeEvent);
  const methodFor =
    (level: LogLevel) =>
    (event: string, fields: LogFields = {}): void => {
      if (LOG_LEVELS.indexOf(level) >= threshold && !isSuppressed(event))
        writeEvent(level, event, fields);
    };
  return {
    debug: methodFor('debug'),
    info: methodFor('info'),
    warn: methodFor('warn'),
    error: methodFor('error'),
  };
}

type WriteEvent = (level: LogLevel, event: string, fields: LogFields) => void;

/**
 * Counts the lines of each event. A minute after the first line it logs how many were suppressed, and resets. Only a
 * minute with suppressed lines needs a timer.
 */
function rateLimiter(writeEvent: WriteEvent): (event: string) => boolean {
  const counts = new Map<string, number>();
  let endsAt = 0;
  let isReportDue = false;
  const report = (): void => {
    const lastMinute = [...counts];
    counts.clear();
    isReportDue = false;
    for (const [event, count] of lastMinute) {
      if (count <= LINES_PER_MINUTE) continue;
      writeEvent('warn', 'more-like-this', { like: event, count: count - LINES_PER_MINUTE });
    }
  };
  return (event) => {
    const now = performance.now();
    if (now >= endsAt && !isReportDue) counts.clear();
    if (counts.size === 0) endsAt = now + 60_000;
    const count = (counts.get(event) ?? 0) + 1;
    counts.set(event, count);
    if (count <= LINES_PER_MINUTE) return false;
    if (!isReportDue) setTimeout(report, endsAt - now).unref();
    isReportDue = true;
    return true;
  };
}

function lineOf(fields: LogFields): string {
  const json = JSON.stringify(fields, (_name, value: unknown) =>
    typeof value === 'string' ? value.slice(0, TEXT_LENGTH_MAX) : value,
  );
  const escaped = (character: string): string =>
    `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return `${json.replaceAll(UNSAFE_CHARACTERS, escaped)}\n`;
}

/** Synchronous, so that the last lines before an exit are not lost. */
function writeStderr(line: string): void {
  try {
    writeSync(2, line);
  } catch {
    // The reader of stderr is gone (EPIPE) or slow (EAGAIN): a log line is never worth a crash.
  }
}
