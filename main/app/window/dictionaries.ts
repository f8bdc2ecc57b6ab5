/** The spell-check languages and their bundled dictionary files. */
export const DICTIONARIES = {
  'en-US': 'en-US-10-1.bdic',
  'en-GB': 'en-GB-10-1.bdic',
  'de-DE': 'de-DE-3-0.bdic',
} as const;

export type SpellCheckLanguage = keyof typeof DICTIONARIES;

/** The file names under which Chromium may look for a dictionary. Electron 45 expects a newer name for English. */
export function dictionaryFileNames(language: SpellCheckLanguage): readonly string[] {
  const name = DICTIONARIES[language];
  return language === 'de-DE' ? [name] : [name, `${language}-10-2.bdic`];
}

/** The spell-check languages for these preferred languages: one variant of English, and German if it is listed. */
export function spellCheckLanguages(preferred: readonly string[]): readonly SpellCheckLanguage[] {
  const english = preferred.find((tag) => /^en\b/.test(tag)) ?? 'en-US';
  const speaksGerman = preferred.some((tag) => /^de\b/.test(tag));
  return [
    /^en(?:-US)?$/.test(english) ? 'en-US' : 'en-GB',
    ...(speaksGerman ? ['de-DE' as const] : []),
  ];
}
