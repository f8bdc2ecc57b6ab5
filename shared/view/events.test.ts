/** Who may schedule an event, and when it is over. */
import { DAY_MS, HOUR_MS } from '../util/durations.ts';
import { isCurrentList, listWithSchedules } from './events.ts';
import { expect, test } from 'vitest';

const LIST = { style: 'list', isSingle: true, options: [], isClosed: false };

function step(author, start, more = {}) {
  const schedule = { isAllDay: false, start, end: null, place: '' };
  return {
    kind: 'schedule',
    author,
    schedule,
    isCancelled: false,
    asAdmin: false,
    notice: null,
    ...more,
  };
}

test.each([
  ['the owner moves it', [step('ann', 1), step('ann', 2)], [2, 1]],
  ['an admin moves it', [step('ann', 1), step('ben', 2, { asAdmin: true })], [2, 1]],
  ['a member can’t move it', [step('ann', 1), step('ben', 2)], [1, 0]],
  ['an admin can’t make another’s list an event', [step('ben', 2, { asAdmin: true })], undefined],
  [
    'a late move doesn’t undo a cancellation',
    [step('ann', 1), step('ann', 1, { isCancelled: true }), step('ann', 3)],
    [1, 2],
  ],
])('%s', (_, steps, expected) => {
  const { event } = listWithSchedules(LIST, 'ann', steps);
  expect(event && [event.start, event.sequence]).toEqual(expected);
});

test('an all-day event is current until its last day ends for the reader, even if its list is closed', () => {
  const list = {
    ...LIST,
    isClosed: true,
    event: { isAllDay: true, start: 0, end: DAY_MS, isCancelled: false },
  };
  const zones = [2, 0, -8].map((hours) => hours * HOUR_MS);
  const at = (now) => zones.map((zone) => isCurrentList(list, now, zone));
  expect(at(2 * DAY_MS - HOUR_MS)).toEqual([false, true, true]);
  expect(at(2 * DAY_MS + HOUR_MS)).toEqual([false, false, true]);
});
