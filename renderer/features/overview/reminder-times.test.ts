import { expect, test } from 'vitest';
import { reminderTimeOf } from './reminder-times.ts';

test.each([
  ['hour', '2027-01-10T23:30', '2027-01-11T00:30'],
  ['tomorrow', '2027-01-31T23:30', '2027-02-01T09:00'],
  ['nextWeek', '2027-01-10T12:00', '2027-01-11T09:00'],
  ['nextWeek', '2027-01-11T08:00', '2027-01-18T09:00'],
])('%s from %s is %s', (choice, now, at) => {
  expect(reminderTimeOf(choice, Date.parse(now))).toBe(Date.parse(at));
});
