/**
 * A *series* is an event with a rule. Its *occurrences* are numbered from 1 and follow from the rule, so the log holds only what people
 * do: picks and changes, each with its occurrence's number. No clock or zone decides who has a seat. Pure.
 */
import type { List } from '../record/list.ts';
import {
  type CalendarEvent,
  EVENT_TIME_MAX,
  OCCURRENCES_MAX,
  type Rule,
  type Schedule,
} from '../record/schedule.ts';
import { DAY_MS, HOUR_MS } from '../util/durations.ts';
import { instantOf, wallTimeOf } from '../util/zones.ts';

/** The longest distance between two occurrences whose numbers follow each other. */
const STEP_MS = { week: 7 * DAY_MS, fortnight: 14 * DAY_MS, month: 31 * DAY_MS };
/** How long an event without an end is taken to last. */
const OPEN_END_MS = 6 * HOUR_MS;
/** The offset from UTC of the zone in which a day ends last. */
const LAST_ZONE_MS = -12 * HOUR_MS;

/** `zoneMs` is the reader's offset from UTC. Without it, an all-day event is over once it is over in every zone. */
export function isOver(
  { end, isAllDay, start }: Schedule,
  now: number,
  zoneMs = LAST_ZONE_MS,
): boolean {
  return now >= (isAllDay ? (end ?? start) + DAY_MS - zoneMs : (end ?? start + OPEN_END_MS));
}

function zoneOf({ isAllDay, rule }: Schedule): string {
  return isAllDay || rule === undefined ? 'UTC' : rule.zone;
}

function lastNumberOf({ rule }: Schedule): number {
  return rule === undefined ? 0 : (rule.last ?? OCCURRENCES_MAX);
}

/** Null if that month lacks the day. */
function monthsAfter(wallTime: number, months: number): number | null {
  // oxlint-disable-next-line no-restricted-globals -- With an argument it reads no clock.
  const date = new Date(wallTime);
  const day = date.getUTCDate();
  date.setUTCMonth(date.getUTCMonth() + months);
  return date.getUTCDate() === day ? date.getTime() : null;
}

/** An occurrence as the rule has it. Null if the series lacks it, as a monthly one does in a month without its day. */
export function regularSchedule(series: Schedule, occurrence: number): Schedule | null {
  const { end, isAllDay, place, rule } = series;
  if (rule === undefined || occurrence < 1 || occurrence > lastNumberOf(series)) return null;
  const first = wallTimeOf(series.start, zoneOf(series));
  const steps = occurrence - 1;
  const wall =
    rule.every === 'month' ? monthsAfter(first, steps) : first + steps * STEP_MS[rule.every];
  if (wall === null || wall >= EVENT_TIME_MAX) return null;
  const start = occurrence === 1 ? series.start : instantOf(wall, zoneOf(series));
  return { isAllDay, place, start, end: end === null ? null : start + end - series.start };
}

/** An occurrence as an event of its own. */
export function occurrenceOf(series: CalendarEvent, occurrence: number): CalendarEvent | null {
  const regular = regularSchedule(series, occurrence);
  if (regular === null) return null;
  const exception = series.exceptions?.[occurrence];
  const isCancelled = series.isCancelled || exception?.isCancelled === true;
  const { changes, sequence } = series;
  return { ...(exception?.schedule ?? regular), isCancelled, changes, sequence, occurrence };
}

/** An occurrence as a list of its own. */
export function occurrenceListOf(list: List, occurrence: number): List | null {
  const { occurrences, ...plain } = list;
  const event = list.event === undefined ? null : occurrenceOf(list.event, occurrence);
  const options = occurrences?.[occurrence] ?? list.options.map((one) => ({ ...one, by: [] }));
  return event && { ...plain, options, event };
}

/** The nearest number before or after `occurrence` that the series has; null if there is none. */
export function neighbourOf(series: Schedule, occurrence: number, step: 1 | -1): number | null {
  // No two months in a row lack a day.
  const numbers = [occurrence + step, occurrence + 2 * step];
  return numbers.find((number) => regularSchedule(series, number) !== null) ?? null;
}

