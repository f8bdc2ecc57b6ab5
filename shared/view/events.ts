/** The rules of events. A schedule never affects who is on the list. Pure. */
import type { PersonKey } from '../model.ts';
import type { List } from '../record/list.ts';
import type { CalendarEvent } from '../record/schedule.ts';
import type { ListEvent } from './seats.ts';
import { comingOccurrences, isOver } from './series.ts';

/** The notices of older changes show as their authors worded them. */
const CHANGES_KEPT = 20;

type Change = CalendarEvent['changes'][number];

/**
 * Applies the schedules among a list's steps, in order. Only the list's `owner` makes it an event. The owner or an admin moves or cancels
 * it, even if the list is closed. What is cancelled stays cancelled: a later change only repeats that. The first schedule decides whether
 * the event is a series. Of a series, a later one changes one occurrence, or brings the end forward.
 */
export function listWithSchedules(list: List, owner: PersonKey, steps: readonly ListEvent[]): List {
  let { event } = list;
  for (const step of steps) {
    if (step.kind !== 'schedule') continue;
    const { asAdmin, author, isCancelled, notice, occurrence, schedule } = step;
    if (author !== owner && !(asAdmin && event !== undefined)) continue;
    if (occurrence !== undefined && event?.rule === undefined) continue;
    const change = { author, isCancelled, notice, schedule, ...(occurrence && { occurrence }) };
    event =
      event === undefined
        ? { ...schedule, isCancelled, sequence: 0, changes: [change] }
        : eventAfter(event, effectOf(change, event));
  }
  return event === undefined || event === list.event ? list : { ...list, event };
}

/** The change as far as the rules allow it. */
function effectOf({ occurrence, ...change }: Change, event: CalendarEvent): Change {
  const { end, isAllDay, place, rule, start } = event;
  const own = { end, isAllDay, place, start, ...(rule && { rule }) };
  if (event.isCancelled) return { ...change, isCancelled: true, schedule: own };
  const { rule: wanted, ...schedule } = change.schedule;
  if (rule === undefined) return { ...change, schedule };
  if (occurrence !== undefined) {
    const earlier = event.exceptions?.[occurrence];
    return { ...change, occurrence, ...(earlier?.isCancelled === true ? earlier : { schedule }) };
  }
  const ends = [rule.last, wanted?.last].flatMap((last) => last ?? []);
  const last = ends.length === 0 ? null : Math.min(...ends);
  return { ...change, schedule: { ...own, rule: { ...rule, last } } };
}

function eventAfter(event: CalendarEvent, change: Change): CalendarEvent {
  const { isCancelled, occurrence, schedule } = change;
  const changed =
    occurrence === undefined
      ? { ...schedule, isCancelled }
      : { exceptions: { ...event.exceptions, [occurrence]: { isCancelled, schedule } } };
  const changes = [...event.changes, change].slice(-CHANGES_KEPT);
  return { ...event, ...changed, sequence: event.sequence + 1, changes };
}

/** Whether a list belongs in an overview: an event until it is cancelled or over, any other list until it is closed. */
export function isCurrentList({ event, isClosed }: List, now: number, zoneMs?: number): boolean {
  if (event === undefined) return !isClosed;
  if (event.rule === undefined) return !event.isCancelled && !isOver(event, now, zoneMs);
  return comingOccurrences(event, now, zoneMs).some(({ isCancelled }) => !isCancelled);
}
