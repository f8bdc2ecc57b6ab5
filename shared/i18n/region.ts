/**
 * The system's regional settings. They say how numbers and times are written, and may belong to another language than the
 * words: English with `de-DE` is `en-DE`, with 18:30 and 12.400. Pure.
 */

/** A locale like `de-DE`; null to use each language's default region. */
let region: string | null = null;

/** Sets the region for formatting numbers and times. */
export function setRegion(place: string): void {
  region = place;
}

/** Cache of resolved locales. The first Intl call costs some milliseconds, so they are resolved lazily. */
const known = new Map<string, string>();

/** Combines a locale like `en-GB` with the system's region. */
export function regionalLocale(locale: string): string {
  if (region === null) return locale;
  const asked = `${locale} ${region}`;
  const found = known.get(asked) ?? find(locale, region);
  known.set(asked, found);
  return found;
}

function find(locale: string, region: string): string {
  const place = placeOf(region);
  if (place === undefined) return locale;
  const own = `${new Intl.Locale(locale).language}-${place}`;
  if (new Intl.DateTimeFormat(own).resolvedOptions().locale === own) return own;
  // There is no locale data for this language in that region; apply at least the region's hour cycle.
  return `${locale}-u-hc-${hoursIn(region)}`;
}

/** Undefined if the locale names no region, or is not one: WebKit passes on POSIX's `C`. */
function placeOf(locale: string): string | undefined {
  try {
    return new Intl.Locale(locale).region;
  } catch {
    return undefined;
  }
}

function hoursIn(locale: string): string {
  return new Intl.DateTimeFormat(locale, { hour: 'numeric' }).resolvedOptions().hourCycle ?? 'h23';
}
