/**
 * An event is a list with a *schedule*: its time and place. The schedule is a record of its own.
 *
 *     a schedule   list 16 · has notice? 1 · (notice 16) · cancelled? 1 · all day? 1 · start 8 · has end? 1 · (end 8) · place
 */
import type { MessageId, PersonKey } from '../model.ts';
import { decodeWhole } from '../protocol/wire/byte-reader.ts';
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { decodeUtf8, encodeUtf8 } from '../protocol/wire/utf8.ts';
import { DAY_MS } from '../util/durations.ts';

/** Longest place, UTF-8 bytes. It has room for an address and the link to a map. */
export const PLACE_BYTES_MAX = 1_000;
/** The start of the year 3000. */
export const EVENT_TIME_MAX = 32_503_680_000_000;

export interface Schedule {
  /** If set, `start` and `end` are the first and the last day, each as its midnight in UTC. They are the same days in every zone. */
  readonly isAllDay: boolean;
  /** Milliseconds since 1970. */
  readonly start: number;
  readonly end: number | null;
  /** Empty if there is none. */
  readonly place: string;
}

/** Makes a list an event, moves the event, or cancels it. */
export interface ScheduleChange {
  readonly message: MessageId;
  readonly schedule: Schedule;
  readonly isCancelled: boolean;
  /** The reply with which the same author tells the group of the change; null for a new event. */
  readonly notice: MessageId | null;
}

/** An event at one point of the conversation. */
export interface CalendarEvent extends Schedule {
  readonly isCancelled: boolean;
  /** The number of changes so far: iCalendar's SEQUENCE. */
  readonly sequence: number;
  /** The newest changes, from which a reader's app words their notices in its own zone and language. */
  readonly changes: readonly (Omit<ScheduleChange, 'message'> & { readonly author: PersonKey })[];
}

/** Returns why the schedule is invalid, or null if it is valid. */
export function scheduleProblem({ end, isAllDay, place, start }: Schedule): string | null {
  const times = [start, end ?? start];
  if (!times.every((time) => Number.isInteger(time) && time >= 0 && time < EVENT_TIME_MAX))
    return 'an event lies in the years 1970 to 2999';
  if (isAllDay && times.some((time) => time % DAY_MS !== 0))
    return 'an all-day event has no time of day';
  if (end !== null && end < start) return 'the event ends before it starts';
  if (/[^\P{Cc}\n]|\p{Surrogate}/u.test(place))
    return 'a place is well-formed text without control characters';
  return encodeUtf8(place).length > PLACE_BYTES_MAX
    ? `a place has at most ${PLACE_BYTES_MAX} bytes`
    : null;
}

export function isSameSchedule(a: Schedule, b: Schedule): boolean {
  return a.isAllDay === b.isAllDay && a.start === b.start && a.end === b.end && a.place === b.place;
}

export function encodeScheduleChange({
  isCancelled,
  message,
  notice,
  schedule,
}: ScheduleChange): Uint8Array {
  const w = new ByteWriter();
  w.uuid(message);
  w.u8(notice === null ? 0 : 1);
  if (notice !== null) w.uuid(notice);
  w.u8(isCancelled ? 1 : 0);
  w.u8(schedule.isAllDay ? 1 : 0);
  w.u53(schedule.start);
  w.u8(schedule.end === null ? 0 : 1);
  if (schedule.end !== null) w.u53(schedule.end);
  w.bytes(encodeUtf8(schedule.place));
  return w.take();
}

/** Null if malformed. */
export function decodeScheduleChange(content: Uint8Array): ScheduleChange | null {
  return decodeWhole(content, (r) => {
    const head = { message: r.uuid(), notice: r.flag() ? r.uuid() : null, isCancelled: r.flag() };
    const times = { isAllDay: r.flag(), start: r.u53(), end: r.flag() ? r.u53() : null };
    const place = decodeUtf8(r.bytes(r.remaining));
    const schedule = { ...times, place: place ?? '' };
    if (place === null || scheduleProblem(schedule) !== null) r.fail('wrong schedule');
    return { ...head, schedule };
  });
}

const DATE_LINE_MARK = '\n🗓️ ';

/** An event's text in the log. Its last line, the *date line*, has time and place as of its writing, for programs and for notifications. */
export function withDateLine(title: string, timeAndPlace: string): string {
  return `${title}${DATE_LINE_MARK}${timeAndPlace}`;
}

export function withoutDateLine(text: string): string {
  const at = text.lastIndexOf('\n');
  return at > 0 && text.startsWith(DATE_LINE_MARK, at) ? text.slice(0, at) : text;
}
