/** Words an event's time, place and answers, in this device's zone and language. */
import type { Text } from '../record/contents.ts';
import type { List, ListOption, NewList } from '../record/list.ts';
import type { Schedule, ScheduleChange } from '../record/schedule.ts';
import { sanitizeLine } from '../util/sanitize-line.ts';
import { lastScheduleOf, regularSchedule } from '../view/series.ts';
import { shiftToLocal, utcFormatOf } from './date-formats.ts';
import { events as german } from './de/events.ts';
import { events as english } from './en/events.ts';
import { locale, t } from './texts.ts';

/** An event's options, in order. */
const ANSWERS = ['going', 'maybe', 'declined'] as const;

/** `anywhere`: the text may be read in another zone, so it names its own. */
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

const DAY = { weekday: 'short', day: 'numeric', month: 'short', year: 'numeric' } as const;
const DAY_AND_TIME = { ...DAY, hour: 'numeric', minute: '2-digit' } as const;

/** “Sat, 27 Mar 2027, 18:00–20:00”. */
export function describeEventTime({ end, isAllDay, start }: Schedule, where: ReadWhere): string {
  const last = end ?? start;
  if (isAllDay) return utcFormatOf(DAY).formatRange(start, last);
  if (where === 'here')
    return utcFormatOf(DAY_AND_TIME).formatRange(shiftToLocal(start), shiftToLocal(last));
  const withZone = new Intl.DateTimeFormat(locale(), { ...DAY_AND_TIME, timeZoneName: 'short' });
  return withZone.formatRange(start, last);
}

export function placeLineOf({ place }: Schedule): string {
  return sanitizeLine(place.replaceAll(/\n+/g, ', '));
}

/** “Tue, 9 Feb 2027”. */
export function describeEventDay({ isAllDay, start }: Schedule): string {
  return utcFormatOf(DAY).format(isAllDay ? start : shiftToLocal(start));
}

/** “Weekly until Tue, 29 Jun 2027”; empty for an event that doesn't repeat. */
export function describeRule(schedule: Schedule): string {
  if (schedule.rule === undefined) return '';
  const { every, until } = t.events.series;
  const last = lastScheduleOf(schedule);
  const interval = every[schedule.rule.every];
  return last === null ? interval : until(interval, describeEventDay(last));
}

/** Time, rule and place, in one line. */
export function describeSchedule(schedule: Schedule, where: ReadWhere): string {
  const parts = [describeEventTime(schedule, where), describeRule(schedule), placeLineOf(schedule)];
  return parts.filter((part) => part !== '').join(' · ');
}

/** A list's title, followed by its day if it is an occurrence of a series. */
export function titleOfOccurrence(title: string, { event }: List): string {
  return event?.occurrence === undefined ? title : `${title} · ${describeEventDay(event)}`;
}

/** “Moved to Sun, 28 Mar 2027, 18:00 · Boathouse”. `event` is the one that is changed. */
export function describeScheduleChange(
  { isCancelled, occurrence, schedule }: Omit<ScheduleChange, 'message' | 'notice'>,
  event: Schedule,
  where: ReadWhere,
): string {
  const { cancelled, ends, moved, movedOne } = t.events.notices;
  if (isCancelled)
    return cancelled(schedule.rule ? t.events.series.all : describeEventTime(schedule, where));
  const last = lastScheduleOf(schedule);
  if (last !== null) return ends(describeEventDay(last));
  const regular = occurrence === undefined ? null : regularSchedule(event, occurrence);
  const target = describeSchedule(schedule, where);
  return regular === null ? moved(target) : movedOne(describeEventDay(regular), target);
}

/** A message's text where it stands without its card: an event's title is followed by its time and place, or by its cancellation. */
export function textWithSchedule(
  { list, text }: Pick<Text, 'list' | 'text'>,
  where: ReadWhere,
): string {
  const event = list?.event;
  if (event === undefined) return text;
  return `${text} · ${event.isCancelled ? t.events.cancelled : describeSchedule(event, where)}`;
}
