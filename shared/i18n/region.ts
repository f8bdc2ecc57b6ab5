/**
 * The system's regional settings. They say how numbers and times are written, and may belong to another language than the
 * words: English with `de-DE` is `en-DE`, with 18:30 and 12.400. Pure.
 */

/** A locale like `de-DE`; null to use each language's default region. */
let region: string | null = null;

/** Sets the region for formatting numbers and times. */
export function setRegion(systemLocale: string): void {
  region = systemLocale;
}

/** Cache of resolved locales. The first Intl call costs some milliseconds, so they are resolved lazily. */
const resolvedLocales = new Map<string, string>();

/** Combines a locale like `en-GB` with the system's region. */
export function regionalLocale(locale: string): string {
  if (region === null) return locale;
  const cacheKey = `${locale} ${region}`;
  const found = resolvedLocales.get(cacheKey) ?? resolveLocale(locale, region);
  resolvedLocales.set(cacheKey, found);
  return found;
}

function resolveLocale(locale: string, region: string): string {
  const regionCode = regionCodeOf(region);
  if (regionCode === undefined) return locale;
  const combined = `${new Intl.Locale(locale).language}-${regionCode}`;
  if (new Intl.DateTimeFormat(combined).resolvedOptions().locale === combined) return combined;
  // There is no locale data for this language in that region; apply at least the region's hour cycle.
  return `${locale}-u-hc-${hourCycleOf(region)}`;
}

/** Undefined if the locale names no region, or is not one: WebKit passes on POSIX's `C`. */
function regionCodeOf(locale: string): string | undefined {
  try {
    return new Intl.Locale(locale).region;
  } catch {
    return undefined;
  }
}

function hourCycleOf(locale: string): string {
  return new Intl.DateTimeFormat(locale, { hour: 'numeric' }).resolvedOptions().hourCycle ?? 'h23';
}
