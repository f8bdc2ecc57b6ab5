/** An event's words away from its card. */
import { searchableTextOf } from '../view/search-text.ts';
import { optionLabelOf, textWithSchedule } from './event-text.ts';
import { expect, test } from 'vitest';

const event = { isAllDay: true, start: 0, end: null, place: 'Pier 3\nKiel', isCancelled: false };
const tour = (more = {}) => ({ text: 'Tour', list: { options: [], event: { ...event, ...more } } });

test('a pin has the time and place, or the cancellation, and search has the place', () => {
  expect(textWithSchedule(tour(), 'here')).toMatch(/^Tour · Thu,? 1 Jan 1970 · Pier 3, Kiel$/);
  expect(textWithSchedule(tour({ isCancelled: true }), 'here')).toBe('Tour · Cancelled');
  expect(searchableTextOf(tour())).toContain('Kiel');
});

test('only an event’s answers are translated', () => {
  const option = { label: 'Vielleicht' };
  expect([tour().list, {}].map((list) => optionLabelOf(list, option))).toEqual([
    'Maybe',
    'Vielleicht',
  ]);
});
