/**
 * An event is a list with a *schedule*: its time and place. The schedule is a record of its own.
 *
 *     a schedule   list 16 · has notice? 1 · (notice 16) · flags 1 · (occurrence 2) · (rule) · all day? 1 · start 8 · has end? 1 · (end 8) · place
 *     flags        1 is cancelled, 2 has an occurrence, 4 has a rule
 *     a rule       interval 1 · last occurrence, or 0 for none 2 · length 1 · zone
 */
import type { MessageId, PersonKey } from '../model.ts';
import { type ByteReader, decodeWhole } from '../protocol/wire/byte-reader.ts';
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { decodeUtf8, encodeUtf8 } from '../protocol/wire/utf8.ts';
import { DAY_MS } from '../util/durations.ts';

/** Longest place, UTF-8 bytes. It has room for an address and the link to a map. */
export const PLACE_BYTES_MAX = 1_000;
/** The start of the year 3000. */
export const EVENT_TIME_MAX = 32_503_680_000_000;

/** The highest number of an occurrence (view/series.ts). */
export const OCCURRENCES_MAX = 65_535;
export const INTERVALS = ['week', 'fortnight', 'month'] as const;
export const ZONE_NAME = /^[\w/+-]{1,64}$/;

const FLAGS = { isCancelled: 1, hasOccurrence: 2, hasRule: 4 };

/** How an event repeats. */
export interface Rule {
  readonly every: (typeof INTERVALS)[number];
  /** The IANA zone in which the time of day stays the same. */
  readonly zone: string;
  /** The number of the last occurrence; null if there is no end. */
  readonly last: number | null;
}

export interface Schedule {
  /** If set, `start` and `end` are the first and the last day, each as its midnight in UTC. They are the same days in every zone. */
  readonly isAllDay: boolean;
  /** Milliseconds since 1970. */
  readonly start: number;
  readonly end: number | null;
  /** Empty if there is none. */
  readonly place: string;
  /** With it, this is a series, and the times are those of its first occurrence. */
  readonly rule?: Rule;
}

/** Makes a list an event, moves the event, or cancels it. */
export interface ScheduleChange {
  readonly message: MessageId;
  /** The change is for this occurrence of a series alone. */
  readonly occurrence?: number;
  readonly schedule: Schedule;
  readonly isCancelled: boolean;
  /** The reply with which the same author tells the group of the change; null for a new event. */
  readonly notice: MessageId | null;
}

/** An event at one point of the conversation. */
export interface CalendarEvent extends Schedule {
  readonly isCancelled: boolean;
  /** The moved and the cancelled occurrences of a series, by number. */
  readonly exceptions?: Readonly<Record<number, Pick<ScheduleChange, 'isCancelled' | 'schedule'>>>;
  /** Its number, if this is one occurrence of a series. */
  readonly occurrence?: number;
  /** The number of changes so far: iCalendar's SEQUENCE. */
  readonly sequence: number;
  /** The newest changes, from which a reader's app words their notices in its own zone and language. */
  readonly changes: readonly (Omit<ScheduleChange, 'message'> & { readonly author: PersonKey })[];
}

/** Returns why the schedule is invalid, or null if it is valid. */
export function scheduleProblem({ end, isAllDay, place, rule, start }: Schedule): string | null {
  if (rule !== undefined && !ZONE_NAME.test(rule.zone)) return 'a zone is named like Europe/Berlin';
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
  occurrence,
  schedule,
}: ScheduleChange): Uint8Array {
  const w = new ByteWriter();
  w.uuid(message);
  w.u8(notice === null ? 0 : 1);
  if (notice !== null) w.uuid(notice);
  const { rule } = schedule;
  w.u8(
    (isCancelled ? FLAGS.isCancelled : 0) |
      (occurrence === undefined ? 0 : FLAGS.hasOccurrence) |
      (rule === undefined ? 0 : FLAGS.hasRule),
  );
  if (occurrence !== undefined) w.u16(occurrence);
  if (rule !== undefined) writeRule(w, rule);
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
    const head = { message: r.uuid(), notice: r.flag() ? r.uuid() : null };
    const flags = r.u8();
    if (flags >= 2 * FLAGS.hasRule) r.fail('unknown flags');
    const occurrence = flags & FLAGS.hasOccurrence ? { occurrence: readOccurrence(r) } : {};
    const rule = flags & FLAGS.hasRule ? { rule: readRule(r) } : {};
    const times = { isAllDay: r.flag(), start: r.u53(), end: r.flag() ? r.u53() : null };
    const place = decodeUtf8(r.bytes(r.remaining));
    const schedule = { ...times, place: place ?? '', ...rule };
    if (place === null || scheduleProblem(schedule) !== null) r.fail('wrong schedule');
    return { ...head, isCancelled: (flags & FLAGS.isCancelled) !== 0, ...occurrence, schedule };
  });
}

export function readOccurrence(r: ByteReader): number {
  const occurrence = r.u16();
  if (occurrence === 0) r.fail('no such occurrence');
  return occurrence;
}

function writeRule(w: ByteWriter, { every, last, zone }: Rule): void {
  w.u8(INTERVALS.indexOf(every));
  w.u16(last ?? 0);
  w.u8(zone.length);
  w.bytes(encodeUtf8(zone));
}

function readRule(r: ByteReader): Rule {
  const every = INTERVALS[r.u8()];
  if (every === undefined) r.fail('unknown interval');
  return { every: every ?? 'week', last: r.u16() || null, zone: decodeUtf8(r.bytes(r.u8())) ?? '' };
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
