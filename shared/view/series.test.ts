/** The occurrences of a series, and the picks and changes on them. */
import { expect, test } from 'vitest';
import { decodeValue, encodeValue, SCHEDULE, SERIES } from '../record/record-types.ts';
import { describeScheduleChange } from '../i18n/event-text.ts';
import { reminderPeriodOf } from '../reminders.ts';
import { isCurrentList, listWithSchedules } from './events.ts';
import { listAfter, owedSeatNotices } from './seats.ts';
import { intervalsFrom, regularSchedule, repeated } from './recurrence.ts';
import { listAt, occurrenceOf, occurrenceOnDay, occurrencesOf, presentListOf } from './series.ts';
import { resultLines } from '../i18n/row-text.ts';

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
const startsOf = (series, ...numbers) => numbers.map((n) => occurrenceOf(series, n)?.start ?? null);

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

const moveTo = (occurrence, start, part = {}) =>
  schedule({
    occurrence,
    schedule: { isAllDay: false, start: at(start), end: null, place: '' },
    ...part,
  });
const endFrom = (occurrence, start) => schedule({ ending: { occurrence, time: at(start) } });
const numbersOf = ({ event }) => [...occurrencesOf(event)].map(({ occurrence }) => occurrence);
const noticeOf = ({ event }) => describeScheduleChange(event.changes.at(-1), event, 'anywhere');

test('an end goes by where the occurrences stand, and a stored end by their numbers', () => {
  const before = [
    schedule(),
    moveTo(4, '2027-03-25T17:00Z'),
    moveTo(1, '2027-04-20T17:00Z'),
    pick('ben', 4),
  ];
  const ended = fold([...before, endFrom(3, '2027-03-30T16:00Z')]);
  expect(numbersOf(ended)).toEqual([2, 4]);
  expect(listAt(ended, 4).options[0].by).toEqual(['ben']);
  expect(noticeOf(ended)).toMatch(/^The series ends with Thu.* 25\b/);
  const stored = schedule({ schedule: { ...TUESDAYS, rule: { ...TUESDAYS.rule, last: 2 } } });
  expect(numbersOf(fold([...before, stored]))).toEqual([2, 1]);
});

test('after an end, a date that stays can move beyond it, and one that is gone stays away', () => {
  const ended = fold([schedule(), endFrom(3, '2027-03-30T16:00Z')]);
  expect(numbersOf(fold([moveTo(1, '2027-05-01T10:00Z')], ended))).toEqual([2, 1]);
  const crossed = fold([moveTo(3, '2027-03-17T10:00Z')], ended);
  expect([numbersOf(crossed), noticeOf(crossed)]).toEqual([
    [1, 2],
    expect.stringMatching(/^Cancelled/),
  ]);
  const nothingLeft = fold(
    [moveTo(1, '2027-03-16T17:00Z', { isCancelled: true }), endFrom(2, '2027-03-23T17:00Z')],
    ended,
  );
  expect(nothingLeft.event.isCancelled).toBe(true);
});

test('of two occurrences at one time, an end from the second keeps the first', () => {
  const steps = [schedule(), moveTo(5, '2027-03-23T17:00Z'), endFrom(5, '2027-03-23T17:00Z')];
  expect(numbersOf(fold(steps))).toEqual([1, 2]);
});

test('a day names the occurrence that takes place, and a second move the day that it leaves', () => {
  const list = fold([
    schedule(),
    moveTo(2, '2027-03-23T17:00Z', { isCancelled: true }),
    moveTo(3, '2027-03-23T19:00Z'),
  ]);
  expect(occurrenceOnDay(list.event, at('2027-03-23')).occurrence).toBe(3);
  expect(noticeOf(fold([moveTo(3, '2027-03-24T23:30Z')], list))).toMatch(
    /^Tue.* 23\b.* is moved to Thu.* 25\b/,
  );
});

