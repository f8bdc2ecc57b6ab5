/** The active catalogue of the teaching pages. It is module state, as in shared/i18n/texts.ts. */
import type { Language } from '../../shared/i18n/texts.ts';
import { teachingGerman } from './de.ts';
import { teachingEnglish, type TeachingTexts } from './en.ts';

export type { NameOf } from './program-parts.ts';

const TEXTS: Readonly<Record<Language, TeachingTexts>> = {
  en: teachingEnglish,
  de: teachingGerman,
};

export let texts: TeachingTexts = teachingEnglish;

/** The language of `texts`. */
export let teachingLanguage: Language = 'en';

export function setTeachingLanguage(language: Language): void {
  teachingLanguage = language;
  texts = TEXTS[language];
  if (typeof document !== 'undefined') document.documentElement.lang = language;
}
