/**
 * The process's active message catalogue. Unlike the rest of shared/, this is module state: otherwise every function
 * that produces text would have to pass the language on.
 */
import { german } from './de.ts';
import { DEVICE_WORDING, reworded } from './device-wording.ts';
import { english, type Texts } from './en.ts';
import { regionalLocale, setRegion } from './region.ts';

/** What each language calls itself. */
export const LANGUAGES = { en: 'English', de: 'Deutsch' } as const;

export type Language = keyof typeof LANGUAGES;

/** `system`: the system's language, or English if the app has no catalogue for it. */
export type LanguageChoice = Language | 'system';

export const LANGUAGE_CHOICES: readonly LanguageChoice[] = ['system', 'en', 'de'];

const TEXTS: Readonly<Record<Language, Texts>> = { en: english, de: complete(german) };

/** `TEXTS`, or their wording for a browser. */
let catalogues = TEXTS;

/** The active catalogue: `t.invite.copied`, `t.health.members(6, 2)`. */
export let t: Texts = english;

/** The language of `t`, also for screen readers. */
export let language: Language = 'en';

/** Each language's default locale, used if the system names no region. */
const DEFAULT_LOCALES: Readonly<Record<Language, string>> = { en: 'en-GB', de: 'de' };

/** For dates and numbers: 12/17/2026 or 17/12/2026. */
export function locale(): string {
  return regionalLocale(DEFAULT_LOCALES[language]);
}

/**
 * Selects the catalogue. `system` is the locale of the system's language, like `de-AT`, and `region` that of its
 * regional settings.
 */
export function setAppLanguage(choice: LanguageChoice, system: string, region = system): void {
  const [systemLanguage] = system.split('-');
  language = choice === 'system' ? (systemLanguage === 'de' ? 'de' : 'en') : choice;
  t = catalogues[language];
  setRegion(region);
}

/** Replaces “this computer” with “this device”. A browser's page and worker call it before they read any text. */
export function enableDeviceWording(): void {
  catalogues = {
    en: reworded(TEXTS.en, DEVICE_WORDING.en),
    de: reworded(TEXTS.de, DEVICE_WORDING.de),
  };
  t = catalogues[language];
}

/** Requires the same keys and, for functions, the same arity. An unused parameter is a compile error already. */
type Complete<Given, Wanted> = Wanted extends string
  ? string
  : Wanted extends (...args: infer Args) => unknown
    ? Given extends (...args: infer Taken) => unknown
      ? Taken['length'] extends Args['length']
        ? Given
        : never
      : never
    : {
        readonly [Key in keyof Wanted]: Key extends keyof Given
          ? Complete<Given[Key], Wanted[Key]>
          : never;
      };

/** Accepts a translation only if it lacks no key and no parameter. */
function complete<Given extends Texts>(texts: Given & Complete<Given, Texts>): Texts {
  return texts;
}
