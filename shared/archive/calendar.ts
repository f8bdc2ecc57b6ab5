/** Dates as the exporting phone showed them. Exports name no time zone, so none is applied. Pure. */
import { DAY_MS } from '../util/durations.ts';

/** `2024-03-05` */
export type LocalDay = string;
/** `2024-03-05 14:07` */
export type LocalTime = string;

export function isLocalTime(time: string): boolean {
  const [, year, month, day] =
    /^([12]\d{3})-(\d\d)-(\d\d) (?:[01]\d|2[0-3]):[0-5]\d$/.exec(time) ?? [];
  return isGregorian(Number(year), Number(month), Number(day));
}

export function twoDigits(value: number): string {
  return value < 10 ? `0${value}` : String(value);
}

/**
 * The Gregorian day of a date as written; null if there is no such day. The year identifies the calendar, because no two supported
 * calendars share a year number since 2009.
 */
export function gregorianDay(year: number, month: number, day: number): LocalDay | null {
  if (month > 12 || day > 31) return null;
  if (year >= 1380 && year < 1430) return toGregorianDay(PERSIAN, [year, month, day]);
  if (year >= 1430 && year < 1500) return toGregorianDay(HIJRI, [year, month, day]);
  const full = gregorianYear(year);
  const isDay = full >= 1970 && full < 2100 && isGregorian(full, month, day);
  return isDay ? `${full}-${twoDigits(month)}-${twoDigits(day)}` : null;
}

function gregorianYear(year: number): number {
  if (year < 52) return 2000 + year;
  // Thailand's Buddhist era, with two digits or four, and Taiwan's Minguo era.
  if (year < 98) return 2500 + year - 543;
  if (year < 200) return 1911 + year;
  return year > 2500 ? year - 543 : year;
}

function isGregorian(year: number, month: number, day: number): boolean {
  const isLeap = year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0);
  const days = [31, isLeap ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31][month - 1] ?? 0;
  return day >= 1 && day <= days;
}

/** Reference points for estimating a date: `firstDay` is the first day of the calendar's `year`, in days since 1970-01-01. */
const PERSIAN = { name: 'persian', year: 1400, firstDay: 18_707, yearDays: 365.2422 };
const HIJRI = { name: 'islamic-umalqura', year: 1443, firstDay: 18_848, yearDays: 354.367 };

/** `Intl` converts only from Gregorian dates, so the days around an estimate are tried. */
function toGregorianDay(
  calendar: typeof PERSIAN,
  date: readonly [number, number, number],
): LocalDay | null {
  const [year, month, day] = date;
  const years = year - calendar.year + (month - 1) / 12;
  const estimate = Math.round(calendar.firstDay + years * calendar.yearDays) + day - 1;
  for (const offset of [0, 1, -1, 2, -2, 3, -3, 4, -4, 5, -5]) {
    const at = (estimate + offset) * DAY_MS;
    if (dateIn(calendar.name, at).join() === date.join())
      return gregorianDay(...dateIn('gregory', at));
  }
  return null;
}

const formats = new Map<string, Intl.DateTimeFormat>();

function dateIn(calendar: string, at: number): readonly [number, number, number] {
  const numeric = { year: 'numeric', month: 'numeric', day: 'numeric' } as const;
  const format =
    formats.get(calendar) ??
    new Intl.DateTimeFormat('en', { ...numeric, calendar, timeZone: 'UTC' });
  formats.set(calendar, format);
  const parts = format.formatToParts(at);
  const part = (wanted: string): number => Number(parts.find(({ type }) => type === wanted)?.value);
  return [part('year'), part('month'), part('day')];
}
