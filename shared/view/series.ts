/**
 * A *series* is an event with a rule. Its *occurrences* are numbered from 1 and follow from the rule (recurrence.ts), so the log holds only what
 * people do: picks and changes, each with its occurrence's number. A number only identifies an occurrence: which one comes first, next or last
 * is decided by {@link occurrencesOf}. No clock or zone decides who has a seat. Pure.
 */
import type { List, ListOption, StandingPick } from '../record/list.ts';
import {
  type CalendarEvent,
  EVENT_TIME_MAX,
  OCCURRENCES_MAX,
  type Position,
  type Schedule,
} from '../record/schedule.ts';
import { DAY_MS, HOUR_MS } from '../util/durations.ts';
import { instantOf, wallTimeOf } from '../util/zones.ts';
import {
  isSeries,
  numberAround,
  regularSchedule,
  regularWallOf,
  type Series,
} from './recurrence.ts';

/** How long an event without an end is taken to last. */
const OPEN_END_MS = 6 * HOUR_MS;
/** The offset from UTC of the zone in which a day ends last. */
const LAST_ZONE_MS = -12 * HOUR_MS;
/** More than any zone's offset from UTC, and than any clock change. */
const MARGIN_MS = 2 * DAY_MS;

const BEGINNING: Position = { time: -MARGIN_MS, occurrence: 0 };
const END: Position = { time: EVENT_TIME_MAX + MARGIN_MS, occurrence: 0 };

/** A series with the changes that it has had, if any. */
export type ChangedSeries = Series & Partial<Pick<CalendarEvent, 'exceptions' | 'isCancelled'>>;

interface Occurrence extends Schedule {
  readonly occurrence: number;
  readonly isCancelled: boolean;
}

/** `zoneMs` is the reader's offset from UTC. Without it, an all-day event is over once it is over in every zone. */
export function isOver(schedule: Schedule, now: number, zoneMs = LAST_ZONE_MS): boolean {
  return now >= overAt(schedule, zoneMs);
}

function overAt({ end, isAllDay, start }: Schedule, zoneMs: number): number {
  return isAllDay ? (end ?? start) + DAY_MS - zoneMs : (end ?? start + OPEN_END_MS);
}

/** When a new event is over in every zone, and a series its last occurrence. Infinity for a series without an end. */
export function endOf(schedule: Schedule): number {
  const last = isSeries(schedule) ? finalOccurrenceOf(schedule) : schedule;
  return last === null ? Infinity : overAt(last, LAST_ZONE_MS);
}

/** The occurrence with this number, as it now stands. Null if the series lacks it, or has ended without it. */
export function occurrenceOf(series: ChangedSeries, occurrence: number): Occurrence | null {
  const exception = series.exceptions?.[occurrence];
  const isRegular = exception === undefined && occurrence <= (series.rule.last ?? Infinity);
  const schedule = isRegular ? regularSchedule(series, occurrence) : exception?.schedule;
  const isCancelled = series.isCancelled === true || exception?.isCancelled === true;
  return schedule ? { ...schedule, isCancelled, occurrence } : null;
}

/** Each end of a series sorts its moved days again, and a zone's offset takes a slow call of Intl. */
const midnights = new Map<string, number>();
const MIDNIGHTS_KEPT = 100_000;

function midnightOf(day: number, zone: string): number {
  const key = `${zone} ${day}`;
  if (midnights.size >= MIDNIGHTS_KEPT) midnights.clear();
  const midnight = midnights.get(key) ?? instantOf(day, zone);
  midnights.set(key, midnight);
  return midnight;
}

/** A whole day begins at midnight in the series' zone. */
export function positionOf(
  { rule }: Series,
  { isAllDay, occurrence, start }: Occurrence,
): Position {
  return { time: isAllDay ? midnightOf(start, rule.zone) : start, occurrence };
}

function compare(a: Position, b: Position): number {
  return a.time - b.time || a.occurrence - b.occurrence;
}

/** The occurrences with these numbers, the earliest first. */
export function inOrder(series: ChangedSeries, numbers: readonly string[]): Occurrence[] {
  return numbers
    .flatMap((number) => occurrenceOf(series, Number(number)) ?? [])
    .map((one) => ({ one, position: positionOf(series, one) }))
    .sort((a, b) => compare(a.position, b.position))
    .map(({ one }) => one);
}

