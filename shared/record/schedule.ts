/** An event is a list with a *schedule*: its time and place. The schedule is a record of its own. */
import type { MessageId, PersonKey } from '../model.ts';
import { encodeUtf8 } from '../protocol/wire/utf8.ts';
import { DAY_MS } from '../util/durations.ts';

/** Longest place, UTF-8 bytes. It has room for an address and the link to a map. */
export const PLACE_BYTES_MAX = 1_000;
/** The start of the year 3000. */
export const EVENT_TIME_MAX = 32_503_680_000_000;

/** The highest number of an occurrence (view/series.ts). */
export const OCCURRENCES_MAX = 65_535;
export const INTERVALS = ['week', 'fortnight', 'month'] as const;
export const ZONE_NAME = /^[\w/+-]{1,64}$/;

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

const DATE_LINE_MARK = '\n🗓️ ';

/** An event's text in the log. Its last line, the *date line*, has time and place as of its writing, for programs and for notifications. */
export function withDateLine(title: string, timeAndPlace: string): string {
  return `${title}${DATE_LINE_MARK}${timeAndPlace}`;
}

export function withoutDateLine(text: string): string {
  const at = text.lastIndexOf('\n');
  return at > 0 && text.startsWith(DATE_LINE_MARK, at) ? text.slice(0, at) : text;
}
