/** Words are in the language of the app; numbers and times are written as the system's regional settings say. */
import { locale, setAppLanguage, t } from './texts.ts';
import { afterEach, expect, test } from 'vitest';

afterEach(() => setAppLanguage('en', 'en-GB'));

const at = Date.UTC(2026, 11, 4, 18, 30);

test.each([
  ['en-US', 'en-US', ['6:30 PM', 'December 4, 2026', '12,400']],
  ['en-US', 'de-DE', ['18:30', '4 December 2026', '12.400']],
  ['en-US', 'fr-FR', ['18:30', '4 December 2026', '12 400']],
  ['en-US', 'ru-RU', ['18:30', '4 December 2026', '12,400']],
  ['en-US', 'ko-KR', ['6:30 pm', '4 December 2026', '12,400']],
  ['he', 'he-IL', ['18:30', '4 December 2026', '12,400']],
  ['C', 'C', ['18:30', '4 December 2026', '12,400']],
  ['en-US@posix', 'en-US@posix', ['18:30', '4 December 2026', '12,400']],
  ['de-DE', 'de-DE', ['18:30', '4. Dezember 2026', '12.400']],
  ['de-DE', 'de-AT', ['18:30', '4. Dezember 2026', '12 400']],
  ['de-DE', 'en-US', ['6:30 PM', '4. Dezember 2026', '12.400']],
] as const)('a system in %s with the region of %s', (system, region, [time, day, number]) => {
  setAppLanguage('system', system, region);
  const format = (options: Intl.DateTimeFormatOptions): string =>
    new Intl.DateTimeFormat(locale(), { ...options, timeZone: 'UTC' })
      .format(at)
      .replaceAll(/\s/g, ' ');
  expect(format({ timeStyle: 'short' })).toBe(time);
  expect(format({ dateStyle: 'long' })).toBe(day);
  expect(t.count(12_400).replaceAll(/\s/g, ' ')).toBe(number);
});

test('a file size uses the region’s decimal separator and the language’s unit', () => {
  setAppLanguage('system', 'en-US', 'de-DE');
  expect(t.files.size(2_400_000)).toBe('2,4 MB');
});
