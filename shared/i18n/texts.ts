/**
 * The texts of this process, in the language of the person in front of it. The rest of shared/ is given what it needs.
 * The language is set once instead: otherwise every function that says something would have to hand it on.
 */
import { english, type Texts } from './en.ts';
import { german } from './de.ts';
import { inRegion, writeAsIn } from './region.ts';

/** What each language calls itself. */
export const LANGUAGES = { en: 'English', de: 'Deutsch' } as const;

export type Language = keyof typeof LANGUAGES;

/** `system`: the system's, or English where the app does not speak that. */
export type LanguageChoice = Language | 'system';

export const LANGUAGE_CHOICES: readonly LanguageChoice[] = ['system', 'en', 'de'];

const TEXTS: Readonly<Record<Language, Texts>> = { en: english, de: complete(german) };

/** Every text: `t.invite.copied`, `t.situation.here(3, 1)`. */
export let t: Texts = english;

/** The one that `t` is in, also for whatever reads the texts aloud. */
export let language: Language = 'en';

/** Where each language is from, for a system that does not say where it is. */
const HOMES: Readonly<Record<Language, string>> = { en: 'en-GB', de: 'de' };

/** For dates and numbers: 12/17/2026 or 17/12/2026. */
export function locale(): string {
  return inRegion(HOMES[language]);
}

/**
 * From now on everything is said in this language. `system` is the locale of the system's language, like `de-AT`, and
 * `region` that of its regional settings.
 */
export function speak(choice: LanguageChoice, system: string, region = system): void {
  const [spoken] = system.split('-');
  language = choice === 'system' ? (spoken === 'de' ? 'de' : 'en') : choice;
  t = TEXTS[language];
  writeAsIn(region);
}

/** The same texts, and each takes as many arguments. One that it does not use is an error by itself. */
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

/** Takes a translation in which nothing is missing, neither a text nor anything that one speaks of. */
function complete<Given extends Texts>(texts: Given & Complete<Given, Texts>): Texts {
  return texts;
}
