/**
 * Crash dumps. When an Electron process crashes natively, our code cannot log why, so Electron writes a minidump. Dumps
 * are never uploaded: they stay beside the log, and the menu shows both to a user who reports a bug.
 */
import { readdirSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { app, crashReporter, dialog } from 'electron';
import { t } from '../../../shared/i18n/texts.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { openPath } from '../files/open-path.ts';

/** Retention of dumps. A dump can contain message texts, including deleted ones. */
const DUMP_AGE_MAX_MS = 7 * DAY_MS;

/** Writes crash dumps below the log folder. Call before Electron is ready, so that all later processes are covered. */
export function enableCrashDumps(logs: string): void {
  const folder = join(logs, 'crashes');
  deleteOldDumps(folder, Date.now());
  app.setPath('crashDumps', folder);
  crashReporter.start({ uploadToServer: false });
}

/** Deletes expired dumps and their metadata files. */
export function deleteOldDumps(folder: string, now: number): void {
  try {
    for (const file of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
      const path = join(folder, file);
      const isDumpFile = /\.(?:dmp|meta)$/.test(file);
      if (isDumpFile && now - statSync(path).mtimeMs > DUMP_AGE_MAX_MS) rmSync(path);
    }
  } catch {
    // There are no dumps yet, or another instance is deleting the same files.
  }
}

/** Tells the user which files to send with a bug report, and opens their folder. */
export async function showBugReportDialog(logs: string): Promise<void> {
  const { question, show, body } = t.failures.report;
  const { response } = await dialog.showMessageBox({
    message: question,
    detail: body,
    buttons: [t.common.cancel, show],
    defaultId: 1,
    cancelId: 0,
  });
  if (response === 1) await openPath(logs);
}
