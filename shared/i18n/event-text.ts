/** Words an event's time, place and answers, in this device's zone and language. */
import type { Text } from '../record/contents.ts';
import type { List, ListOption, NewList } from '../record/list.ts';
import {
  agendaOf,
  type AnnouncedChange,
  type AppliedChange,
  type Rule,
  type Schedule,
  titleOf,
  withAgenda,
} from '../record/schedule.ts';
import { DAY_MS } from '../util/durations.ts';
import { sanitizeLine } from '../util/sanitize-line.ts';
import { isKnownZone, wallTimeOf } from '../util/zones.ts';
import {
  firstWallOf,
  isSeries,
  regularSchedule,
  type Series,
  weekOfMonth,
} from '../view/recurrence.ts';
import { finalOccurrenceOf, outermostOf } from '../view/series.ts';
import { shiftToLocal, utcFormatOf } from './date-formats.ts';
import { events as german } from './de/events.ts';
import { events as english } from './en/events.ts';
import { locale, t } from './texts.ts';

/** An event's options, in order. */
const ANSWERS = ['going', 'maybe', 'declined'] as const;

/** `anywhere`: the text may be read in another zone, so it names its own: that of the series, or else this device's. */
type ReadWhere = 'here' | 'anywhere';

/** The list of a new event. `seats` is 0 for no limit. */
export function eventListOf(seats: number): NewList {
  const options = ANSWERS.map((answer) => ({
    label: t.events.answers[answer],
    seats: answer === 'going' ? seats : 0,
  }));
  return { style: 'list', isSingle: true, options };
}

/** The answer that an event's option stands for, in whichever language it was written. Null for any other option. */
export function answerOf({ event }: List, { label }: ListOption): (typeof ANSWERS)[number] | null {
  if (event === undefined) return null;
  return (
    ANSWERS.find((answer) =>
      [english, german].some(({ events }) => events.answers[answer] === label),
    ) ?? null
  );
}

/** An option's label as it is shown; empty if it has none. */
export function optionLabelOf(list: List, option: ListOption): string {
  const answer = answerOf(list, option);
  return answer === null ? sanitizeLine(option.label) : t.events.answers[answer];
}

const SEPARATOR = ' · ';
const DAY = { weekday: 'short', day: 'numeric', month: 'short', year: 'numeric' } as const;
const DAY_AND_TIME = { ...DAY, hour: 'numeric', minute: '2-digit' } as const;

/** Undefined for this device's zone. */
function zoneOf(rule: Rule | undefined, where: ReadWhere): string | undefined {
  return where === 'anywhere' && rule && isKnownZone(rule.zone) ? rule.zone : undefined;
}

/** “Sat, 27 Mar 2027, 18:00–20:00”. */
export function describeEventTime(
  { end, isAllDay, start }: Schedule,
  where: ReadWhere,
  rule?: Rule,
): string {
  const last = end ?? start;
  if (isAllDay) return utcFormatOf(DAY).formatRange(start, last);
  if (where === 'here')
    return utcFormatOf(DAY_AND_TIME).formatRange(shiftToLocal(start), shiftToLocal(last));
  const withZone = new Intl.DateTimeFormat(locale(), {
    ...DAY_AND_TIME,
    timeZone: zoneOf(rule, where),
    timeZoneName: 'short',
  });
  return withZone.formatRange(start, last);
}

export function placeLineOf({ place }: Schedule): string {
  return sanitizeLine(place.replaceAll(/\n+/g, ', '));
}

/** “Tue, 9 Feb 2027”. */
export function describeEventDay({ isAllDay, start }: Schedule, zone?: string): string {
  if (isAllDay) return utcFormatOf(DAY).format(start);
  return utcFormatOf(DAY).format(zone ? wallTimeOf(start, zone) : shiftToLocal(start));
}

/** “Monthly on the second Tuesday”, of a series that begins at the wall time `first`. */
export function describeInterval(every: Rule['every'], first: number): string {
  const words = t.events.series.every[every];
  return typeof words === 'string'
    ? words
    : words(utcFormatOf({ weekday: 'long' }).format(first), weekOfMonth(first));
}