/**
 * The occurrences as they now stand, in the order of their starts: the moved ones at their new time, the cancelled ones marked, and none
 * that an end has taken away. It yields those after `from` or, with `step` -1, those before it, backwards.
 */
export function* occurrencesOf(
  series: ChangedSeries,
  from = BEGINNING,
  step: 1 | -1 = 1,
): Generator<Occurrence, void> {
  const { exceptions = {}, rule } = series;
  const isPast = (one: Occurrence, position: Position): boolean =>
    step * compare(positionOf(series, one), position) > 0;
  const changed = inOrder(series, Object.keys(exceptions)).filter((one) => isPast(one, from));
  if (step < 0) changed.reverse();
  const last = rule.last ?? Math.min(OCCURRENCES_MAX, numberAround(series, EVENT_TIME_MAX));
  const near = numberAround(series, from.time - step * MARGIN_MS);
  for (let n = Math.max(1, Math.min(near, last)); n >= 1 && n <= last; n += step) {
    const regular = n in exceptions ? null : occurrenceOf(series, n);
    if (regular === null || !isPast(regular, from)) continue;
    while (changed[0] && isPast(regular, positionOf(series, changed[0])))
      yield* changed.splice(0, 1);
    yield regular;
  }
  yield* changed;
}

/** The nearest occurrence before or after this one; null if there is none. */
export function neighbourOf(
  series: ChangedSeries,
  occurrence: number,
  step: 1 | -1,
): Occurrence | null {
  const from = occurrenceOf(series, occurrence);
  const [nearest = null] = from ? occurrencesOf(series, positionOf(series, from), step) : [];
  return nearest;
}

/** The first or the last occurrence that takes place. If none does, it is the first or the last of the cancelled ones. */
export function outermostOf(series: ChangedSeries, which: 'first' | 'last'): Occurrence | null {
  let cancelled: Occurrence | null = null;
  for (const one of which === 'first' ? occurrencesOf(series) : occurrencesOf(series, END, -1)) {
    if (!one.isCancelled || series.isCancelled === true) return one;
    cancelled ??= one;
  }
  return cancelled;
}

/** The occurrence with which a series ends; null if it has no end. */
export function finalOccurrenceOf(series: ChangedSeries): Occurrence | null {
  return series.rule.last === null ? null : outermostOf(series, 'last');
}

/** The series without the occurrence that `ending` names, and without those that stand after its position. */
export function endedAt<One extends ChangedSeries>(series: One, ending: Position): One {
  const [regular] = occurrencesOf({ ...series, exceptions: {} }, ending, -1);
  const exceptions = { ...series.exceptions, [ending.occurrence]: null };
  for (const one of inOrder(series, Object.keys(exceptions)))
    if (compare(positionOf(series, one), ending) > 0) exceptions[one.occurrence] = null;
  const last = regular?.occurrence ?? 0;
  // The rule already lacks a number above `last`. A mark for each would make every further end slower.
  const kept = Object.entries(exceptions).filter(([n, one]) => one !== null || Number(n) <= last);
  return { ...series, exceptions: Object.fromEntries(kept), rule: { ...series.rule, last } };
}

/** The next occurrence that is not over, after the cancelled ones that come before it. If all are cancelled, there are only those. */
export function comingOccurrences(
  series: ChangedSeries,
  now: number,
  zoneMs?: number,
): readonly Occurrence[] {
  const { end, exceptions = {}, start } = series;
  const from = { time: now - ((end ?? start) - start) - MARGIN_MS, occurrence: 0 };
  // A moved occurrence may last longer than a regular one.
  const begun = inOrder(series, Object.keys(exceptions)).filter(
    (one) => positionOf(series, one).time < from.time,
  );
  const coming: Occurrence[] = [];
  for (const some of [begun, occurrencesOf(series, from)]) {
    for (const one of some) {
      if (isOver(one, now, zoneMs)) continue;
      coming.push(one);
      if (!one.isCancelled || series.isCancelled === true) return coming;
    }
  }
  return coming;
}

/** The day on which an occurrence starts in the series' zone, as its midnight in UTC. */
export function dayIn({ rule }: Series, { isAllDay, start }: Schedule): number {
  return Math.floor((isAllDay ? start : wallTimeOf(start, rule.zone)) / DAY_MS) * DAY_MS;
}

