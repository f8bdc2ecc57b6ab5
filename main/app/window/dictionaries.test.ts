import { expect, test } from 'vitest';
import { dictionaryFileNames, spellCheckLanguages } from './dictionaries.ts';

test('English is there under the names that older and newer Chromiums ask for', () => {
  expect(dictionaryFileNames('en-GB')).toEqual(['en-GB-10-1.bdic', 'en-GB-10-2.bdic']);
  expect(dictionaryFileNames('de-DE')).toEqual(['de-DE-3-0.bdic']);
});

test("English is always checked in the system's variant, and German if it is a preferred language", () => {
  expect(spellCheckLanguages(['en', 'en-US'])).toEqual(['en-US']);
  expect(spellCheckLanguages(['en-NZ', 'fr'])).toEqual(['en-GB']);
  expect(spellCheckLanguages(['de', 'de-AT', 'en-GB'])).toEqual(['en-GB', 'de-DE']);
  expect(spellCheckLanguages(['fr-FR'])).toEqual(['en-US']);
});
