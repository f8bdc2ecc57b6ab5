/**
 * Spell checking with bundled dictionaries. Chromium downloads a dictionary from Google as soon as a language is
 * enabled whose file is missing from its folder, so the files are put there first. macOS uses its own spell checker.
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { app, session } from 'electron';
import type { Logger } from '../../util/logger.ts';
import { language } from '../../../shared/i18n/texts.ts';
import {
  DICTIONARIES,
  type SpellCheckLanguage,
  dictionaryFileNames,
  spellCheckLanguages,
} from './dictionaries.ts';

/**
 * Turns spell checking on or off. At startup this must be the first use of Electron's session: a new session loads the
 * system language's dictionary on another thread, and deletes a half-written one. It also cancels that dictionary's
 * download before it starts.
 */
export function configureSpellCheck(isWanted: boolean, logger: Logger): void {
  if (process.platform === 'darwin') {
    session.defaultSession.setSpellCheckerEnabled(isWanted);
    return;
  }
  const languages = isWanted
    ? spellCheckLanguages([...app.getPreferredSystemLanguages(), language])
    : [];
  const installed = languages.filter((tag) =>
    dictionaryFileNames(tag).every((name) => ensureDictionary(tag, name, logger)),
  );
  const { defaultSession } = session;
  // Chromium looks for a dictionary only when its language is added, and starts with the system language. So the list
  // is cleared first.
  defaultSession.setSpellCheckerLanguages([]);
  if (isWanted) defaultSession.setSpellCheckerLanguages(installed);
}

/** Copies a dictionary to where Chromium looks for it, unless it is there. False if that fails. */
function ensureDictionary(tag: SpellCheckLanguage, name: string, logger: Logger): boolean {
  const folder = join(app.getPath('sessionData'), 'Dictionaries');
  const file = join(folder, name);
  if (existsSync(file)) return true;
  try {
    mkdirSync(folder, { recursive: true });
    writeFileSync(file, readFileSync(fileURLToPath(new URL(DICTIONARIES[tag], import.meta.url))));
    return true;
  } catch (error) {
    logger.warn('no-dictionary', { name, reason: (error as Error).message });
    return false;
  }
}
