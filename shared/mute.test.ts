import { isMentioned } from './mentions.ts';
import { notifies } from './mute.ts';
import { expect, test } from 'vitest';

test.each([
  ['all', true, true],
  ['calls', false, true],
  ['off', false, false],
] as const)('at the level %s a message notifies: %s, and a mention: %s', (level, plain, call) => {
  expect([notifies(level, false), notifies(level, true)]).toEqual([plain, call]);
});

test('a text mentions a person by key or with everyone, unless it is unsigned', () => {
  const to = (who: string | null) => ({ mentions: [{ name: 'Ada', who }] });
  expect(isMentioned(to('ada'), 'ada')).toBe(true);
  expect(isMentioned(to(null), 'ada')).toBe(true);
  expect(isMentioned(to('ben'), 'ada')).toBe(false);
  expect(isMentioned({}, 'ada')).toBe(false);
  expect(isMentioned({ ...to('ada'), mayBeForged: true }, 'ada')).toBe(false);
});