test('a series that begins in the night of a clock change repeats its wall times, and a stored one its hours', () => {
  const night = {
    isAllDay: false,
    start: at('2027-03-27T22:00+01:00'),
    end: at('2027-03-28T06:00+02:00'),
    place: '',
  };
  const series = repeated(night, { every: 'week', zone: 'Europe/Berlin' }, null);
  expect([2, 32].map((n) => occurrenceOf(series, n).end)).toEqual([
    at('2027-04-04T06:00+02:00'),
    at('2027-10-31T06:00+01:00'),
  ]);
  const stored = { ...night, rule: { every: 'week', zone: 'Europe/Berlin', last: null } };
  expect(occurrenceOf(stored, 2).end).toBe(at('2027-04-04T05:00+02:00'));
});

test.each([
  ['2027-01-12', ['month-weekday']],
  ['2027-01-29', ['month-last-weekday']],
  ['2027-02-28', ['month-weekday', 'month-last-weekday', 'month-last-day']],
])('from %s months can also go by %s', (day, intervals) => {
  expect(intervalsFrom(at(day))).toEqual(['week', 'fortnight', 'month', ...intervals]);
});

test('a rule, an occurrence and an end survive their records', () => {
  const { wall: _, ...rule } = TUESDAYS.rule;
  const endsWith = { isAllDay: true, start: 0, end: null, place: '' };
  for (const [type, part] of [
    [SCHEDULE, { schedule: { ...TUESDAYS, rule } }],
    [SCHEDULE, { schedule: endsWith, occurrence: 65_535, isCancelled: true }],
    [SERIES, {}],
    [SERIES, { ending: { time: 1, occurrence: 65_535 }, endsWith }],
  ]) {
    const change = { message: ID, notice: null, isCancelled: false, schedule: TUESDAYS, ...part };
    expect(decodeValue(type, encodeValue(type, change))).toEqual(change);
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

test('a standing pick holds in its period, yields to a pick on a date, and takes no limited seat', () => {
  const open = { ...BLANK, options: [1, 2].map((number) => ({ number, seats: 0, by: [] })) };
  const standing = (author, since, isOn = true) => ({
    ...pick(author, undefined, isOn),
    since: at(since),
  });
  const steps = [
    schedule(),
    standing('ben', '2027-03-20'),
    standing('cleo', '2027-03-01'),
    standing('dan', '2027-03-01'),
    { ...pick('ben', 3), option: 2 },
    standing('cleo', '2027-03-25', false),
    { kind: 'member-left', author: 'dan' },
  ];
  const goingOn = (list) => [1, 2, 3, 4].map((n) => listAt(list, n).options[0].by);
  const list = fold(steps, open);
  expect(goingOn(list)).toEqual([['cleo'], ['ben', 'cleo'], [], ['ben']]);
  for (const split of steps.keys())
    expect(fold(steps.slice(split), fold(steps.slice(0, split), open))).toEqual(list);
  const inherited = fold([{ kind: 'member-left', author: 'ben', heir: 'eva' }], list);
  expect(goingOn(inherited).slice(2)).toEqual([[], ['eva']]);
  expect(goingOn(fold(steps)).flat()).toEqual([]);
});

test('one member’s standing picks are bounded, and an export names those that have ended', () => {
  const open = { ...BLANK, options: [{ ...options[0], seats: 0 }] };
  const standing = (since, isOn) => ({ ...pick('ben', undefined, isOn), since });
  const flood = Array.from({ length: 500 }, (_, index) => standing(index, true));
  expect(fold([schedule(), ...flood], open).standing).toHaveLength(100);
  const period = [
    standing(at('2027-03-01T12:00Z'), true),
    standing(at('2027-03-25T12:00Z'), false),
  ];
  const [, regulars] = resultLines(fold([schedule(), ...period], open), String);
  expect(regulars).toMatch(/^Going every time: ben \(.*\b1\b.*\b25\b.*\)$/);
});
