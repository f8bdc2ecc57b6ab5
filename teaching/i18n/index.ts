/** The words of the page, in the language of the person in front of it. It is set once, as in shared/i18n/texts.ts. */
import type { Language } from '../../shared/i18n/texts.ts';
import { german } from './de.ts';
import { english, type Texts } from './en.ts';

export type { NameOf } from './en.ts';

const TEXTS: Readonly<Record<Language, Texts>> = { en: english, de: german };

export let texts: Texts = english;

/** The one that `texts` is in. */
export let spoken: Language = 'en';

/** From now on everything is said in this language. */
export function speak(language: Language): void {
  spoken = language;
  texts = TEXTS[language];
  if (typeof document !== 'undefined') document.documentElement.lang = language;
}