/** The occurrences on `day` and after it. */
export function occurrencesFromDay(series: ChangedSeries, day: number): Iterable<Occurrence> {
  return occurrencesOf(series, { time: instantOf(day, series.rule.zone), occurrence: 0 });
}

/**
 * The occurrence that is on `day`, or else the one that was moved away from it. Of several, one that takes place goes first, and then the
 * day's regular one: the others can still be named by the days that they came from.
 */
export function occurrenceOnDay(series: ChangedSeries, day: number): Occurrence | null {
  const number = numberAround(series, day + DAY_MS - 1);
  const wall = regularWallOf(series, number) ?? Infinity;
  const regular = wall >= day && wall < day + DAY_MS ? occurrenceOf(series, number) : null;
  const onDay: Occurrence[] = [];
  for (const one of occurrencesFromDay(series, day)) {
    if (dayIn(series, one) > day) break;
    onDay.splice(one.occurrence === number ? 0 : Infinity, 0, one);
  }
  return onDay.find(({ isCancelled }) => !isCancelled) ?? onDay[0] ?? regular;
}

/** An occurrence as a list of its own, or without `occurrence` the list itself. */
export function listAt(list: List, occurrence: number | undefined): List | null {
  if (occurrence === undefined) return list;
  const { event: series, occurrences, standing = [], ...plain } = list;
  if (!isSeries(series)) return null;
  const one = occurrenceOf(series, occurrence);
  if (one === null) return null;
  const picked = occurrences?.[occurrence] ?? list.options.map((each) => ({ ...each, by: [] }));
  const options =
    standing.length === 0 ? picked : withStanding(picked, standing, positionOf(series, one));
  const { changes, sequence } = series;
  return { ...plain, options, event: { ...one, changes, sequence } };
}

/** A standing pick takes no limited seat, so that no time decides who has one. */
function withStanding(
  options: readonly ListOption[],
  standing: readonly StandingPick[],
  { time }: Position,
): readonly ListOption[] {
  const answered = new Set(options.flatMap(({ by }) => by));
  const covering = standing.filter(
    ({ since, until, who }) => since <= time && time < (until ?? Infinity) && !answered.has(who),
  );
  return options.map((one) => {
    const people = covering.flatMap(({ option, who }) => (option === one.number ? who : []));
    return one.seats > 0 ? one : { ...one, by: [...new Set([...one.by, ...people])] };
  });
}

/** An occurrence with only its standing picks. */
export function standingListAt(list: List, occurrence: number | undefined): List | null {
  return listAt({ ...list, occurrences: {} }, occurrence);
}

/** The `since` of a standing pick that is made or ended now. It includes an occurrence that has begun and is not over. */
export function standingSince(series: ChangedSeries, now: number, zoneMs?: number): number {
  const next = comingOccurrences(series, now, zoneMs).at(-1);
  return Math.max(0, Math.min(now, next ? positionOf(series, next).time : now));
}

/** The occurrences within two days of `now` on which nobody has picked, so that they have only standing picks. */
export function unpickedListsAround(list: List, now: number): readonly List[] {
  const lists: List[] = [];
  if (!isSeries(list.event)) return lists;
  for (const one of occurrencesOf(list.event, { time: now - MARGIN_MS, occurrence: 0 })) {
    if (one.start > now + MARGIN_MS) break;
    const unpicked = !list.occurrences?.[one.occurrence] && listAt(list, one.occurrence);
    if (unpicked) lists.push(unpicked);
  }
  return lists;
}

/** What stands for a list on a screen: for a series its next occurrence, or else its last one. */
export function presentListOf(list: List, now: number, zoneMs?: number): List {
  const { event } = list;
  if (!isSeries(event)) return list;
  const shown = comingOccurrences(event, now, zoneMs).at(-1) ?? outermostOf(event, 'last');
  return listAt(list, shown?.occurrence) ?? list;
}

/** The lists on which people may stand: the list itself, or those occurrences of a series that have had a pick, the earliest first. */
export function pickedListsOf(list: List): readonly List[] {
  if (!isSeries(list.event)) return [list];
  return inOrder(list.event, Object.keys(list.occurrences ?? {})).flatMap(
    ({ occurrence }) => listAt(list, occurrence) ?? [],
  );
}
