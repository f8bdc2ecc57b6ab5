/** An event as an iCalendar file (RFC 5545). Loaded on demand. */
import { ICalAlarmType, ICalCalendar, type ICalEventData, ICalEventStatus } from 'ical-generator';
import { t } from '../../../shared/i18n/texts.ts';
import type { Args } from '../../../shared/ipc/requests.ts';
import { truncateToLength } from '../../../shared/markup/truncate.ts';
import type { MessageId } from '../../../shared/model.ts';
import type { CalendarEvent, Schedule } from '../../../shared/record/schedule.ts';
import { DAY_MS, HOUR_MS } from '../../../shared/util/durations.ts';
import { wallTimeOf } from '../../../shared/util/zones.ts';
import {
  dayOfMonth,
  firstWallOf,
  isSeries,
  numberAround,
  regularWallOf,
  type Series,
  weekOfMonth,
} from '../../../shared/view/recurrence.ts';
import { finalOccurrenceOf, occurrenceOf } from '../../../shared/view/series.ts';
import { stampOf, weekdayOf, zoneBlockOf } from './calendar-zone.ts';

const TITLE_LENGTH_MAX = 1_000;
const AGENDA_LENGTH_MAX = 4_000;
/** Seconds before the start. An all-day event starts at midnight, so its alarm is on the morning before. */
const ALARM_LEAD = { timed: 3_600, allDay: 15 * 3_600 };

/** For how far ahead the file is checked against the zone's clock changes. In twelve years a date falls on every weekday. */
const HORIZON_MS = 12 * 366 * DAY_MS;
/** No clock change skips or repeats more time than this. */
const CLOCK_CHANGE_MS_MAX = 2 * HOUR_MS;

/** A single event's times are in UTC. A series has those of its zone, whose rules the file holds. */
export function calendarFileOf(
  id: MessageId,
  plainTitle: string,
  event: CalendarEvent,
  plainAgenda = '',
): Args<'saveCalendarFile'> {
  const title = escapable(truncateToLength(plainTitle, TITLE_LENGTH_MAX));
  const description = escapable(truncateToLength(plainAgenda, AGENDA_LENGTH_MAX)) || null;
  // The library calls this even if it is given an id, and a page on plain http lacks it.
  if (!('randomUUID' in crypto)) Object.assign(crypto, { randomUUID });
  const calendar = new ICalCalendar({ prodId: '//Lockstep//Lockstep//EN' });
  const master = calendar.createEvent({ ...fieldsOf(id, title, event), description });
  if (!isSeries(event)) return { title, text: textOf(calendar) };
  const horizon = Math.max(Date.now(), event.start) + HORIZON_MS;
  const { excluded, last, replaced } = deviationsOf(event, horizon);
  const wallStampOf = (wall: number): string =>
    event.isAllDay
      ? `;VALUE=DATE:${stampOf(wall).slice(0, 8)}`
      : `;TZID=${event.rule.zone}:${stampOf(wall)}`;
  const exclusions = excluded.map((wall) => `EXDATE${wallStampOf(wall)}`);
  master.repeating([`RRULE:FREQ=${frequencyOf(event)}${untilOf(last)}`, ...exclusions].join('\n'));
  for (const [wall, schedule] of replaced)
    calendar
      .createEvent(fieldsOf(id, title, { ...event, ...schedule, isCancelled: event.isCancelled }))
      .description(description)
      .x('X-REPLACES', String(wall));
  // The library has no RECURRENCE-ID for a whole day, and writes a zone's times only for the date objects of other libraries.
  const text = textOf(calendar).replaceAll(
    /^X-REPLACES:(\d+)/gm,
    (_, wall) => `RECURRENCE-ID${wallStampOf(Number(wall))}`,
  );
  if (event.isAllDay) return { title, text };
  const first = firstWallOf(event);
  const { wall = { start: event.start, end: event.end ?? event.start }, zone } = event.rule;
  const length = wall.end - wall.start;
  // Every occurrence gets the exact length between DTSTART and DTEND.
  const end = meetsClockChange(event, zone)
    ? `DURATION:PT${Math.floor(length / 1_000)}S`
    : `DTEND${wallStampOf(first + length)}`;
  return {
    title,
    text: text
      .replace(/^DTSTART:.*/m, () => `DTSTART${wallStampOf(first)}`)
      .replace(/^DTEND:.*(?=\r\nRRULE)/m, () => end)
      .replace(/^(?=BEGIN:VEVENT)/m, () => `${zoneBlockOf(zone, event.start, horizon)}\r\n`),
  };
}

/** The format can't escape other control characters. */
function escapable(text: string): string {
  return text.replaceAll(/[^\P{Cc}\r\n\t]/gu, '');
}

