/** The catalogue for a locale like `de-AT`: its language's, or else the English one. */
export function languageOfLocale(locale: string): 'de' | 'en' {
  return locale.split('-')[0] === 'de' ? 'de' : 'en';
}
