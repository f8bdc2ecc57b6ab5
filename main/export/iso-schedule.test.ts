/** The spellings of ISO 8601 that commands accept. */
import { occurrenceOf } from '../../shared/view/series.ts';
import { isoScheduleOf, parseIsoSchedule } from './iso-schedule.ts';
import { expect, test } from 'vitest';

test.each([
  ['2027-03-28', '2027-03-28'],
  ['2028-02-29', '2028-02-29'],
  ['2027-03-28T18:00Z', '2027-03-28T18:00:00.000Z'],
  ['2027-03-28t18:00:05,25z', '2027-03-28T18:00:05.250Z'],
  ['2027-03-28 18:00:00.123456+02:00', '2027-03-28T16:00:00.123Z'],
  ['2027-03-28T18:00+0530', '2027-03-28T12:30:00.000Z'],
  ['2027-03-28T18:00-08', '2027-03-29T02:00:00.000Z'],
  ['2027-03-28T18:00', new Date(2027, 2, 28, 18).toISOString()],
])('%s is %s', (start, expected) => {
  expect(isoScheduleOf(parseIsoSchedule({ start }).value)).toEqual({
    start: expected,
    end: null,
    place: null,
  });
});

test.each([
  '',
  'tomorrow',
  '28.03.2027',
  '2027-02-29',
  '2027-13-01',
  '2027-03-28T25:00Z',
  '1806256800',
])('“%s” is refused', (start) =>
  expect(parseIsoSchedule({ start }).error.message).toMatch(/^"start" is an ISO 8601/),
);

test('a date and a time don’t mix', () => {
  expect(parseIsoSchedule({ start: '2027-03-28', end: '2027-03-28T18:00Z' }).ok).toBe(false);
});

const WEEKLY = { every: 'week', zone: 'Europe/Berlin' };

test('a series keeps the time that was given, also if the clocks skip it on the first day', () => {
  const { value } = parseIsoSchedule({ ...WEEKLY, start: '2027-03-28T02:30' });
  expect([1, 2].map((number) => isoScheduleOf(occurrenceOf(value, number)).start)).toEqual([
    '2027-03-28T01:30:00.000Z',
    '2027-04-04T00:30:00.000Z',
  ]);
});

test.each([
  ['2027-03-28', '2027-03-28'],
  ['2999-12-31', '2999-12-29'],
  ['9999-12-31', null],
])('a series until %s ends on %s', (until, expected) => {
  const { value } = parseIsoSchedule({ ...WEEKLY, start: '2027-03-28T18:00', until });
  expect(isoScheduleOf(value).until).toBe(expected);
});

test('a start must fit its rule', () => {
  expect(parseIsoSchedule({ start: '2027-01-12', every: 'month-last-day' }).error.message).toBe(
    'on that "start", "every" is one of week, fortnight, month, month-weekday',
  );
});
