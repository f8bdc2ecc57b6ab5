import { isMentioned } from './mentions.ts';
import { isQuiet, notifies } from './mute.ts';
import { expect, test } from 'vitest';

test.each([
  ['all', true, true],
  ['calls', false, true],
  ['off', false, false],
] as const)('at the level %s a message notifies: %s, and a mention: %s', (level, plain, call) => {
  const both = (levels) =>
    [false, true].map((isMention) => notifies(levels, { isMention, topic: 'a' }));
  expect(both({ level, topicLevels: { b: 'off' } })).toEqual([plain, call]);
  for (const ofGroup of ['all', 'calls'])
    expect(both({ level: ofGroup, topicLevels: { a: level } })).toEqual([plain, call]);
  expect(both({ level: 'off', topicLevels: { a: level } })).toEqual([false, false]);
});

test.each([
  ['22:00-07:00', '21:00', true],
  ['22:00-07:00', '05:59', true],
  ['22:00-07:00', '06:00', false],
  ['22:00-07:00', '20:59', false],
  ['12:00-13:00', '11:30', true],
  ['12:00-13:00', '12:00', false],
  ['12:00-12:00', '11:00', false],
  ['', '11:00', false],
])('in Berlin’s winter the hours “%s” are quiet at %s UTC: %s', (hours, time, expected) => {
  expect(isQuiet(hours, Date.parse(`2027-01-10T${time}Z`), 'Europe/Berlin')).toBe(expected);
});

test('a text mentions a person by key or with everyone, unless it is unsigned', () => {
  const to = (who: string | null) => ({ mentions: [{ name: 'Ada', who }] });
  expect(isMentioned(to('ada'), 'ada')).toBe(true);
  expect(isMentioned(to(null), 'ada')).toBe(true);
  expect(isMentioned(to('ben'), 'ada')).toBe(false);
  expect(isMentioned({}, 'ada')).toBe(false);
  expect(isMentioned({ ...to('ada'), mayBeForged: true }, 'ada')).toBe(false);
});
