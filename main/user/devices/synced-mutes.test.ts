/** Which of two devices' choices holds. */
import { type SyncedMutes, mergeMutes, NO_MUTES, withLocalMutes } from './synced-mutes.ts';
import fc from 'fast-check';
import { expect, test } from 'vitest';

const TOPICS = ['a'.repeat(16), 'b'.repeat(16)];
const record = fc.record({
  notificationLevel: fc.constantFrom(null, 'off' as const, 'calls' as const),
  mutedUntil: fc.constantFrom(undefined, 5, 6),
  muted: fc.subarray(TOPICS),
});
/** Few different times, so that ties are common. */
const choices = fc
  .array(fc.tuple(record, fc.nat(3)), { maxLength: 3 })
  .map((steps) => steps.reduce<SyncedMutes>((all, step) => withLocalMutes(all, ...step), NO_MUTES));

test('devices agree, in whatever order and however often they hear of each other', () => {
  fc.assert(
    fc.property(choices, choices, choices, (a, b, c) => {
      const all = mergeMutes(mergeMutes(a, b), c);
      expect(mergeMutes(mergeMutes(c, a), b)).toEqual(all);
      expect(mergeMutes(all, a)).toEqual(all);
    }),
  );
});

test('a choice replaces the one that the user saw, also on a device whose clock is behind', () => {
  const ahead = withLocalMutes(NO_MUTES, { notificationLevel: 'off', muted: TOPICS }, 9_000);
  const merged = mergeMutes(ahead, withLocalMutes(ahead, { notificationLevel: null }, 1_000));
  expect(merged.mute?.announced).toBeNull();
  expect(Object.values(merged.topics).map(({ isMuted }) => isMuted)).toEqual([false, false]);
});

test('a device on which the user has chosen nothing overrides nothing', () => {
  const muted = withLocalMutes(NO_MUTES, { notificationLevel: 'off' }, 1_000);
  expect(mergeMutes(muted, withLocalMutes(NO_MUTES, { notificationLevel: null }, 9_000))).toEqual(
    muted,
  );
});