/** The regular occurrences from one that starts no later than `time`, if there is such a one. */
function* regularFrom(series: Schedule, time: number): Generator<readonly [number, Schedule]> {
  if (series.rule === undefined) return;
  const passed = Math.floor((time - series.start) / STEP_MS[series.rule.every]);
  const before = Math.max(0, Math.min(passed, lastNumberOf(series)) - 2);
  for (let n = neighbourOf(series, before, 1); n !== null; n = neighbourOf(series, n, 1)) {
    const schedule = regularSchedule(series, n);
    if (schedule !== null) yield [n, schedule];
  }
}

/** The next occurrence that is not over, after the cancelled ones that come before it. If all are cancelled, there are only those. */
export function comingOccurrences(
  series: CalendarEvent,
  now: number,
  zoneMs?: number,
): readonly CalendarEvent[] {
  const { end, exceptions = {}, start } = series;
  const numbers = Object.keys(exceptions).map(Number);
  for (const [n, schedule] of regularFrom(series, now - ((end ?? start) - start))) {
    if (n in exceptions || isOver(schedule, now, zoneMs)) continue;
    numbers.push(n);
    break;
  }
  const coming = numbers
    .flatMap((number) => occurrenceOf(series, number) ?? [])
    .filter((event) => !isOver(event, now, zoneMs))
    .sort((a, b) => a.start - b.start);
  const next = coming.findIndex(({ isCancelled }) => !isCancelled);
  return next < 0 ? coming : coming.slice(0, next + 1);
}

/** What stands for a list on a screen: for a series its next occurrence, or else its last one. */
export function presentListOf(list: List, now: number, zoneMs?: number): List {
  const { event } = list;
  if (event?.rule === undefined) return list;
  const next = comingOccurrences(event, now, zoneMs).at(-1)?.occurrence;
  const last = neighbourOf(event, lastNumberOf(event) + 1, -1);
  return occurrenceListOf(list, next ?? last ?? 1) ?? list;
}

/** The lists on which people may stand: the list itself, or those occurrences of a series that have had a pick. */
export function pickedListsOf(list: List): readonly List[] {
  if (list.event?.rule === undefined) return [list];
  return Object.keys(list.occurrences ?? {}).flatMap(
    (number) => occurrenceListOf(list, Number(number)) ?? [],
  );
}

/** The list itself without `occurrence`. */
export function listAt(list: List, occurrence: number | undefined): List | null {
  return occurrence === undefined ? list : occurrenceListOf(list, occurrence);
}

/** The day on which an occurrence starts in the series' zone, as its midnight in UTC. */
export function dayIn(series: Schedule, { isAllDay, start }: Schedule): number {
  const wall = isAllDay ? start : wallTimeOf(start, series.rule?.zone ?? 'UTC');
  return Math.floor(wall / DAY_MS) * DAY_MS;
}

/** The number of the last regular occurrence on or before `day`; null if the series begins later. */
export function lastNumberUntil(series: Schedule, day: number): number | null {
  let last: number | null = null;
  for (const [n, schedule] of regularFrom(series, day)) {
    if (dayIn(series, schedule) > day) break;
    last = n;
  }
  return last;
}

/** The occurrence that is on `day`, or else the one that was moved away from it. */
export function occurrenceOnDay(series: CalendarEvent, day: number): CalendarEvent | null {
  const regular = lastNumberUntil(series, day) ?? 0;
  const numbers = [regular, ...Object.keys(series.exceptions ?? {}).map(Number)];
  const isOnDay = (schedule: Schedule | null): boolean =>
    schedule !== null && dayIn(series, schedule) === day;
  const found = numbers.map((number) => occurrenceOf(series, number)).find(isOnDay);
  return (
    found ?? (isOnDay(regularSchedule(series, regular)) ? occurrenceOf(series, regular) : null)
  );
}

/** A schedule that repeats until the day `until`, or for good. Null if that day is before its start. */
export function repeated(
  first: Schedule,
  { every, zone }: Omit<Rule, 'last'>,
  until: number | null,
): Schedule | null {
  const series = { ...first, rule: { every, zone, last: null } };
  if (until === null) return series;
  const last = lastNumberUntil(series, until);
  return last === null ? null : { ...first, rule: { every, zone, last } };
}

/** The last regular occurrence; null for a series without an end. */
export function lastScheduleOf(series: Schedule): Schedule | null {
  const last = series.rule?.last ?? null;
  return last === null ? null : regularSchedule(series, neighbourOf(series, last + 1, -1) ?? 1);
}
