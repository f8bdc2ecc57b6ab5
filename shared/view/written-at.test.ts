/** Message times are corrected for the author's clock skew. */
import { NO_CLOCKS, correctedTimeOf } from './written-at.ts';
import { expect, test } from 'vitest';

const HOUR = 3_600_000;
/** Ada's clock is three hours behind. */
const clocks = { now: 12 * HOUR, ahead: { ada: -3 * HOUR } };

test.each([
  ['a moment ago', 9 * HOUR, 12 * HOUR],
  ['hours ago, and sent when she was back', 4 * HOUR, 7 * HOUR],
  ['a moment ago, after she had set her clock', 12 * HOUR, 12 * HOUR],
])('the time is right for an author with a slow clock who wrote %s', (_, sentAt, written) => {
  expect(correctedTimeOf({ author: 'ada', sentAt }, clocks)).toBe(written);
});

test('a clock with an unknown offset is trusted', () => {
  expect(correctedTimeOf({ author: 'ben', sentAt: 13 * HOUR }, NO_CLOCKS)).toBe(13 * HOUR);
});

test('a time is corrected even if the clock sample was delayed longer than the message', () => {
  const now = 100 * HOUR;
  // The author's clock is 26 hours behind, and its sample arrived 300 ms late.
  const ahead = { ada: -26 * HOUR - 300 };
  const sentAt = now - 26 * HOUR - 20;
  expect(correctedTimeOf({ author: 'ada', sentAt }, { now, ahead })).toBe(now + 280);
});

test('a message that has followed a fast clock is not dated in the future', () => {
  const withFastAda = { now: 12 * HOUR, ahead: { ada: 3 * HOUR, ben: 0 } };
  expect(correctedTimeOf({ author: 'ben', sentAt: 15 * HOUR }, withFastAda)).toBe(12 * HOUR);
});