/** Whether a series' clock reads otherwise than this device's, at its start or in a later season. */
function isOnOtherClock({ isAllDay, rule, start }: Series): boolean {
  const seasons = [0, 1, 2, 3].map((quarters) => start + quarters * 91 * DAY_MS);
  return !isAllDay && seasons.some((at) => wallTimeOf(at, rule.zone) !== shiftToLocal(at));
}

/** “Weekly until Tue, 29 Jun 2027”; empty for an event that doesn't repeat. `endsWith` is that of a record which ends the series. */
export function describeRule(schedule: Schedule, where: ReadWhere, endsWith?: Schedule): string {
  if (!isSeries(schedule)) return '';
  const last = endsWith ?? finalOccurrenceOf(schedule);
  const { every, zone } = schedule.rule;
  const words = describeInterval(every, firstWallOf(schedule));
  // The dates beside the rule are the reader's, and may fall on another weekday.
  const interval =
    where === 'here' && isOnOtherClock(schedule)
      ? t.events.series.inZone(words, isKnownZone(zone) ? zone.replaceAll('_', ' ') : 'UTC')
      : words;
  return last === null
    ? interval
    : t.events.series.until(interval, describeEventDay(last, zoneOf(schedule.rule, where)));
}

/** Time, rule and place, in one line. A series has the time of its first occurrence that takes place. */
export function describeSchedule(
  schedule: Schedule,
  where: ReadWhere,
  endsWith?: Schedule,
): string {
  const first = (isSeries(schedule) && outermostOf(schedule, 'first')) || schedule;
  return lineOf([
    describeEventTime(first, where, schedule.rule),
    describeRule(schedule, where, endsWith),
    placeLineOf(first),
  ]);
}

function lineOf(parts: readonly string[]): string {
  return parts.filter((part) => part !== '').join(SEPARATOR);
}

/** A list's title, followed by its day if it is an occurrence of a series. */
export function titleOfOccurrence(text: string, { event }: List): string {
  if (event === undefined) return text;
  return lineOf([titleOf(text), event.occurrence === undefined ? '' : describeEventDay(event)]);
}

/** “Moved to Sun, 28 Mar 2027, 18:00 · Boathouse”. `event` is the one that is changed. */
export function describeScheduleChange(
  { before, endsWith, isCancelled, occurrence, schedule }: Omit<AppliedChange, 'author' | 'notice'>,
  event: Schedule,
  where: ReadWhere,
): string {
  const { cancelled, ends, moved, movedOne } = t.events.notices;
  const zone = zoneOf(event.rule, where);
  const time = describeEventTime(schedule, where, event.rule);
  if (isCancelled) return cancelled(schedule.rule ? t.events.series.all : time);
  if (endsWith !== undefined) return ends(describeEventDay(endsWith, zone));
  const from = occurrence && (before ?? (isSeries(event) && regularSchedule(event, occurrence)));
  const target = lineOf([time, placeLineOf(schedule)]);
  return from ? movedOne(describeEventDay(from, zone), target) : moved(target);
}

/** A text with what a row knows beyond it. */
export interface ReadText extends Pick<Text, 'text'> {
  readonly announces?: AnnouncedChange;
  readonly isEdited?: true;
}

/** A text as this device shows it. The first line of an event's notice is worded anew, in the reader's zone and language. */
export function readerTextOf({ announces, isEdited, text }: ReadText): string {
  if (announces === undefined || isEdited) return text;
  const [written = '', ...addressees] = text.split('\n');
  // Only the written line says whether the place is new.
  const place = written.includes(SEPARATOR) ? t.events.notices.newPlace : '';
  const schedule = { ...announces.schedule, place };
  return [describeScheduleChange({ ...announces, schedule }, schedule, 'here'), ...addressees].join(
    '\n',
  );
}

/** A message's text where it stands without its card: an event's title is followed by its time and place, or by its cancellation. */
export function textWithSchedule(content: Pick<Text, 'list'> & ReadText, where: ReadWhere): string {
  const { list, text } = content;
  const event = list?.event;
  if (event === undefined) return where === 'here' ? readerTextOf(content) : text;
  const schedule = event.isCancelled ? t.events.cancelled : describeSchedule(event, where);
  return withAgenda(`${titleOf(text)} · ${schedule}`, agendaOf(text));
}
