/** Date arithmetic for the calendar. Pure. A day is represented by its local start, in milliseconds since 1970. */
import { locale } from '../../shared/i18n/texts.ts';

/** A fixed number of weeks keeps the calendar's height constant. */
const WEEKS = 6;

const DAYS_PER_WEEK = 7;

/** The weeks of a day's month, padded with days of the adjacent months. */
export function weeksAround(day: number): readonly (readonly number[])[] {
  const date = new Date(day);
  const first = new Date(date.getFullYear(), date.getMonth(), 1);
  const before = (first.getDay() - firstWeekday() + DAYS_PER_WEEK) % DAYS_PER_WEEK;
  return Array.from({ length: WEEKS }, (_, week) =>
    Array.from({ length: DAYS_PER_WEEK }, (_, column) =>
      daysAfter(first.getTime(), week * DAYS_PER_WEEK + column - before),
    ),
  );
}

/** Adds calendar days, which may be negative. Allows for daylight saving changes. */
export function daysAfter(day: number, days: number): number {
  const date = new Date(day);
  return new Date(date.getFullYear(), date.getMonth(), date.getDate() + days).getTime();
}

/** The same day of another month, or its last one where that month is shorter. */
export function monthsAfter(day: number, months: number): number {
  const date = new Date(day);
  const year = date.getFullYear();
  const month = date.getMonth() + months;
  const last = new Date(year, month + 1, 0).getDate();
  return new Date(year, month, Math.min(date.getDate(), last)).getTime();
}

export function isSameMonth(a: number, b: number): boolean {
  const first = new Date(a);
  const second = new Date(b);
  return first.getMonth() === second.getMonth() && first.getFullYear() === second.getFullYear();
}

/** A day in the search syntax: `2026-12-24`. */
export function isoDateOf(day: number): string {
  const date = new Date(day);
  const parts = [date.getFullYear(), date.getMonth() + 1, date.getDate()];
  return parts.map((part) => String(part).padStart(2, '0')).join('-');
}

/** Missing from TypeScript's types. Depending on the runtime, the week info is a method or a property. */
type LocaleWithWeekInfo = Intl.Locale & {
  readonly getWeekInfo?: () => { readonly firstDay: number };
  readonly weekInfo?: { readonly firstDay: number };
};

/** The first day of the week in the user's locale; 0 is Sunday. */
function firstWeekday(): number {
  const userLocale: LocaleWithWeekInfo = new Intl.Locale(locale());
  const { firstDay = 1 } = userLocale.getWeekInfo?.() ?? userLocale.weekInfo ?? {};
  return firstDay % DAYS_PER_WEEK;
}
