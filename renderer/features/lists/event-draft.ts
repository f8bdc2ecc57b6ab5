/** Converts between a schedule and the fields of the event form, which are in this device's zone. */
import { zoneMsAt } from '../../../shared/i18n/date-formats.ts';
import { t } from '../../../shared/i18n/texts.ts';
import {
  EVENT_TIME_MAX,
  type Rule,
  type Schedule,
  scheduleProblem,
} from '../../../shared/record/schedule.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { ownZone } from '../../../shared/util/zones.ts';
import { intervalsFrom, repeated } from '../../../shared/view/recurrence.ts';

/** The values of a date input and a time input. Each may be empty. */
interface MomentDraft {
  readonly date: string;
  readonly time: string;
}

export interface ScheduleDraft {
  readonly isAllDay: boolean;
  readonly start: MomentDraft;
  /** Without a date it is on the day of the start, or at the midnight that ends that day. */
  readonly end: MomentDraft;
  readonly place: string;
  /** The last complete start date. A date input passes through empty values and early years while the user types. */
  readonly lastStartDate?: string;
}

/** The fields of a new event for its rule. */
export interface RuleDraft {
  readonly every: Rule['every'] | 'never';
  /** The value of a date input; empty for no end. */
  readonly until: string;
}

type Validated<Value> = Result<Value, { readonly message: string }>;

const NO_MOMENT: MomentDraft = { date: '', time: '' };

export const BLANK_SCHEDULE: ScheduleDraft = {
  isAllDay: false,
  start: NO_MOMENT,
  end: NO_MOMENT,
  place: '',
};

/** An end on the same day gets no date, so that it follows the start to another day. */
export function draftOf(schedule: Schedule): ScheduleDraft {
  const { isAllDay } = schedule;
  const start = momentOf(schedule.start, isAllDay);
  const end = schedule.end === null ? NO_MOMENT : momentOf(schedule.end, isAllDay);
  return {
    isAllDay,
    start,
    end: end.date === start.date ? { ...end, date: '' } : end,
    place: schedule.place.replaceAll(/\n+/g, ', '),
  };
}

/** The end date follows the start date, so that the event keeps its length. */
export function withStartDate(draft: ScheduleDraft, date: string): ScheduleDraft {
  const { end, start, lastStartDate = start.date } = draft;
  const changed = { ...draft, start: { ...start, date }, lastStartDate };
  if (!isEventTime(Date.parse(date))) return changed;
  const length = Date.parse(end.date) - Date.parse(lastStartDate);
  const endDate = length >= 0 ? dateAfter(date, length) : end.date;
  return { ...changed, end: { ...end, date: endDate }, lastStartDate: date };
}

/** `before` is the schedule that the form changes. The error is user-facing text. */
export function validateSchedule(draft: ScheduleDraft, before?: Schedule): Validated<Schedule> {
  const { form } = t.events;
  const { isAllDay } = draft;
  const hasEnd = draft.end.date !== '' || (!isAllDay && draft.end.time !== '');
  if (draft.start.date === '') return err({ message: form.noDate });
  if (!isAllDay && draft.start.time === '') return err({ message: form.noStartTime });
  if (!isAllDay && hasEnd && draft.end.time === '') return err({ message: form.noEndTime });
  const start = timeOf(draft.start, isAllDay, before?.start ?? null);
  if (!start.ok) return start;
  const impliedDate = dateAfter(draft.start.date, draft.end.time === '00:00' ? DAY_MS : 0);
  const endMoment = { ...draft.end, date: draft.end.date || impliedDate };
  const end = hasEnd ? timeOf(endMoment, isAllDay, before?.end ?? null) : ok(null);
  if (!end.ok) return end;
  if (end.value !== null && end.value < start.value)
    return err({ message: draft.end.date === '' ? form.noEndDate : form.endsEarly });
  const place = draft.place.replaceAll(/[\s\p{Cc}\p{Surrogate}]+/gu, ' ').trim();
  const schedule = { isAllDay, start: start.value, end: end.value, place };
  return scheduleProblem(schedule) === null ? ok(schedule) : err({ message: form.longPlace });
}

/** The intervals that the form offers for its start date. Some name the weekday, so they need a complete date. */
export function intervalsFor({ start }: ScheduleDraft): readonly Rule['every'][] {
  const day = Date.parse(start.date);
  return isEventTime(day) ? intervalsFrom(day) : ['week', 'fortnight', 'month'];
}

/** The chosen interval or, if the start date has changed so that it no longer fits, the most similar one. */
export function intervalOf(draft: ScheduleDraft & RuleDraft): RuleDraft['every'] {
  const { every } = draft;
  const offered = intervalsFor(draft);
  if (every === 'never' || offered.includes(every)) return every;
  const byWeekday = offered.find((one) => one.endsWith('weekday'));
  return (every.endsWith('weekday') && byWeekday) || 'month';
}

/** A series keeps its time of day in this device's zone. */
export function validateRule({ every, until }: RuleDraft, first: Schedule): Validated<Schedule> {
  if (every === 'never') return ok(first);
  const series = repeated(
    first,
    { every, zone: ownZone() },
    until === '' ? null : Date.parse(until),
  );
  return series === null ? err({ message: t.events.form.untilEarly }) : ok(series);
}

/** Whether a complete start lies before `now`. A whole day counts until it is over. */
export function startsInPast({ isAllDay, start }: ScheduleDraft, now: number): boolean {
  const time = timeOf(start, isAllDay, null);
  const current = timeOf(momentOf(now, false), isAllDay, null);
  return time.ok && current.ok && time.value < current.value;
}

function isEventTime(time: number): boolean {
  return time >= 0 && time < EVENT_TIME_MAX;
}

function dateAfter(date: string, ms: number): string {
  return momentOf(Date.parse(date) + ms, true).date;
}

function momentOf(time: number, isAllDay: boolean): MomentDraft {
  const iso = new Date(isAllDay ? time : time + zoneMsAt(time)).toISOString();
  return { date: iso.slice(0, 10), time: isAllDay ? '' : iso.slice(11, 16) };
}

/** When the clocks go back an hour occurs twice. That is read as the first, unless `before` is the second. */
function timeOf(
  { date, time }: MomentDraft,
  isAllDay: boolean,
  before: number | null,
): Validated<number> {
  // A date alone is parsed in UTC, and one with a time in this device's zone.
  const parsed = Date.parse(isAllDay ? date : `${date}T${time}`);
  if (!isEventTime(parsed)) return err({ message: t.events.form.wrongYear });
  if (isAllDay) return ok(parsed);
  const found = [before ?? parsed, parsed].find((candidate) => {
    const moment = momentOf(candidate, false);
    return moment.date === date && moment.time === time;
  });
  return found === undefined ? err({ message: t.events.form.skippedTime(time) }) : ok(found);
}
