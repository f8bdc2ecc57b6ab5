/**
 * When a person is reminded of an event. An app reminds its own user. A phone may be closed, so its reminder is a record, which the phone
 * itself or a computer writes: that rings like a mention, and tells the other devices that it is done.
 */
import type { PersonKey } from './model.ts';
import { answerOf } from './i18n/event-text.ts';
import type { ValueOf } from './record/declaration.ts';
import type { List } from './record/list.ts';
import { REMINDER } from './record/record-types.ts';
import { valueIn } from './record/record.ts';
import type { Schedule } from './record/schedule.ts';
import { HOUR_MS } from './util/durations.ts';
import { instantOf } from './util/zones.ts';
import { seatedIn } from './view/seats.ts';

/** How many hours before the start a user can be reminded; 0 for never. */
export const LEAD_HOURS = [0, 1, 3, 24] as const;
export type LeadHours = (typeof LEAD_HOURS)[number];
export const DEFAULT_LEAD_HOURS: LeadHours = 3;

/** For its reminder, an all-day event starts at this time of its first day. */
const DAY_BEGINS_MS = 10 * HOUR_MS;

type Start = Pick<Schedule, 'isAllDay' | 'start'>;

/** A device's choice. */
export interface ReminderTerms {
  readonly leadHours: LeadHours;
  readonly zone: string;
}

export type Reminder = ValueOf<typeof REMINDER> & { readonly kind: 'reminder' };

/** A moved event has another key, and so another reminder. */
export function reminderKeyOf({ device, message, start }: Reminder): string {
  return `${message} ${start} ${device}`;
}

/** The people who have a seat, or have said yes. */
export function guestsOf(list: List): readonly PersonKey[] {
  const going = list.options.filter((option) => (answerOf(list, option) ?? 'going') === 'going');
  return [...new Set(going.flatMap(seatedIn))];
}

/** When an event begins, as far as the reminder of a device in `zone` is concerned. */
export function beginningOf({ isAllDay, start }: Start, zone: string): number {
  return isAllDay ? instantOf(start + DAY_BEGINS_MS, zone) : start;
}

/** The time in which a reminder is due; null if none is. Somebody who says yes late gets a shorter lead, and within the shortest none. */
export function reminderPeriodOf(
  event: Start,
  { leadHours, zone }: ReminderTerms,
  pickedAt: number,
): { readonly from: number; readonly until: number } | null {
  const until = beginningOf(event, zone);
  const lead = LEAD_HOURS.findLast(
    (hours) => hours > 0 && hours <= leadHours && until - hours * HOUR_MS > pickedAt,
  );
  return lead === undefined ? null : { from: until - lead * HOUR_MS, until };
}

/** “Tue 18:00”, for a device that may have another zone and language than this one. Empty if this engine knows neither. */
export function describeStart({ isAllDay, start }: Start, locale: string, zone: string): string {
  const options: Intl.DateTimeFormatOptions = isAllDay
    ? { weekday: 'long', timeZone: 'UTC' }
    : { weekday: 'short', hour: 'numeric', minute: '2-digit', timeZone: zone };
  try {
    return new Intl.DateTimeFormat(locale, options).format(start);
  } catch {
    return '';
  }
}

/** Null for other records, and if malformed. */
export function reminderIn(body: Uint8Array): Reminder | null {
  const value = valueIn(REMINDER, body);
  return value && { kind: 'reminder', ...value };
}
