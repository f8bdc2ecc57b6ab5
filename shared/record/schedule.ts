/** An event is a list with a *schedule*: its time and place. The schedule is a record of its own. */
import { withSpoilerMarks } from '../markup/spoilers.ts';
import type { MessageId, PersonKey } from '../model.ts';
import { encodeUtf8 } from '../protocol/wire/utf8.ts';
import { DAY_MS } from '../util/durations.ts';

/** Longest place, UTF-8 bytes. It has room for an address and the link to a map. */
export const PLACE_BYTES_MAX = 1_000;
/** The start of the year 3000. */
export const EVENT_TIME_MAX = 32_503_680_000_000;

/** The highest number of an occurrence (view/series.ts). */
export const OCCURRENCES_MAX = 65_535;
/** `month` keeps the day of the month, and `month-weekday` its weekday and week, as in “the second Tuesday”. Records hold the index. */
export const INTERVALS = [
  'week',
  'fortnight',
  'month',
  'month-weekday',
  'month-last-weekday',
  'month-last-day',
] as const;
export const ZONE_NAME = /^[\w/+-]{1,64}$/;

/** How an event repeats. */
export interface Rule {
  readonly every: (typeof INTERVALS)[number];
  /** The IANA zone in which the time of day stays the same. */
  readonly zone: string;
  /** The number of the last regular occurrence; null if there is no end. */
  readonly last: number | null;
  /**
   * The wall times of the first occurrence, which the others repeat. They are missing for whole days, and in a SCHEDULE record: its
   * occurrences have the wall time of the first start, and last as many hours as the first.
   */
  readonly wall?: { readonly start: number; readonly end: number } | undefined;
}

/** A place in the order of a series' occurrences. The number decides between two that begin at the same time. */
export interface Position {
  readonly time: number;
  readonly occurrence: number;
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
  /** Ends a series before this position: where the occurrence stood that the author chose as the first to go. */
  readonly ending?: Position | undefined;
  /** With an end: the last occurrence that then takes place. The record has its author's view, for programs that read one record at a time. */
  readonly endsWith?: Schedule | undefined;
  readonly isCancelled: boolean;
  /** The reply with which the same author tells the group of the change; null for a new event. */
  readonly notice: MessageId | null;
}

/** A change with the effect that it had at its place in the log. */
export interface AppliedChange extends Omit<ScheduleChange, 'message'> {
  readonly author: PersonKey;
  /** Where the occurrence stood, if it had been moved before. */
  readonly before?: Schedule;
}

/** What a notice tells of, so that each reader gets it in their own zone. It has no place, because a notice can outlast its event's deletion. */
export type AnnouncedChange = Omit<AppliedChange, 'author'>;

type Exception = Pick<ScheduleChange, 'isCancelled' | 'schedule'>;

/** An event at one point of the conversation. */
export interface CalendarEvent extends Schedule {
  readonly isCancelled: boolean;
  /** The moved and the cancelled occurrences of a series, by number; null for one that an end has taken away. They stand even beyond the rule's `last`. */
  readonly exceptions?: Readonly<Record<number, Exception | null>>;
  /** Its number, if this is one occurrence of a series. */
  readonly occurrence?: number;
  /** The number of changes so far: iCalendar's SEQUENCE. */
  readonly sequence: number;
  /** The newest changes, from which a reader's app words their notices in its own zone and language. */
  readonly changes: readonly AppliedChange[];
}

/** Returns why the schedule is invalid, or null if it is valid. */
export function scheduleProblem({ end, isAllDay, place, rule, start }: Schedule): string | null {
  if (rule !== undefined && !ZONE_NAME.test(rule.zone)) return 'a zone is named like Europe/Berlin';
  const wall = rule?.wall ?? { start, end: end ?? start };
  const times = [start, end ?? start, wall.start, wall.end];
  if (!times.every((time) => Number.isInteger(time) && time >= 0 && time < EVENT_TIME_MAX))
    return 'an event lies in the years 1970 to 2999';
  if (isAllDay && (rule?.wall !== undefined || times.some((time) => time % DAY_MS !== 0)))
    return 'an all-day event has no time of day';
  if (end !== null && end < start) return 'the event ends before it starts';
  const offsets = [wall.start - start, wall.end - (end ?? start)];
  if (wall.end < wall.start || offsets.some((ms) => Math.abs(ms) > DAY_MS))
    return 'a series repeats the times of its first date';
  if (/[^\P{Cc}\n]|\p{Surrogate}/u.test(place))
    return 'a place is well-formed text without control characters';
  return encodeUtf8(place).length > PLACE_BYTES_MAX
    ? `a place has at most ${PLACE_BYTES_MAX} bytes`
    : null;
}

export function isSameSchedule(a: Schedule, b: Schedule): boolean {
  return a.isAllDay === b.isAllDay && a.start === b.start && a.end === b.end && a.place === b.place;
}

const BLANK_LINE = '\n\n';

/** An event's text is its title and, after a blank line, its agenda. */
export function withAgenda(title: string, agenda: string): string {
  return agenda === '' ? title : title + BLANK_LINE + agenda;
}

export function titleOf(text: string): string {
  return divisible(text).split(BLANK_LINE, 1)[0] ?? '';
}

export function agendaOf(text: string): string {
  return divisible(text).slice(titleOf(text).length + BLANK_LINE.length);
}

/** A spoiler that spans the blank line is marked in each line, so that neither part uncovers it. */
function divisible(text: string): string {
  const [title = ''] = text.split(BLANK_LINE, 1);
  const marked = withSpoilerMarks(text);
  return marked.startsWith(withSpoilerMarks(title)) ? text : marked;
}

const DATE_LINE_MARK = '\n🗓️ ';

/** An event's text in the log. Its last line, the *date line*, has time and place as of its writing, for programs and for notifications. */
export function withDateLine(title: string, timeAndPlace: string): string {
  return `${title}${DATE_LINE_MARK}${timeAndPlace}`;
}

/** Moves the date line up to the title, for a notification, which shows only a text's beginning. */
export function withDateLineBelowTitle(text: string): string {
  const undated = withoutDateLine(text);
  if (undated === text) return text;
  return withAgenda(titleOf(undated) + text.slice(undated.length), agendaOf(undated));
}

export function withoutDateLine(text: string): string {
  const at = text.lastIndexOf('\n');
  return at > 0 && text.startsWith(DATE_LINE_MARK, at) ? text.slice(0, at) : text;
}
