/** The rules of events. A schedule never affects who is on the list. Pure. */
import type { PersonKey } from '../model.ts';
import type { List } from '../record/list.ts';
import type {
  AnnouncedChange,
  AppliedChange,
  CalendarEvent,
  Schedule,
} from '../record/schedule.ts';
import { isSeries, regularSchedule, regularWallOf, type Series } from './recurrence.ts';
import type { ListEvent } from './seats.ts';
import { comingOccurrences, endedAt, finalOccurrenceOf, isOver } from './series.ts';

/** The notices of older changes show as their authors worded them. */
const CHANGES_KEPT = 20;

/**
 * Applies the schedules among a list's steps, in order. Only the list's `owner` makes it an event. The owner or an admin moves or cancels
 * it, even if the list is closed. What is cancelled stays cancelled: a later change only repeats that. The first schedule decides whether
 * the event is a series. Of a series, a later one changes one occurrence, or brings the end forward.
 */
export function listWithSchedules(list: List, owner: PersonKey, steps: readonly ListEvent[]): List {
  let { event } = list;
  for (const step of steps) {
    if (step.kind !== 'schedule') continue;
    const { asAdmin, author, ending, isCancelled, notice, occurrence, schedule } = step;
    if (author !== owner && !(asAdmin && event !== undefined)) continue;
    if ((occurrence ?? ending) !== undefined && !isSeries(event)) continue;
    const change = { author, isCancelled, notice, schedule };
    if (event === undefined) {
      event = { ...schedule, isCancelled, sequence: 0, changes: [change] };
      continue;
    }
    const [after, applied] = effectOf(event, change, step);
    const changes = [...event.changes, applied].slice(-CHANGES_KEPT);
    event = { ...after, sequence: event.sequence + 1, changes };
  }
  return event === undefined || event === list.event ? list : { ...list, event };
}

/** The event after a change, and the change as far as the rules allow it. */
type Effect = readonly [CalendarEvent, AppliedChange];

function effectOf(
  event: CalendarEvent,
  change: AppliedChange,
  { ending, occurrence }: Pick<AppliedChange, 'ending' | 'occurrence'>,
): Effect {
  if (event.isCancelled) return cancellationOf(event, change);
  const { rule: wanted, ...schedule } = change.schedule;
  const { isCancelled } = change;
  if (!isSeries(event))
    return [
      { ...event, ...schedule, isCancelled },
      { ...change, schedule },
    ];
  if (occurrence !== undefined)
    return effectOnOccurrence(event, { ...change, occurrence, schedule });
  const ended = ending ? endedAt(event, ending) : endedByNumber(event, wanted?.last ?? null);
  const endsWith = finalOccurrenceOf(ended);
  if (isCancelled) return cancellationOf(ended, change);
  // An end that leaves nothing to take place cancels the series.
  if (ending && endsWith?.isCancelled !== false) return cancellationOf(event, change);
  return [ended, { ...change, schedule: scheduleOf(ended), ...(endsWith && { endsWith }) }];
}

function scheduleOf({ end, isAllDay, place, rule, start }: Schedule): Schedule {
  return { end, isAllDay, place, start, ...(rule && { rule }) };
}

function cancellationOf(event: CalendarEvent, change: AppliedChange): Effect {
  return [
    { ...event, isCancelled: true },
    { ...change, isCancelled: true, schedule: scheduleOf(event) },
  ];
}

/** A change can cross an end, and then its occurrence stays away. */
function effectOnOccurrence(
  series: CalendarEvent & Series,
  change: AppliedChange & { readonly occurrence: number },
): Effect {
  const { isCancelled, occurrence, schedule } = change;
  const earlier = series.exceptions?.[occurrence];
  if (earlier?.isCancelled === true) return [series, { ...change, ...earlier }];
  const isRegular =
    occurrence <= (series.rule.last ?? Infinity) && regularWallOf(series, occurrence) !== null;
  if (earlier === undefined ? !isRegular : earlier === null)
    return [series, { ...change, isCancelled: true }];
  const exceptions = { ...series.exceptions, [occurrence]: { isCancelled, schedule } };
  return [
    { ...series, exceptions },
    { ...change, ...(earlier && { before: earlier.schedule }) },
  ];
}

/** The end in a SCHEDULE record takes away all higher numbers, wherever they stand. */
function endedByNumber(series: CalendarEvent & Series, last: number | null) {
  if (last === null || last >= (series.rule.last ?? Infinity)) return series;
  const kept = Object.entries(series.exceptions ?? {}).filter(([number]) => Number(number) <= last);
  return { ...series, exceptions: Object.fromEntries(kept), rule: { ...series.rule, last } };
}

/** A change as its notice tells of it: with the effect that it has had if `event` still knows that, or else as its author has written it. */
export function announcedChangeOf(
  written: AnnouncedChange,
  event?: CalendarEvent,
): AnnouncedChange {
  const applied = event?.changes.findLast(({ notice }) => notice === written.notice);
  const { endsWith, isCancelled, notice, occurrence, schedule } = applied ?? written;
  const before =
    applied &&
    occurrence &&
    isSeries(event) &&
    (applied.before ?? regularSchedule(event, occurrence));
  return {
    isCancelled,
    notice,
    schedule: withoutPlace(schedule),
    ...(occurrence && { occurrence }),
    ...(before && { before: withoutPlace(before) }),
    ...(endsWith && { endsWith: withoutPlace(endsWith) }),
  };
}

function withoutPlace(schedule: Schedule): Schedule {
  return { ...scheduleOf(schedule), place: '' };
}

/** Whether a list belongs in an overview: an event until it is cancelled or over, any other list until it is closed. */
export function isCurrentList({ event, isClosed }: List, now: number, zoneMs?: number): boolean {
  if (event === undefined) return !isClosed;
  if (!isSeries(event)) return !event.isCancelled && !isOver(event, now, zoneMs);
  return comingOccurrences(event, now, zoneMs).some(({ isCancelled }) => !isCancelled);
}
