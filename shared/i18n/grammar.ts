/** Locale-aware plurals, lists and numbers for the message catalogues. Pure. */
import { lazy } from '../util/lazy.ts';
import { regionalLocale } from './region.ts';

/** Units of a file's size, the largest first. */
const UNITS = [
  ['gigabyte', 1e9],
  ['megabyte', 1e6],
  ['kilobyte', 1e3],
  ['byte', 1],
] as const;

/** The forms of a plural that a language has; `other` is for all numbers without a form of their own. */
type Forms = Partial<Record<Intl.LDMLPluralRule, string>> & { readonly other: string };

const TIME_UNITS = [
  ['year', 365 * 86_400],
  ['week', 7 * 86_400],
  ['day', 86_400],
  ['hour', 3_600],
  ['minute', 60],
] as const;

/** The first Intl formatter costs 20 ms, so each is created lazily to keep it out of startup. */
export function grammarOf(locale: string) {
  const rules = lazy(() => new Intl.PluralRules(locale));
  const andFormat = lazy(() => new Intl.ListFormat(locale, { type: 'conjunction' }));
  const orFormat = lazy(() => new Intl.ListFormat(locale, { type: 'disjunction' }));
  const collator = lazy(() => new Intl.Collator(locale, { numeric: true }));
  /** 12,400 */
  const count = (value: number): string => numberFormatOf(regionalLocale(locale)).format(value);
  return {
    count,
    /** The number, or “1,000+” if counting stopped at the cap. */
    countUpTo: (cap: number, value: number): string =>
      value < cap ? count(value) : `${count(cap)}+`,
    /** 2.4 MB */
    fileSize: (bytes: number): string => {
      const [unit, factor] = UNITS.find(([, least]) => bytes >= least) ?? ['byte', 1];
      const format = new Intl.NumberFormat(regionalLocale(locale), {
        style: 'unit',
        unit,
        unitDisplay: unit === 'byte' ? 'long' : 'short',
        maximumFractionDigits: bytes < 1e6 ? 0 : 1,
      });
      return format.format(bytes / factor);
    },
    /** 4 weeks, or 90 minutes: the largest unit that divides it. */
    duration: (seconds: number): string => {
      const [unit, size] = TIME_UNITS.find(([, one]) => seconds % one === 0) ?? ['second', 1];
      const format = { style: 'unit', unit, unitDisplay: 'long' } as const;
      return new Intl.NumberFormat(regionalLocale(locale), format).format(seconds / size);
    },
    /** 4 December 2026 at 18:30 */
    moment: (time: number): string =>
      new Intl.DateTimeFormat(regionalLocale(locale), {
        dateStyle: 'long',
        timeStyle: 'short',
      }).format(time),
    plural: (value: number, forms: Forms): string => forms[rules().select(value)] ?? forms.other,
    /** Ann, Ben and Chiara */
    and: (items: readonly string[]): string => andFormat().format(items),
    or: (items: readonly string[]): string => orFormat().format(items),
    /** Locale-aware comparison for sorting. */
    compare: (a: string, b: string): number => collator().compare(a, b),
  };
}

const numberFormats = new Map<string, Intl.NumberFormat>();

/** Looked up per call, because the region may be set later. */
function numberFormatOf(locale: string): Intl.NumberFormat {
  const format = numberFormats.get(locale) ?? new Intl.NumberFormat(locale);
  numberFormats.set(locale, format);
  return format;
}

/** A sentence with embedded elements, such as a name in bold, that is translated as a whole. */
export type Sentence<Part> = readonly (string | Part)[];

/** Template tag: sentence`Not signed by ${name}.` */
export function sentence<Part>(
  words: TemplateStringsArray,
  ...parts: readonly (string | Part)[]
): Sentence<Part> {
  return words.flatMap((text, index) => [text, ...parts.slice(index, index + 1)]);
}
