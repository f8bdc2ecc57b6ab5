/** Detects the system's regional locale, which determines number and time formats independently of the language. */
import { app } from 'electron';

/** A locale such as `de-DE`. */
export function systemRegion(): string {
  // Linux sets the region in environment variables that Electron ignores.
  return regionFromEnvironment(process.env) ?? localeOf(app.getSystemLocale()) ?? app.getLocale();
}

/** The locale from variables such as `LC_TIME=de_DE.UTF-8`; null if none is set. */
export function regionFromEnvironment(
  environment: Readonly<Record<string, string | undefined>>,
): string | null {
  const { LANG, LC_ALL, LC_TIME } = environment;
  return localeOf(
    [LC_ALL, LC_TIME, LANG].find((value) => value !== undefined && value !== '') ?? '',
  );
}

/**
 * Normalises a system locale name such as `en_US_POSIX` or `sr-Latn-RS` to language-REGION; null for `C`, which has no
 * region.
 */
export function localeOf(name: string): string | null {
  const [, language, region] =
    /^([a-z]{2,3})(?:[_-][A-Z][a-z]{3})?[_-]([A-Z]{2})(?![A-Za-z])/.exec(name) ?? [];
  return language === undefined || region === undefined ? null : `${language}-${region}`;
}
