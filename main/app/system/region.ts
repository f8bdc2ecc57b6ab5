/** Where the system's regional settings are: they say how it writes numbers and times, whatever language it speaks. */
import { app } from 'electron';

/** Their locale, like `de-DE`. */
export function systemRegion(): string {
  // Linux has them in its environment, where Electron does not look.
  return regionIn(process.env) ?? localeOf(app.getSystemLocale()) ?? app.getLocale();
}

/** The region that is named there, like `LC_TIME=de_DE.UTF-8`; null if none is. */
export function regionIn(environment: Readonly<Record<string, string | undefined>>): string | null {
  const { LANG, LC_ALL, LC_TIME } = environment;
  return localeOf(
    [LC_ALL, LC_TIME, LANG].find((value) => value !== undefined && value !== '') ?? '',
  );
}

/** A system's name for a locale as others know it, also `en_US_POSIX` and `sr-Latn-RS`; null for `C`, which has no region. */
export function localeOf(name: string): string | null {
  const [, language, place] =
    /^([a-z]{2,3})(?:[_-][A-Z][a-z]{3})?[_-]([A-Z]{2})(?![A-Za-z])/.exec(name) ?? [];
  return language === undefined || place === undefined ? null : `${language}-${place}`;
}
