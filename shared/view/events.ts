/** The rules of events. A schedule never affects who is on the list. Pure. */
import type { PersonKey } from '../model.ts';
import type { List } from '../record/list.ts';
import type { CalendarEvent } from '../record/schedule.ts';
import { DAY_MS, HOUR_MS } from '../util/durations.ts';
import type { ListEvent } from './seats.ts';

/** The notices of older changes show as their authors worded them. */
const CHANGES_KEPT = 20;
/** How long an event without an end is taken to last. */
const OPEN_END_MS = 6 * HOUR_MS;
/** The offset from UTC of the zone in which a day ends last. */
const LAST_ZONE_MS = -12 * HOUR_MS;

/**
 * Applies the schedules among a list's steps, in order. Only the list's `owner` makes it an event. The owner or an admin moves or cancels
 * it, even if the list is closed. A cancelled event stays cancelled: a later change only repeats that.
 */
export function listWithSchedules(list: List, owner: PersonKey, steps: readonly ListEvent[]): List {
  let { event } = list;
  for (const step of steps) {
    if (step.kind !== 'schedule') continue;
    const { asAdmin, author, notice } = step;
    if (author !== owner && !(asAdmin && event !== undefined)) continue;
    const cancellation = event?.isCancelled === true ? event.changes.at(-1) : undefined;
    const { isCancelled, schedule } = cancellation ?? step;
    const changes = [...(event?.changes ?? []), { author, isCancelled, notice, schedule }];
    const sequence = event === undefined ? 0 : event.sequence + 1;
    event = { ...schedule, isCancelled, sequence, changes: changes.slice(-CHANGES_KEPT) };
  }
  return event === undefined || event === list.event ? list : { ...list, event };
}

/** `zoneMs` is the reader's offset from UTC. Without it, an all-day event is over once it is over in every zone. */
export function isOver(
  { end, isAllDay, start }: CalendarEvent,
  now: number,
  zoneMs = LAST_ZONE_MS,
): boolean {
  return now >= (isAllDay ? (end ?? start) + DAY_MS - zoneMs : (end ?? start + OPEN_END_MS));
}

/** Whether a list belongs in an overview: an event until it is cancelled or over, any other list until it is closed. */
export function isCurrentList({ event, isClosed }: List, now: number, zoneMs?: number): boolean {
  return event === undefined ? !isClosed : !event.isCancelled && !isOver(event, now, zoneMs);
}
