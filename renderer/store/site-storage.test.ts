import { expect, test } from 'vitest';
import { hasJoined, trackAccepted, trackJoined, takeAccepted } from './site-storage.ts';

test('an accepted name counts once, and for its own invite only', () => {
  trackAccepted('one', 'Mia Wong');
  expect([takeAccepted('one'), takeAccepted('one')]).toEqual(['Mia Wong', null]);
  trackAccepted('one', 'Mia Wong');
  expect([takeAccepted('two'), takeAccepted('one')]).toEqual([null, null]);
});

test('every joined group is remembered until it is found missing', () => {
  expect(hasJoined()).toBe(false);
  for (const group of ['lake', 'choir', 'chess']) trackJoined(group, true);
  trackJoined('chess', false);
  expect(['lake', 'choir', 'chess', undefined].map((group) => hasJoined(group))).toEqual([
    true,
    true,
    false,
    true,
  ]);
});
