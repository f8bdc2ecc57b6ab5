/**
 * Formats dates and times for display. Pure: the caller supplies the clock and the time zone. A timestamp from another
 * peer may be any number, so nothing here throws: an invalid one has no day and is shown as unknown.
 */
import { DAY_MS } from '../../shared/util/durations.ts';
import { shiftToLocal, utcFormatOf } from '../../shared/i18n/date-formats.ts';
import { t } from '../../shared/i18n/texts.ts';
import { daysAfter } from './month.ts';

function isTime(at: number): boolean {
  return !Number.isNaN(new Date(at).getTime());
}

/** Formats a valid timestamp as its date and time in UTC. */
export function formatInUtc(at: number, options: Intl.DateTimeFormatOptions): string {
  return utcFormatOf(options).format(at);
}

function formatLocalTime(at: number, options: Intl.DateTimeFormatOptions): string {
  const localTime = shiftToLocal(at);
  return isTime(localTime) ? formatInUtc(localTime, options) : t.dates.unknown;
}

/** Machine-readable ISO 8601; undefined for an invalid timestamp. */
export function isoTime(at: number): string | undefined {
  return isTime(at) ? new Date(at).toISOString() : undefined;
}

/** Start of a timestamp's local day, milliseconds; NaN for an invalid timestamp. */
export function dayOf(at: number): number {
  const date = new Date(at);
  return new Date(date.getFullYear(), date.getMonth(), date.getDate()).getTime();
}

/** “Today”, “Yesterday”, or the whole date. */
export function formatDay(at: number, now: number): string {
  if (dayOf(at) === dayOf(now)) return t.dates.today;
  if (isDayBefore(at, now)) return t.dates.yesterday;
  return formatLocalTime(at, { weekday: 'long', day: 'numeric', month: 'long', year: 'numeric' });
}

/** A compact form for lists: the time if today, “Yesterday”, the weekday if this week, else the date. */
export function formatBrief(at: number, now: number): string {
  const daysAgo = Math.round((dayOf(now) - dayOf(at)) / DAY_MS);
  if (daysAgo === 0) return formatTime(at);
  if (daysAgo === 1) return t.dates.yesterday;
  const isThisWeek = daysAgo > 0 && daysAgo < 7;
  return formatLocalTime(
    at,
    isThisWeek ? { weekday: 'short' } : { day: 'numeric', month: 'short' },
  );
}

/** “Today”, “Yesterday”, “3 Dec”, and with the year if it is another one. */
export function formatShortDay(at: number, now: number): string {
  if (dayOf(at) === dayOf(now)) return t.dates.today;
  if (isDayBefore(at, now)) return t.dates.yesterday;
  return formatDayAndMonth(at, now, 'short');
}

function formatDayAndMonth(at: number, now: number, month: 'short' | 'long'): string {
  const isThisYear = new Date(at).getFullYear() === new Date(now).getFullYear();
  return formatLocalTime(at, { day: 'numeric', month, ...(!isThisYear && { year: 'numeric' }) });
}

/** The short weekday, such as “Thu”. */
export function formatWeekday(at: number): string {
  return formatLocalTime(at, { weekday: 'short' });
}

/** “December 2026”. */
export function formatMonth(at: number): string {
  return formatLocalTime(at, { month: 'long', year: 'numeric' });
}

/** “written yesterday, 07:20”, “written Thu, 07:20”, “written 12 Dec, 07:20”. */
export function formatWritten(at: number, now: number): string {
  return t.dates.written(briefDayInSentence(at, now), formatTime(at));
}

/** A date this close to today is clear without its year. */
const YEARLESS_MS = 180 * DAY_MS;

function briefDayInSentence(at: number, now: number): string {
  if (dayOf(at) === dayOf(now) || isDayBefore(at, now)) return dayInSentence(at, now);
  return Math.abs(now - at) < YEARLESS_MS ? formatBrief(at, now) : formatShortDay(at, now);
}

/** “07:20” on the day on which the message was written, else “yesterday, 07:20”. */
export function formatArrival(at: number, writtenAt: number, now: number): string {
  const time = formatTime(at);
  return dayOf(at) === dayOf(writtenAt) ? time : `${dayInSentence(at, now)}, ${time}`;
}

/** “07:20” for today, “yesterday”, “12 December”: for use within a sentence. */
export function formatSince(at: number, now: number): string {
  return dayOf(at) === dayOf(now) ? formatTime(at) : dayInSentence(at, now);
}

/** The end of a period: “17:20” today, and else “Sat 2 Jan, 17:20”. */
export function formatUntil(at: number, now: number): string {
  if (dayOf(at) === dayOf(now)) return formatTime(at);
  return `${formatLocalTime(at, { weekday: 'short', day: 'numeric', month: 'short' })}, ${formatTime(at)}`;
}

function dayInSentence(at: number, now: number): string {
  if (dayOf(at) === dayOf(now)) return t.dates.sentence.today;
  if (isDayBefore(at, now)) return t.dates.sentence.yesterday;
  return formatDayAndMonth(at, now, 'long');
}

function isDayBefore(at: number, now: number): boolean {
  return dayOf(at) === daysAfter(now, -1);
}

/** Hours and minutes. */
export function formatTime(at: number): string {
  return formatLocalTime(at, { timeStyle: 'short' });
}

/** “26 December 2026 at 19:58”. */
export function formatDateTime(at: number): string {
  return formatLocalTime(at, { dateStyle: 'long', timeStyle: 'short' });
}

/** Full date and time, for a tooltip. */
export function formatFull(at: number): string {
  return formatLocalTime(at, { dateStyle: 'full', timeStyle: 'medium' });
}

/** A timestamp that is valid in a file name: `2026-12-24 18.30.05`. */
export function formatForName(at: number): string {
  const localTime = new Date(shiftToLocal(at));
  return localTime.toISOString().slice(0, 19).replace('T', ' ').replaceAll(':', '.');
}
