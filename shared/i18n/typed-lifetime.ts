/** Reads the lifetime of messages as people type it, in English or German. Pure. */
import { isLifetime } from '../record/lifetime.ts';

const OFF = /^(?:0|off|no|none|never|aus|nie)$/;

/** The names of each unit, and its length in seconds. */
const UNITS = [
  [/^(?:s|secs?|seconds?|sek|sekunden?)$/, 1],
  [/^(?:m|mins?|minutes?|minuten)$/, 60],
  [/^(?:h|hrs?|hours?|std|stunden?)$/, 3_600],
  [/^(?:d|days?|t|tag|tagen?)$/, 86_400],
  [/^(?:w|wks?|weeks?|wochen?)$/, 7 * 86_400],
  [/^(?:y|yrs?|years?|j|jahr|jahren?)$/, 365 * 86_400],
] as const;

/** At most two decimals, since `1,000` may mean a thousand. */
const PART = /(\d+(?:[.,]\d{1,2})?) ?([a-z]+)\.?,? ?/gy;

/** Seconds, for `7d`, `1.5 hours` or `1h 30m`, and 0 for `off`. Null for any other text, and for a time that no group can choose. */
export function parseLifetime(typed: string): number | null {
  const text = typed.trim().toLowerCase().replaceAll(/\s+/g, ' ');
  if (OFF.test(text)) return 0;
  let [seconds, read] = [0, 0];
  for (const [part, amount = '', unit = ''] of text.matchAll(PART)) {
    const size = UNITS.find(([names]) => names.test(unit))?.[1] ?? Number.NaN;
    seconds += Number(amount.replace(',', '.')) * size;
    read += part.length;
  }
  const whole = seconds > 0 ? Math.max(1, Math.round(seconds)) : seconds;
  return read > 0 && read === text.length && isLifetime(whole) ? whole : null;
}
