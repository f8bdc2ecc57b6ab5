/** Picks the language of the texts around the chat. */
import { language } from '../../../shared/i18n/texts.ts';
import { german } from './de.ts';
import { english } from './en.ts';

/** The page's own texts, in the app's language. */
export function pageTexts(): typeof english {
  return language === 'de' ? german : english;
}
