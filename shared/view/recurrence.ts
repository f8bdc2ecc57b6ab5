/** The *regular* occurrences of a series: those that its rule gives, before any is moved or cancelled. Pure. */
import {
  EVENT_TIME_MAX,
  INTERVALS,
  OCCURRENCES_MAX,
  type Rule,
  type Schedule,
} from '../record/schedule.ts';
import { DAY_MS } from '../util/durations.ts';
import { instantOf, wallTimeOf } from '../util/zones.ts';

const WEEK_MS = 7 * DAY_MS;
const STEP_MS: Partial<Record<Rule['every'], number>> = { week: WEEK_MS, fortnight: 2 * WEEK_MS };
/** Every month has this many days. */
export const MONTH_DAYS_MIN = 28;

export type Series = Schedule & { readonly rule: Rule };

export function isSeries<One extends Schedule>(one: One | undefined): one is One & Series {
  return one?.rule !== undefined;
}

function dateAt(wall: number): Date {
  // oxlint-disable-next-line no-restricted-globals -- With an argument it reads no clock.
  return new Date(wall);
}

export function dayOfMonth(wall: number): number {
  return dateAt(wall).getUTCDate();
}

/** 2 on a month's second Tuesday. */
export function weekOfMonth(wall: number): number {
  return Math.ceil(dayOfMonth(wall) / 7);
}

/** The wall time from which the rule counts. */
export function firstWallOf({ isAllDay, rule, start }: Series): number {
  return isAllDay ? start : (rule.wall?.start ?? wallTimeOf(start, rule.zone));
}

/** The wall time that many intervals after `first`. Null if that month lacks the day. */
export function wallAfter(first: number, every: Rule['every'], steps: number): number | null {
  const stepMs = STEP_MS[every];
  if (stepMs !== undefined) return first + steps * stepMs;
  const date = dateAt(first);
  const lastDay = date.setUTCMonth(date.getUTCMonth() + steps + 1, 0);
  if (every === 'month-last-day') return lastDay;
  const lastWeekday = first + Math.floor((lastDay - first) / WEEK_MS) * WEEK_MS;
  if (every === 'month-last-weekday') return lastWeekday;
  const wall =
    every === 'month'
      ? date.setUTCDate(dayOfMonth(first))
      : lastWeekday - (weekOfMonth(lastWeekday) - weekOfMonth(first)) * WEEK_MS;
  return wall <= lastDay ? wall : null;
}

/** The intervals with which a series can begin at this wall time. Few months have a fifth Tuesday, so that one counts only as the last. */
export function intervalsFrom(wall: number): readonly Rule['every'][] {
  return INTERVALS.filter((every) =>
    every === 'month-weekday'
      ? dayOfMonth(wall) <= MONTH_DAYS_MIN
      : wallAfter(wall, every, 0) === wall,
  );
}

/** The number of the week, fortnight or month in which a wall time lies. Earlier numbers are before that time, and later ones after it. */
export function numberAround(series: Series, wall: number): number {
  const first = firstWallOf(series);
  const stepMs = STEP_MS[series.rule.every];
  const monthOf = (date: Date): number => date.getUTCFullYear() * 12 + date.getUTCMonth();
  const steps = stepMs ? (wall - first) / stepMs : monthOf(dateAt(wall)) - monthOf(dateAt(first));
  return Math.floor(steps) + 1;
}

/** When an occurrence begins on the series' clock, wherever the series ends. Null if the rule gives no such occurrence. */
export function regularWallOf(series: Series, occurrence: number): number | null {
  if (occurrence < 1 || occurrence > OCCURRENCES_MAX) return null;
  const wall = wallAfter(firstWallOf(series), series.rule.every, occurrence - 1);
  return wall !== null && wall < EVENT_TIME_MAX ? wall : null;
}

/** An occurrence as the rule has it, wherever the series ends. */
export function regularSchedule(series: Series, occurrence: number): Schedule | null {
  const { end, isAllDay, place, rule } = series;
  const wall = regularWallOf(series, occurrence);
  if (wall === null) return null;
  if (occurrence === 1) return { isAllDay, place, start: series.start, end };
  const start = isAllDay ? wall : instantOf(wall, rule.zone);
  if (end === null) return { isAllDay, place, start, end };
  if (rule.wall === undefined) return { isAllDay, place, start, end: start + end - series.start };
  const length = rule.wall.end - rule.wall.start;
  const byClock = instantOf(wall + length, rule.zone);
  // A start in a skipped hour is an hour late, which may be past the end.
  return { isAllDay, place, start, end: byClock > start ? byClock : start + length };
}

/**
 * A schedule that repeats until the day `until`, or for good. Null if that day is before its start. `typed` has the wall times as the user
 * gave them, which the instants don't tell if the clocks skip them.
 */
export function repeated(
  first: Schedule,
  { every, zone }: Pick<Rule, 'every' | 'zone'>,
  until: number | null,
  typed: { readonly start?: number | undefined; readonly end?: number | undefined } = {},
): Series | null {
  const last = first.end ?? first.start;
  const start = typed.start ?? wallTimeOf(first.start, zone);
  const end = typed.end ?? wallTimeOf(last, zone);
  // In the hour that occurs twice, an end can have an earlier wall time than its start.
  const wall = { start, end: end > start ? end : start + last - first.start };
  const rule = { every, zone, last: null, ...(!first.isAllDay && { wall }) };
  const series = { ...first, rule };
  if (until === null || until >= EVENT_TIME_MAX) return series;
  for (let n = numberAround(series, until + DAY_MS - 1); n > 0; n--) {
    if ((regularWallOf(series, n) ?? Infinity) < until + DAY_MS)
      return { ...first, rule: { ...rule, last: n } };
  }
  return null;
}
