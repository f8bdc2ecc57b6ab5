/** The occurrences of a series, and the picks and changes on them. */
import { expect, test } from 'vitest';
import { decodeValue, encodeValue, SCHEDULE } from '../record/record-types.ts';
import { reminderPeriodOf } from '../reminders.ts';
import { isCurrentList, listWithSchedules } from './events.ts';
import { listAfter, owedSeatNotices } from './seats.ts';
import { listAt, occurrenceOnDay, presentListOf, regularSchedule, repeated } from './series.ts';

const at = Date.parse;
const ID = '01890a5d-ac96-774b-bcce-b302099a8057';
const options = [{ number: 1, label: 'Going', seats: 1, by: [] }];
const BLANK = { style: 'list', isSingle: true, isClosed: false, options };

function seriesOf(start, every = 'week', until = null) {
  const first = { isAllDay: false, start: at(start), end: at(start) + 7_200_000, place: '' };
  return repeated(first, { every, zone: 'Europe/Berlin' }, until && at(until));
}

const TUESDAYS = seriesOf('2027-03-16T18:00+01:00');
const schedule = (part) => ({
  kind: 'schedule',
  author: 'ada',
  isCancelled: false,
  schedule: TUESDAYS,
  ...part,
});
const pick = (author, occurrence, isOn = true) => ({
  kind: 'pick',
  author,
  option: 1,
  occurrence,
  isOn,
});
const fold = (steps, list = BLANK) =>
  listWithSchedules(listAfter(list, 'ada', steps), 'ada', steps);
const startsOf = (series, ...numbers) =>
  numbers.map((n) => regularSchedule(series, n)?.start ?? null);

test('the time of day stays when the clocks change', () => {
  expect(startsOf(TUESDAYS, 2, 3, 33, 34)).toEqual(
    ['03-23T17', '03-30T16', '10-26T16', '11-02T17'].map((time) => at(`2027-${time}:00Z`)),
  );
  // Of a skipped time the hour after, and of a repeated one the first.
  expect(startsOf(seriesOf('2027-03-21T02:30+01:00'), 2, 33)).toEqual([
    at('2027-03-28T03:30+02:00'),
    at('2027-10-31T02:30+02:00'),
  ]);
});

test('a monthly series leaves out the months without its day, and ends on its last day', () => {
  const series = seriesOf('2027-01-31T10:00+01:00', 'month', '2027-05-31');
  expect(startsOf(series, 2, 3, 5, 7)).toEqual([
    null,
    at('2027-03-31T08:00Z'),
    at('2027-05-31T08:00Z'),
    null,
  ]);
  expect(seriesOf('2027-01-31T10:00+01:00', 'week', '2027-01-30')).toBeNull();
});

test('each occurrence has its own seats and line, however the steps are split', () => {
  const left = { kind: 'member-left', author: 'dan' };
  const steps = [
    schedule(),
    pick('ben', 1),
    pick('dan', 2),
    pick('cleo', 1),
    pick('ben', 2),
    left,
    pick('ben', 1, false),
  ];
  const list = fold(steps);
  expect([1, 2, 3].map((n) => listAt(list, n).options[0].by)).toEqual([['cleo'], ['ben'], []]);
  for (const split of steps.keys())
    expect(fold(steps.slice(split), fold(steps.slice(0, split)))).toEqual(list);
  const owed = (n, ...more) =>
    owedSeatNotices(listAt(fold([schedule()]), n), 'ada', [...steps, ...more]);
  const told = { kind: 'seat-notice', who: 'ben', occurrence: 2 };
  expect([owed(1, told), owed(2), owed(2, told)]).toEqual([['cleo'], ['ben'], []]);
});

test('the next occurrence is the earliest that is neither over nor cancelled', () => {
  const moved = { ...regularSchedule(TUESDAYS, 2), start: at('2027-04-08T10:00Z'), end: null };
  const list = fold([
    schedule(),
    schedule({ occurrence: 2, schedule: moved }),
    schedule({ occurrence: 3, schedule: regularSchedule(TUESDAYS, 3), isCancelled: true }),
    schedule({ occurrence: 3, schedule: moved }),
    schedule({ occurrence: 1, schedule: moved, author: 'ben' }),
  ]);
  const days = ['2027-01-01', '2027-03-17', '2027-04-07', '2027-04-09', '2037-03-11'];
  expect(days.map((day) => presentListOf(list, at(day)).event.occurrence)).toEqual([
    1, 4, 2, 5, 523,
  ]);
  const numberOn = (day) => occurrenceOnDay(list.event, at(day))?.occurrence;
  expect(['2027-03-23', '2027-04-08', '2027-03-24'].map(numberOn)).toEqual([2, 2, undefined]);
});

test('an end only comes forward, and then the last occurrence stays', () => {
  const ending = (last) =>
    schedule({ schedule: { ...TUESDAYS, start: 0, rule: { ...TUESDAYS.rule, last } } });
  const list = fold([schedule(), ending(2), ending(9), ending(null)]);
  expect(list.event).toMatchObject({ start: TUESDAYS.start, rule: { last: 2 } });
  expect(['2027-03-23', '2027-03-24'].map((day) => isCurrentList(list, at(day)))).toEqual([
    true,
    false,
  ]);
  expect(presentListOf(list, at('2030-01-01')).event.occurrence).toBe(2);
});

test('a rule and an occurrence survive their record', () => {
  for (const part of [{}, { occurrence: 65_535, isCancelled: true }]) {
    const change = { message: ID, notice: null, isCancelled: false, schedule: TUESDAYS, ...part };
    expect(decodeValue(SCHEDULE, encodeValue(SCHEDULE, change))).toEqual(change);
  }
});

test('a late yes gets a shorter lead, and an all-day event is due in the reader’s morning', () => {
  const terms = { leadHours: 24, zone: 'Asia/Tokyo' };
  const hoursOf = (picked) => {
    const period = reminderPeriodOf(TUESDAYS, terms, TUESDAYS.start - picked * 3_600_000);
    return period && (period.until - period.from) / 3_600_000;
  };
  expect([48, 5, 2, 0.5].map(hoursOf)).toEqual([24, 3, 1, null]);
  expect(reminderPeriodOf({ isAllDay: true, start: at('2027-03-16') }, terms, 0).from).toBe(
    at('2027-03-15T10:00+09:00'),
  );
});
