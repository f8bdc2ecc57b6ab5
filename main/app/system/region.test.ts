/** Reading the regional locale from the environment. */
import { expect, test, vi } from 'vitest';
import { localeOf, regionFromEnvironment } from './region.ts';

vi.mock('electron', () => ({ app: {} }));

test.each([
  [{ LANG: 'en_US.UTF-8', LC_TIME: 'de_DE.UTF-8' }, 'de-DE'],
  [{ LANG: 'en_US.UTF-8', LC_TIME: 'de_DE.UTF-8', LC_ALL: 'sr_RS@latin' }, 'sr-RS'],
  [{ LANG: 'de_AT', LC_TIME: '' }, 'de-AT'],
  [{ LANG: 'C.UTF-8' }, null],
  [{ LC_TIME: 'POSIX', LANG: 'en_US.UTF-8' }, null],
  [{}, null],
])('%j', (environment, region) => {
  expect(regionFromEnvironment(environment)).toBe(region);
});

test.each([
  ['de-DE', 'de-DE'],
  ['en_US_POSIX', 'en-US'],
  ['en-US-u-va-posix', 'en-US'],
  ['sr-Latn-RS', 'sr-RS'],
  ['c', null],
  ['', null],
])('the system’s %j is %s', (name, locale) => {
  expect(localeOf(name)).toBe(locale);
});
