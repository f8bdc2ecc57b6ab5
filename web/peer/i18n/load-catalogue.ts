/** Loads the app's texts one language at a time. The page and the worker must not read `t` before the first has arrived. */
import {
  addBrowserCatalogue,
  type Language,
  type LanguageChoice,
  languageOf,
} from '../../../shared/i18n/texts.ts';

const IMPORTS = {
  en: async () => (await import('../../../shared/i18n/en.ts')).english,
  de: async () => (await import('../../../shared/i18n/de.ts')).german,
};

const loaded = new Set<Language>();

export function hasCatalogue(choice: LanguageChoice, system: string): boolean {
  return loaded.has(languageOf(choice, system));
}

/** False if its file could not be fetched. */
export async function loadCatalogue(choice: LanguageChoice, system: string): Promise<boolean> {
  const language = languageOf(choice, system);
  if (loaded.has(language)) return true;
  const texts = await IMPORTS[language]().catch(() => null);
  if (texts === null) return false;
  addBrowserCatalogue(language, texts);
  loaded.add(language);
  return true;
}
