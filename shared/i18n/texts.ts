/**
 * The process's active message catalogue. Unlike the rest of shared/, this is module state: otherwise every function
 * that produces text would have to pass the language on.
 */
import { BUNDLED_CATALOGUES } from './bundled-catalogues.ts';
import { DEVICE_WORDING, reworded } from './device-wording.ts';
import type { Texts } from './en.ts';
import { regionalLocale, setRegion } from './region.ts';
import { languageOfLocale } from './system-language.ts';

/** What each language calls itself. */
export const LANGUAGES = { en: 'English', de: 'Deutsch' } as const;

export type Language = keyof typeof LANGUAGES;

/** `system`: the system's language, or English if the app has no catalogue for it. */
export type LanguageChoice = Language | 'system';

export const LANGUAGE_CHOICES: readonly LanguageChoice[] = ['system', 'en', 'de'];

const catalogues: Partial<Record<Language, Texts>> = { ...BUNDLED_CATALOGUES };

/** The active catalogue: `t.invite.copied`, `t.health.members(6, 2)`. */
export let t: Texts = BUNDLED_CATALOGUES.en;

/** The chosen language, also for screen readers. */
export let language: Language = 'en';

/** The language of `t`. It differs from the chosen one only while a browser loads that catalogue. */
export let catalogueLanguage: Language = 'en';

/** Each language's default locale, used if the system names no region. */
const DEFAULT_LOCALES: Readonly<Record<Language, string>> = { en: 'en-GB', de: 'de' };

/** For dates and numbers: 12/17/2026 or 17/12/2026. */
export function locale(): string {
  return regionalLocale(DEFAULT_LOCALES[language]);
}

/**
 * Selects the catalogue. `system` is the locale of the system's language, like `de-AT`, and `region` that of its
 * regional settings. While a browser has not added that catalogue, `t` stays as it is.
 */
export function setAppLanguage(choice: LanguageChoice, system: string, region = system): void {
  language = languageOf(choice, system);
  activateCatalogue();
  setRegion(region);
}

export function languageOf(choice: LanguageChoice, system: string): Language {
  return choice === 'system' ? languageOfLocale(system) : choice;
}

/** Adds a catalogue in a browser's wording, which has “this device” for “this computer”. */
export function addBrowserCatalogue(added: Language, texts: Texts): void {
  catalogues[added] = reworded(texts, DEVICE_WORDING[added]);
  activateCatalogue();
}

function activateCatalogue(): void {
  const catalogue = catalogues[language];
  if (catalogue !== undefined) [t, catalogueLanguage] = [catalogue, language];
}
