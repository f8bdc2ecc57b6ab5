/** The active catalogue of the teaching pages. It is module state, as in shared/i18n/texts.ts. */
import type { Language } from '../../shared/i18n/texts.ts';
import { german } from './de.ts';
import { english, type Texts } from './en.ts';

export type { NameOf } from './en.ts';

const TEXTS: Readonly<Record<Language, Texts>> = { en: english, de: german };

export let texts: Texts = english;

/** The language of `texts`. */
export let spoken: Language = 'en';

export function speak(language: Language): void {
  spoken = language;
  texts = TEXTS[language];
  if (typeof document !== 'undefined') document.documentElement.lang = language;
}
