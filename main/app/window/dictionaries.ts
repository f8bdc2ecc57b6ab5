/** Languages whose spelling the app can check, and the files that come with the app. */
export const DICTIONARIES = {
  'en-US': 'en-US-10-1.bdic',
  'en-GB': 'en-GB-10-1.bdic',
  'de-DE': 'de-DE-3-0.bdic',
} as const;

export type Language = keyof typeof DICTIONARIES;

/** The names under which Chromium may look for a dictionary. That of Electron 45 has a newer one for English. */
export function namesOf(language: Language): readonly string[] {
  const name = DICTIONARIES[language];
  return language === 'de-DE' ? [name] : [name, `${language}-10-2.bdic`];
}

/** What somebody with these languages writes in: English, in one of its spellings, and perhaps German. */
export function writtenBy(spoken: readonly string[]): readonly Language[] {
  const english = spoken.find((one) => /^en\b/.test(one)) ?? 'en-US';
  const speaksGerman = spoken.some((one) => /^de\b/.test(one));
  return [
    /^en(?:-US)?$/.test(english) ? 'en-US' : 'en-GB',
    ...(speaksGerman ? ['de-DE' as const] : []),
  ];
}
