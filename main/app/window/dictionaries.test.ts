import { expect, test } from 'vitest';
import { namesOf, writtenBy } from './dictionaries.ts';

test('English is there under the names that older and newer Chromiums ask for', () => {
  expect(namesOf('en-GB')).toEqual(['en-GB-10-1.bdic', 'en-GB-10-2.bdic']);
  expect(namesOf('de-DE')).toEqual(['de-DE-3-0.bdic']);
});

test("English is always checked in the system's variant, and German if it is a preferred language", () => {
  expect(writtenBy(['en', 'en-US'])).toEqual(['en-US']);
  expect(writtenBy(['en-NZ', 'fr'])).toEqual(['en-GB']);
  expect(writtenBy(['de', 'de-AT', 'en-GB'])).toEqual(['en-GB', 'de-DE']);
  expect(writtenBy(['fr-FR'])).toEqual(['en-US']);
});
