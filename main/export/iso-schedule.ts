/** An event's schedule in ISO 8601, as the JSON interface, the JSON export and the terminal have it. */
import type { PeerError } from '../../shared/model.ts';
import {
  type Rule,
  type Schedule,
  scheduleProblem,
  ZONE_NAME,
} from '../../shared/record/schedule.ts';
import { ok, type Result } from '../../shared/util/result.ts';
import { instantOf, isKnownZone, ownZone } from '../../shared/util/zones.ts';
import { firstWallOf, intervalsFrom, isSeries, repeated } from '../../shared/view/recurrence.ts';
import { dayIn, finalOccurrenceOf } from '../../shared/view/series.ts';
import { badCommand } from '../peer/command-errors.ts';

const DATE_LENGTH = 'YYYY-MM-DD'.length;
const ISO_TIME =
  /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d(?::\d\d(?:[.,]\d+)?)?)(Z|[+-]\d\d(?::?\d\d)?)?)?$/;

export interface IsoSchedule {
  readonly start: string;
  readonly end?: string | null | undefined;
  readonly place?: string | null | undefined;
  /** These three are for a series. `until` is a date. */
  readonly every?: Rule['every'] | undefined;
  readonly zone?: string | undefined;
  readonly until?: string | null | undefined;
}

/** Times are in UTC; an all-day event has dates. `endsWith` is that of a record which ends a series. */
export function isoScheduleOf(schedule: Schedule, endsWith?: Schedule): IsoSchedule {
  const { end, isAllDay, place, start } = schedule;
  const iso = (time: number): string =>
    new Date(time).toISOString().slice(0, isAllDay ? DATE_LENGTH : undefined);
  const times = { start: iso(start), end: end === null ? null : iso(end), place: place || null };
  if (!isSeries(schedule)) return times;
  const { rule } = schedule;
  const last = endsWith ?? finalOccurrenceOf(schedule);
  const until = last && isoDayOf(dayIn(schedule, last));
  return { ...times, every: rule.every, zone: rule.zone, until };
}

export function isoDayOf(day: number): string {
  return new Date(day).toISOString().slice(0, DATE_LENGTH);
}

/** The day as its midnight in UTC. `name` is the field's, for the error. */
export function parseIsoDay(name: string, text: string): Result<number, PeerError> {
  const day = text.length === DATE_LENGTH ? timeOf(text, undefined) : NaN;
  return Number.isNaN(day)
    ? badCommand('invalid-argument', `"${name}" is an ISO 8601 date, such as 2027-03-27`)
    : ok(day);
}

/** Dates make an all-day event. A time without an offset is in `zone`, or else in `seriesZone`, or else in this machine's. */
export function parseIsoSchedule(
  { end = null, every, place, start, until = null, zone }: IsoSchedule,
  seriesZone?: string,
): Result<Schedule, PeerError> {
  if (every === undefined && (until ?? zone) !== undefined)
    return badCommand('invalid-argument', '"until" and "zone" need "every"');
  if (zone !== undefined && !(ZONE_NAME.test(zone) && isKnownZone(zone)))
    return badCommand('invalid-argument', '"zone" is an IANA time zone, such as Europe/Berlin');
  for (const [name, text] of Object.entries({ start, end })) {
    if (text !== null && Number.isNaN(timeOf(text, zone)))
      return badCommand(
        'invalid-argument',
        `"${name}" is an ISO 8601 date or time, such as 2027-03-27 or 2027-03-27T18:00+01:00`,
      );
  }
  const isAllDay = start.length === DATE_LENGTH;
  if (end !== null && isAllDay !== (end.length === DATE_LENGTH))
    return badCommand('invalid-argument', '"start" and "end" are both dates, or both times');
  const first = {
    isAllDay,
    start: timeOf(start, zone ?? seriesZone),
    end: end === null ? null : timeOf(end, zone ?? seriesZone),
    place: place?.replaceAll(/\r\n?/g, '\n') ?? '',
  };
  // The peer names what is wrong with a schedule.
  if (every === undefined || scheduleProblem(first) !== null) return ok(first);
  const lastDay = until === null ? ok(null) : parseIsoDay('until', until);
  if (!lastDay.ok) return lastDay;
  const typed = { start: typedWallTimeOf(start), end: typedWallTimeOf(end ?? start) };
  const series = repeated(first, { every, zone: zone ?? ownZone() }, lastDay.value, typed);
  if (series === null) return badCommand('invalid-argument', '"until" is before "start"');
  const intervals = intervalsFrom(firstWallOf(series));
  return intervals.includes(every)
    ? ok(series)
    : badCommand('invalid-argument', `on that "start", "every" is one of ${intervals.join(', ')}`);
}

/** Undefined for a time with an offset. */
function typedWallTimeOf(text: string): number | undefined {
  return ISO_TIME.exec(text.toUpperCase())?.[3] === undefined ? timeOf(text, 'UTC') : undefined;
}

/** NaN if the text is malformed, or names a day that doesn't exist. */
function timeOf(text: string, zone: string | undefined): number {
  const [, date = '', time, offset = ''] = ISO_TIME.exec(text.toUpperCase()) ?? [];
  const day = Date.parse(date);
  // `Date.parse` rolls 30 February over into March.
  if (Number.isNaN(day) || !new Date(day).toISOString().startsWith(date)) return NaN;
  if (time === undefined) return day;
  const local = `${date}T${time.replace(',', '.')}`;
  if (offset !== '' || zone === undefined)
    return Date.parse(local + offset.replace(/^[+-]\d\d$/, '$&:00'));
  const wallTime = Date.parse(`${local}Z`);
  return Number.isNaN(wallTime) ? NaN : instantOf(wallTime, zone);
}