/** The library writes STATUS after the alarm, but RFC 5545 puts all properties first. */
function textOf(calendar: ICalCalendar): string {
  const text = calendar
    .toString()
    .replaceAll(/(\r\nBEGIN:VALARM.*?\r\nEND:VALARM)(.*?)(?=\r\nEND:VEVENT)/gs, '$2$1');
  return `${text.trimEnd()}\r\n`;
}

/**
 * How the occurrences differ from what a calendar makes of the rule, each by the wall time that the rule gives it. The rule runs up to
 * `last`, which is beyond the series' end if a later occurrence was moved before that.
 */
function deviationsOf(event: CalendarEvent & Series, horizon: number) {
  const series = { ...event, isCancelled: false };
  const { exceptions = {}, isAllDay, rule } = series;
  const changed = Object.keys(exceptions).map(Number);
  const kept = changed.filter((number) => exceptions[number] !== null);
  const end = rule.last === null ? null : Math.max(rule.last, ...kept);
  const length = end ?? numberAround(series, horizon);
  const numbers = new Set([...Array.from({ length }, (_, at) => at + 1), ...changed]);
  const excluded: number[] = [];
  const replaced: (readonly [number, Schedule])[] = [];
  for (const number of numbers) {
    const wall = number > (end ?? Infinity) ? null : regularWallOf(series, number);
    if (wall === null || (wall > horizon && number <= (rule.last ?? 0) && !(number in exceptions)))
      continue;
    const one = occurrenceOf(series, number);
    if (one === null || one.isCancelled) {
      excluded.push(wall);
      continue;
    }
    // Calendars disagree on the start or the end of an occurrence that meets a clock change.
    if (number in exceptions || (!isAllDay && meetsClockChange(one, rule.zone)))
      replaced.push([wall, one]);
    // Outlook takes the last day of a month that lacks the day. It is excluded only before an occurrence that takes place, because ical.js
    // overlooks an exclusion that follows one without an occurrence.
    const skipped = number > 1 && regularWallOf(series, number - 1) === null;
    if (skipped) excluded.push(wall - dayOfMonth(wall) * DAY_MS);
  }
  const last = finalOccurrenceOf({ ...series, exceptions: {}, rule: { ...rule, last: end } });
  return { excluded, last, replaced };
}

function meetsClockChange({ end, start }: Schedule, zone: string): boolean {
  const [before, after] = [start - CLOCK_CHANGE_MS_MAX, (end ?? start) + CLOCK_CHANGE_MS_MAX];
  return wallTimeOf(before, zone) - before !== wallTimeOf(after, zone) - after;
}

function frequencyOf(series: Series): string {
  const first = firstWallOf(series);
  return {
    week: 'WEEKLY',
    fortnight: 'WEEKLY;INTERVAL=2',
    month: 'MONTHLY',
    'month-weekday': `MONTHLY;BYDAY=${weekOfMonth(first)}${weekdayOf(first)}`,
    'month-last-weekday': `MONTHLY;BYDAY=-1${weekdayOf(first)}`,
    'month-last-day': 'MONTHLY;BYMONTHDAY=-1',
  }[series.rule.every];
}

function fieldsOf(id: MessageId, title: string, event: CalendarEvent): ICalEventData {
  const { isAllDay, isCancelled, place, sequence, start } = event;
  // DTEND is exclusive, and must be later than DTSTART.
  const end = (event.end ?? start) + (isAllDay ? DAY_MS : 0);
  const alarm = { type: ICalAlarmType.display, trigger: ALARM_LEAD[isAllDay ? 'allDay' : 'timed'] };
  return {
    id,
    sequence,
    // Some calendars ignore UID and STATUS, and add the file as a new event.
    summary: isCancelled ? t.events.notices.cancelled(title) : title,
    location: place || null,
    allDay: isAllDay,
    start: new Date(start),
    end: end > start ? new Date(end) : null,
    status: isCancelled ? ICalEventStatus.CANCELLED : ICalEventStatus.CONFIRMED,
    alarms: isCancelled ? [] : [alarm],
  };
}

/** UNTIL is a date, or a time in UTC that is late enough for either reading of an hour that occurs twice. */
function untilOf(last: Schedule | null): string {
  if (last === null) return '';
  return last.isAllDay
    ? `;UNTIL=${stampOf(last.start).slice(0, 8)}`
    : `;UNTIL=${stampOf(last.start + CLOCK_CHANGE_MS_MAX)}Z`;
}

/** A blob's URL ends with a new UUID. */
function randomUUID(): string {
  const url = URL.createObjectURL(new Blob());
  URL.revokeObjectURL(url);
  return url.slice(-36);
}
