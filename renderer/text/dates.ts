/**
 * Times and days as people read them. Pure: the clock and the time zone are the caller's. A time that somebody else
 * sent may be any number, and nothing here throws for one: what is no time has no day, and is called unknown.
 */
import { locale, t } from '../../shared/i18n/texts.ts';

function isTime(at: number): boolean {
  return !Number.isNaN(new Date(at).getTime());
}

/**
 * They take long to make, and every row asks for some. A format keeps the time zone that it was made in, so these are all
 * made for UTC.
 */
const formats = new Map<string, Intl.DateTimeFormat>();

function inWords(at: number, options: Intl.DateTimeFormatOptions): string {
  // The time at which a clock in UTC shows what one shows here.
  const here = at - new Date(at).getTimezoneOffset() * 60_000;
  if (!isTime(here)) return t.dates.unknown;
  const written = locale();
  const name = written + JSON.stringify(options);
  const format =
    formats.get(name) ?? new Intl.DateTimeFormat(written, { ...options, timeZone: 'UTC' });
  formats.set(name, format);
  return format.format(here);
}

/** For machines that read the page; undefined for what is no time. */
export function isoTime(at: number): string | undefined {
  return isTime(at) ? new Date(at).toISOString() : undefined;
}

/** Start of the local day of a time, milliseconds: equal for times of the same day, NaN for what is no time. */
export function dayOf(at: number): number {
  const date = new Date(at);
  return new Date(date.getFullYear(), date.getMonth(), date.getDate()).getTime();
}

/** “Today”, “Yesterday”, or the whole date. */
export function formatDay(at: number, now: number): string {
  if (dayOf(at) === dayOf(now)) return t.dates.today;
  if (isDayBefore(at, now)) return t.dates.yesterday;
  return inWords(at, {
    weekday: 'long',
    day: 'numeric',
    month: 'long',
    year: 'numeric',
  });
}

/** The time of today, the weekday of this week, or the date: as short as a list needs it. */
export function formatBrief(at: number, now: number): string {
  const daysAgo = Math.round((dayOf(now) - dayOf(at)) / 86_400_000);
  if (daysAgo === 0) return formatTime(at);
  const isThisWeek = daysAgo > 0 && daysAgo < 7;
  return inWords(at, isThisWeek ? { weekday: 'short' } : { day: 'numeric', month: 'short' });
}

/** “Today”, “Yesterday”, “3 Dec”, and with the year if it is another one. */
export function formatShortDay(at: number, now: number): string {
  if (dayOf(at) === dayOf(now)) return t.dates.today;
  if (isDayBefore(at, now)) return t.dates.yesterday;
  const isThisYear = new Date(at).getFullYear() === new Date(now).getFullYear();
  return inWords(at, {
    day: 'numeric',
    month: 'short',
    ...(!isThisYear && { year: 'numeric' }),
  });
}

/** “Thu”. */
export function formatWeekday(at: number): string {
  return inWords(at, { weekday: 'short' });
}

/** “December 2026”. */
export function formatMonth(at: number): string {
  return inWords(at, { month: 'long', year: 'numeric' });
}

/** “written yesterday, 07:20”, “written 12 December, 07:20”. */
export function formatWritten(at: number, now: number): string {
  return t.dates.written(dayInSentence(at, now), formatTime(at));
}

/** “07:20” on the day on which the message was written, else “yesterday, 07:20”. */
export function formatArrival(at: number, writtenAt: number, now: number): string {
  const time = formatTime(at);
  return dayOf(at) === dayOf(writtenAt) ? time : `${dayInSentence(at, now)}, ${time}`;
}

/** “07:20” for today, “yesterday”, “12 December”: in the middle of a sentence. */
export function formatSince(at: number, now: number): string {
  return dayOf(at) === dayOf(now) ? formatTime(at) : dayInSentence(at, now);
}

function dayInSentence(at: number, now: number): string {
  if (dayOf(at) === dayOf(now)) return t.dates.sentence.today;
  if (isDayBefore(at, now)) return t.dates.sentence.yesterday;
  const isThisYear = new Date(at).getFullYear() === new Date(now).getFullYear();
  return inWords(at, {
    day: 'numeric',
    month: 'long',
    ...(!isThisYear && { year: 'numeric' }),
  });
}

function isDayBefore(at: number, now: number): boolean {
  const before = new Date(dayOf(now));
  before.setDate(before.getDate() - 1);
  return dayOf(at) === before.getTime();
}

/** Hours and minutes. */
export function formatTime(at: number): string {
  return inWords(at, { timeStyle: 'short' });
}

/** Everything, for a tooltip. */
export function formatFull(at: number): string {
  return inWords(at, { dateStyle: 'full', timeStyle: 'medium' });
}

/** A time that can stand in the name of a file: `2026-12-24 18.30.05`. */
export function formatForName(at: number): string {
  const here = new Date(at - new Date(at).getTimezoneOffset() * 60_000);
  return here.toISOString().slice(0, 19).replace('T', ' ').replaceAll(':', '.');
}

/** When the local day after that of a time begins. */
export function dayAfter(at: number): number {
  const next = new Date(dayOf(at));
  next.setDate(next.getDate() + 1);
  return next.getTime();
}
