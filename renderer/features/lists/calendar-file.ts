/** An event as an iCalendar file (RFC 5545). Loaded on demand. */
import { ICalAlarmType, ICalCalendar, ICalEventStatus } from 'ical-generator';
import { t } from '../../../shared/i18n/texts.ts';
import type { Args } from '../../../shared/ipc/requests.ts';
import { truncateToLength } from '../../../shared/markup/truncate.ts';
import type { MessageId } from '../../../shared/model.ts';
import type { CalendarEvent } from '../../../shared/record/schedule.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';

const TITLE_LENGTH_MAX = 1_000;
/** Seconds before the start. An all-day event starts at midnight, so its alarm is on the morning before. */
const ALARM_LEAD = { timed: 3_600, allDay: 15 * 3_600 };

/** Times are in UTC, so the file needs no rules of a zone. */
export function calendarFileOf(
  id: MessageId,
  plainTitle: string,
  event: CalendarEvent,
): Args<'saveCalendarFile'> {
  const { isAllDay, isCancelled, place, sequence, start } = event;
  // The format can't escape other control characters.
  const title = truncateToLength(plainTitle, TITLE_LENGTH_MAX).replaceAll(/[^\P{Cc}\r\n\t]/gu, '');
  // DTEND is exclusive, and must be later than DTSTART.
  const end = (event.end ?? start) + (isAllDay ? DAY_MS : 0);
  const alarm = { type: ICalAlarmType.display, trigger: ALARM_LEAD[isAllDay ? 'allDay' : 'timed'] };
  // The library calls this even if it is given an id, and a page on plain http lacks it.
  if (!('randomUUID' in crypto)) Object.assign(crypto, { randomUUID });
  const calendar = new ICalCalendar({ prodId: '//Lockstep//Lockstep//EN' });
  calendar.createEvent({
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
  });
  // The library writes STATUS after the alarm, but RFC 5545 puts all properties first.
  const text = calendar
    .toString()
    .replace(/(\r\nBEGIN:VALARM.*\r\nEND:VALARM)(.*)(?=\r\nEND:VEVENT)/s, '$2$1');
  return { title, text: `${text.trimEnd()}\r\n` };
}

/** A blob's URL ends with a new UUID. */
function randomUUID(): string {
  const url = URL.createObjectURL(new Blob());
  URL.revokeObjectURL(url);
  return url.slice(-36);
}
