/**
 * What helps to find a fault. If a program of Electron crashes, no code of ours can log why, so Electron writes a dump of it.
 * Dumps stay on this computer, beside the log, and the menu shows both to somebody who reports a fault.
 */
import { readdirSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { app, crashReporter, dialog, shell } from 'electron';
import { t } from '../../../shared/i18n/texts.ts';

/** A dump can hold words of a conversation, also deleted ones, so none is kept for longer, milliseconds. */
const DUMP_AGE_MAX_MS = 7 * 24 * 60 * 60 * 1000;

/** Has crashes written into the folder of logs. Call it before Electron is ready: what starts later is watched, too. */
export function keepDumps(logs: string): void {
  const folder = join(logs, 'crashes');
  forgetOldDumps(folder, Date.now());
  app.setPath('crashDumps', folder);
  crashReporter.start({ uploadToServer: false });
}

/** Removes the dumps that are too old, and what Electron has written about them. */
export function forgetOldDumps(folder: string, now: number): void {
  try {
    for (const file of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
      const path = join(folder, file);
      const isOfDump = /\.(?:dmp|meta)$/.test(file);
      if (isOfDump && now - statSync(path).mtimeMs > DUMP_AGE_MAX_MS) rmSync(path);
    }
  } catch {
    // Nothing has crashed yet, or another window of this user removes the same ones.
  }
}

/** Says what to send, and shows it. */
export async function reportFault(logs: string): Promise<void> {
  const { question, show, words } = t.failures.report;
  const { response } = await dialog.showMessageBox({
    message: question,
    detail: words,
    buttons: [t.words.cancel, show],
    defaultId: 1,
    cancelId: 0,
  });
  if (response === 1) await shell.openPath(logs);
}
