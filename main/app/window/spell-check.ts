/**
 * Spelling is checked with dictionaries that came with the app. Chromium would fetch others from Google, and does so as
 * soon as it should know a language whose dictionary is not in its folder. macOS brings its own.
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { app, session } from 'electron';
import type { Logger } from '../../peer/logger.ts';
import { language } from '../../../shared/i18n/texts.ts';
import { DICTIONARIES, type Language, namesOf, writtenBy } from './dictionaries.ts';

/**
 * Turns spell checking on or off. At the start it must be the first use of the session: a new session loads the system's
 * dictionary on another thread, and deletes one that is half written. This also ends its download before that begins.
 */
export function checkSpelling(isWanted: boolean, log: Logger): void {
  if (process.platform === 'darwin') {
    session.defaultSession.setSpellCheckerEnabled(isWanted);
    return;
  }
  const languages = isWanted ? writtenBy([...app.getPreferredSystemLanguages(), language]) : [];
  const known = languages.filter((one) => namesOf(one).every((name) => isInPlace(one, name, log)));
  const { defaultSession } = session;
  // Chromium looks for a dictionary once, when its language comes, and by itself it begins with the system's.
  defaultSession.setSpellCheckerLanguages([]);
  if (isWanted) defaultSession.setSpellCheckerLanguages(known);
}

/** Whether a dictionary is where Chromium looks for it; puts it there if it is not. */
function isInPlace(written: Language, name: string, log: Logger): boolean {
  const folder = join(app.getPath('sessionData'), 'Dictionaries');
  const file = join(folder, name);
  if (existsSync(file)) return true;
  try {
    mkdirSync(folder, { recursive: true });
    writeFileSync(
      file,
      readFileSync(fileURLToPath(new URL(DICTIONARIES[written], import.meta.url))),
    );
    return true;
  } catch (error) {
    log.warn('no-dictionary', { name, reason: (error as Error).message });
    return false;
  }
}
