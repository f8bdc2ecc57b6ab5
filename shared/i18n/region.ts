/**
 * The system's regional settings. They say how numbers and times are written, and may belong to another language than the
 * words: English with `de-DE` is `en-DE`, with 18:30 and 12.400. Pure.
 */

/** A locale like `de-DE`; null: each language is written as where it comes from. */
let region: string | null = null;

/** From now on numbers and times are written as there. */
export function writeAsIn(place: string): void {
  region = place;
}

/** The first format costs some milliseconds, which a start should not wait for. So each is looked up when it is needed. */
const known = new Map<string, string>();

/** A locale like `en-GB` as it is written in the region of the system. */
export function inRegion(locale: string): string {
  if (region === null) return locale;
  const asked = `${locale} ${region}`;
  const found = known.get(asked) ?? find(locale, region);
  known.set(asked, found);
  return found;
}

function find(locale: string, region: string): string {
  const place = new Intl.Locale(region).region;
  if (place === undefined) return locale;
  const own = `${new Intl.Locale(locale).language}-${place}`;
  if (new Intl.DateTimeFormat(own).resolvedOptions().locale === own) return own;
  // Nobody has written down how this language looks there. The hours are counted as there all the same.
  return `${locale}-u-hc-${hoursIn(region)}`;
}

function hoursIn(locale: string): string {
  return new Intl.DateTimeFormat(locale, { hour: 'numeric' }).resolvedOptions().hourCycle ?? 'h23';
}
