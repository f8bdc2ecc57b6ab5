/** An event's schedule in ISO 8601, as the JSON interface, the JSON export and the terminal have it. */
import type { PeerError } from '../../shared/model.ts';
import type { Schedule } from '../../shared/record/schedule.ts';
import { ok, type Result } from '../../shared/util/result.ts';
import { badCommand } from '../peer/command-errors.ts';

const DATE_LENGTH = 'YYYY-MM-DD'.length;
const ISO_TIME =
  /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d(?::\d\d(?:[.,]\d+)?)?)(Z|[+-]\d\d(?::?\d\d)?)?)?$/;

export interface IsoSchedule {
  readonly start: string;
  readonly end?: string | null | undefined;
  readonly place?: string | null | undefined;
}

/** Times are in UTC; an all-day event has dates. */
export function isoScheduleOf({ end, isAllDay, place, start }: Schedule): IsoSchedule {
  const iso = (time: number): string =>
    new Date(time).toISOString().slice(0, isAllDay ? DATE_LENGTH : undefined);
  return { start: iso(start), end: end === null ? null : iso(end), place: place || null };
}

/** Dates make an all-day event. A time without an offset is in this machine's zone. */
export function parseIsoSchedule({
  end = null,
  place,
  start,
}: IsoSchedule): Result<Schedule, PeerError> {
  for (const [name, text] of Object.entries({ start, end })) {
    if (text !== null && Number.isNaN(timeOf(text)))
      return badCommand(
        'invalid-argument',
        `"${name}" is an ISO 8601 date or time, such as 2027-03-27 or 2027-03-27T18:00+01:00`,
      );
  }
  const isAllDay = start.length === DATE_LENGTH;
  if (end !== null && isAllDay !== (end.length === DATE_LENGTH))
    return badCommand('invalid-argument', '"start" and "end" are both dates, or both times');
  return ok({
    isAllDay,
    start: timeOf(start),
    end: end === null ? null : timeOf(end),
    place: place?.replaceAll(/\r\n?/g, '\n') ?? '',
  });
}

/** NaN if the text is malformed, or names a day that doesn't exist. */
function timeOf(text: string): number {
  const [, date = '', time, offset = ''] = ISO_TIME.exec(text.toUpperCase()) ?? [];
  const day = Date.parse(date);
  // `Date.parse` rolls 30 February over into March.
  if (Number.isNaN(day) || !new Date(day).toISOString().startsWith(date)) return NaN;
  if (time === undefined) return day;
  return Date.parse(`${date}T${time.replace(',', '.')}${offset.replace(/^[+-]\d\d$/, '$&:00')}`);
}
