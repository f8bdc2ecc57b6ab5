/** Handles the renderer's requests about backup files: asks for the path, and runs backup-process.ts. */
import { app, type BrowserWindow, dialog } from 'electron';
import { createReadStream, existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { t } from '../../../shared/i18n/texts.ts';
import { RECOVERY_FILE_BYTES_MAX, restoreFileOf } from '../../../shared/ipc/recovery.ts';
import type { BACKUP_REQUESTS, Handlers } from '../../../shared/ipc/requests.ts';
import { ok } from '../../../shared/util/result.ts';
import { committedFolderOf } from '../../backup/backup-folders.ts';
import { answerTo, backupFileName } from '../../backup/backup-texts.ts';
import { removeAbandonedParts } from '../../platform/fs/atomic-write.ts';
import { wallNow } from '../../util/clock.ts';
import { askPath } from '../files/save-dialog.ts';
import { relaunchAfterQuit } from '../relaunch.ts';
import type { BackupRunner } from './backup-runner.ts';
import type { WeeklyBackups } from './weekly-backups.ts';

export function createBackupHandlers(
  window: BrowserWindow,
  root: string,
  runner: BackupRunner,
  weekly: WeeklyBackups,
): Handlers<typeof BACKUP_REQUESTS> {
  /** The file to restore. The renderer never supplies a path. */
  let chosen: string | null = null;
  return {
    createBackupWords: async () =>
      (await import('../../user/recovery/recovery-file.ts')).createRecoveryWords(),
    saveBackup: async ({ omitsFiles, words }) => {
      const defaultPath = join(app.getPath('downloads'), backupFileName(wallNow()));
      const file = await askPath(window, { title: t.backup.title, defaultPath });
      if (file === null) return ok(null);
      await removeAbandonedParts(dirname(file), wallNow());
      const outcome = await runner.run({ kind: 'write', root, file, words, omitsFiles });
      if (!outcome.ok) return answerTo(outcome.error);
      weekly.trackManualBackup(wallNow());
      return ok({ path: file, leftOut: outcome.value.map(({ title }) => title) });
    },
    startWeeklyBackups: async (choice) => {
      const { filePaths } = await dialog.showOpenDialog(window, {
        title: t.backup.title,
        defaultPath: app.getPath('home'),
        properties: ['openDirectory', 'createDirectory'],
      });
      const [folder] = filePaths;
      return folder === undefined ? ok(null) : weekly.start({ ...choice, folder }, wallNow());
    },
    stopWeeklyBackups: () => {
      weekly.stop();
      return null;
    },
    getBackupStatus: () => weekly.status,
    chooseRestoreFile: async () => {
      const { filePaths } = await dialog.showOpenDialog(window, { properties: ['openFile'] });
      if (filePaths[0] === undefined) return null;
      chosen = filePaths[0];
      const start = createReadStream(chosen, { end: RECOVERY_FILE_BYTES_MAX - 1 });
      return restoreFileOf(basename(chosen), await buffer(start).catch(() => new Uint8Array(0)));
    },
    restoreBackup: async ({ words }) => {
      if (chosen === null) return ok(null);
      const outcome = await runner.run({ kind: 'restore', root, file: chosen, words });
      return outcome.ok ? outcome : answerTo(outcome.error);
    },
    getBackupProgress: () => runner.progress,
    cancelBackup: () => {
      void runner.cancel();
      return null;
    },
    restartForRestore: () => {
      if (!existsSync(committedFolderOf(root))) return null;
      relaunchAfterQuit();
      app.quit();
      return null;
    },
  };
}
