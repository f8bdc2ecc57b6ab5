/** An event as an iCalendar file (RFC 5545). Loaded on demand. */
import { ICalAlarmType, ICalCalendar, type ICalEventData, ICalEventStatus } from 'ical-generator';
import { tzlib_get_ical_block } from 'timezones-ical-library';
import { t } from '../../../shared/i18n/texts.ts';
import type { Args } from '../../../shared/ipc/requests.ts';
import { truncateToLength } from '../../../shared/markup/truncate.ts';
import type { MessageId } from '../../../shared/model.ts';
import type { CalendarEvent, Schedule } from '../../../shared/record/schedule.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { wallTimeOf } from '../../../shared/util/zones.ts';
import { lastScheduleOf, occurrenceOf, regularSchedule } from '../../../shared/view/series.ts';

const TITLE_LENGTH_MAX = 1_000;
/** Seconds before the start. An all-day event starts at midnight, so its alarm is on the morning before. */
const ALARM_LEAD = { timed: 3_600, allDay: 15 * 3_600 };

const FREQUENCIES = { week: 'WEEKLY', fortnight: 'WEEKLY;INTERVAL=2', month: 'MONTHLY' };

/** A single event's times are in UTC. A series has those of its zone, whose rules the file holds. */
export function calendarFileOf(
  id: MessageId,
  plainTitle: string,
  event: CalendarEvent,
): Args<'saveCalendarFile'> {
  // The format can't escape other control characters.
  const title = truncateToLength(plainTitle, TITLE_LENGTH_MAX).replaceAll(/[^\P{Cc}\r\n\t]/gu, '');
  // The library calls this even if it is given an id, and a page on plain http lacks it.
  if (!('randomUUID' in crypto)) Object.assign(crypto, { randomUUID });
  const calendar = new ICalCalendar({ prodId: '//Lockstep//Lockstep//EN' });
  const zone = event.isAllDay ? undefined : event.rule?.zone;
  const [zoneRules, zoneId = `TZID=${zone}`] = (zone && tzlib_get_ical_block(zone)) || [];
  const stampOf = (time: number): string => {
    const stamp = new Date(wallTimeOf(time, zone ?? 'UTC'))
      .toISOString()
      .replaceAll(/[:-]|\..*/g, '');
    return zone === undefined ? `;VALUE=DATE:${stamp.slice(0, 8)}` : `;${zoneId}:${stamp}`;
  };
  const rule = event.rule && [`RRULE:FREQ=${FREQUENCIES[event.rule.every]}${untilOf(event)}`];
  const master = calendar.createEvent(fieldsOf(id, title, event));
  for (const number of Object.keys(event.exceptions ?? {}).map(Number)) {
    const [regular, changed] = [regularSchedule(event, number), occurrenceOf(event, number)];
    if (regular === null || changed === null) continue;
    if (changed.isCancelled) rule?.push(`EXDATE${stampOf(regular.start)}`);
    else calendar.createEvent(fieldsOf(id, title, changed)).x('X-REPLACES', String(regular.start));
  }
  if (rule !== undefined) master.repeating(rule.join('\n'));
  let text = calendar
    .toString()
    // The library writes STATUS after the alarm, but RFC 5545 puts all properties first.
    .replaceAll(/(\r\nBEGIN:VALARM.*?\r\nEND:VALARM)(.*?)(?=\r\nEND:VEVENT)/gs, '$2$1')
    // It has no RECURRENCE-ID for a whole day, and writes a zone's times only for the date objects of other libraries.
    .replaceAll(/^X-REPLACES:(\d+)/gm, (_, time) => `RECURRENCE-ID${stampOf(Number(time))}`);
  if (zone !== undefined) {
    text = text
      .replace(/^DTSTART:.*/m, () => `DTSTART${stampOf(event.start)}`)
      .replace(/^DTEND:.*(?=\r\nRRULE)/m, () => `DTEND${stampOf(event.end ?? event.start)}`)
      .replace(/^(?=BEGIN:VEVENT)/m, () => (zoneRules ? `${zoneRules}\r\n` : ''));
  }
  return { title, text: `${text.trimEnd()}\r\n` };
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

/** UNTIL is in UTC, or a date. */
function untilOf(series: Schedule): string {
  const last = lastScheduleOf(series);
  const stamp = last && new Date(last.start).toISOString().replaceAll(/[:-]|\.\d+/g, '');
  return stamp === null ? '' : `;UNTIL=${series.isAllDay ? stamp.slice(0, 8) : stamp}`;
}

/** A blob's URL ends with a new UUID. */
function randomUUID(): string {
  const url = URL.createObjectURL(new Blob());
  URL.revokeObjectURL(url);
  return url.slice(-36);
}
