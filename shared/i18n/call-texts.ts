/** Picks the language of the texts that load with the first call. */
import { callPanel as german } from './de/call-panel.ts';
import { callPanel as english } from './en/call-panel.ts';
import { language } from './texts.ts';

export function callTexts(): typeof english {
  return language === 'de' ? german : english;
}
