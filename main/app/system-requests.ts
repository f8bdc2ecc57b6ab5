/**
 * Handles the renderer's requests that involve the local machine: clipboard, files and windows. They must not be served
 * to a remote page.
 */
import { clipboard, shell } from 'electron';
import type { LinkPreviewData } from '../../shared/ipc/contract.ts';
import type { ExportFormat } from '../../shared/ipc/export.ts';
import { isInviteLink } from '../../shared/invites/join-text.ts';
import {
  type BACKUP_REQUESTS,
  type Handlers,
  type SYSTEM_REQUESTS,
  REQUESTS,
} from '../../shared/ipc/requests.ts';
import { RECOVERY_FILE_NAME } from '../../shared/ipc/recovery.ts';
import { ok } from '../../shared/util/result.ts';
import { calendarFileName } from '../../shared/files/names.ts';
import { t } from '../../shared/i18n/texts.ts';
import { ExportRunner } from '../export/export-task.ts';
import type { DiskQuota } from '../peer/files/disk-quota.ts';
import {
  type AttachmentHandlerOptions,
  createAttachmentHandlers,
} from './files/attachment-requests.ts';
import { exportToDisk } from './files/export-to-disk.ts';
import { saveFile } from './files/save-dialog.ts';
import { createDraftFiles } from '../groups/group-drafts/draft-files.ts';
import type { SettingsStore } from '../groups/settings/settings-store.ts';
import type { WindowController } from '../user/window/window-controller.ts';
import type { WebClientHosting } from './web-client-hosting.ts';
import type { InspectorWindows } from './inspector/inspector-windows.ts';
import type { HostCommand } from '../../shared/ui-commands.ts';

export interface SystemHandlerOptions extends AttachmentHandlerOptions {
  readonly controller: Pick<WindowController, 'startScreen'>;
  readonly settingsStore: SettingsStore;
  readonly pages: Pick<WebClientHosting, 'serve'>;
  readonly quota: Pick<DiskQuota, 'bytes' | 'isFull'>;
  readonly inspectors: Pick<InspectorWindows, 'inspect' | 'openLab'>;
  readonly backups: Handlers<typeof BACKUP_REQUESTS>;
  /** Opens a URL outside the app, if the user has clicked. */
  readonly openLink: (url: string) => Promise<void>;
  /** Fetches a link preview, if the user has clicked. */
  readonly getLinkPreview: (url: string) => Promise<LinkPreviewData | null>;
  readonly runHostCommand: (command: HostCommand) => void;
  readonly installUpdate: () => void;
  readonly hasTray: () => Promise<boolean>;
  readonly hasNotificationFailed: () => boolean;
  /** Shows the save dialog for an export with this title; null if the user cancels. */
  readonly askExportPath: (title: string, form: ExportFormat) => Promise<string | null>;
  /** Shows a long task's progress, from 0 to 1; null when it has ended. */
  readonly showProgress: (share: number | null) => void;
}

export function createSystemHandlers(
  options: SystemHandlerOptions,
): Handlers<typeof SYSTEM_REQUESTS> {
  const { askExportPath, askSavePath, settingsStore, manager, getLinkPreview } = options;
  const { hasTray, openLink, quota, showProgress, inspectors, installUpdate, controller } = options;
  /** The path that was saved last. The renderer never supplies a path. */
  let lastSavedPath: string | null = null;
  const exporter = new ExportRunner(showProgress);
  return {
    exportConversation: ({ format, group }) =>
      exporter.run(group, async (task) => {
        const from = { session: manager.get(group), folder: settingsStore.folderOf(group) };
        const saved = await exportToDisk(from, format, task, askExportPath);
        if (saved.ok && saved.value !== null) lastSavedPath = saved.value;
        return saved;
      }),
    getExportProgress: ({ group }) => exporter.progressOf(group),
    answerExport: ({ choice, group }) => exporter.choose(group, choice),
    ...createAttachmentHandlers(options, (path) => (lastSavedPath = path)),
    ...createDraftFiles(settingsStore),
    ...options.backups,
    saveRecoveryFile: async ({ text }) => {
      const path = await askSavePath(RECOVERY_FILE_NAME);
      return path === null ? ok(false) : saveFile(path, [text]);
    },
    saveCalendarFile: async ({ text, title }) => {
      const path = await askSavePath(calendarFileName(title));
      return path === null ? ok(false) : saveFile(path, [text]);
    },
    showExportInFolder: () => {
      if (lastSavedPath !== null) shell.showItemInFolder(lastSavedPath);
      return null;
    },
    openInspector: ({ group, message }) => {
      inspectors.inspect(group, message);
      return null;
    },
    runHostCommand: ({ command }) => {
      options.runHostCommand(command);
      return null;
    },
    openLab: () => {
      inspectors.openLab();
      return null;
    },
    saveSettings: ({ chosen, tap: _tap, ...settings }) => {
      settingsStore.saveSettings(settings, chosen);
      return null;
    },
    installUpdate: () => {
      installUpdate();
      return null;
    },
    getDiskUsage: () => ({ bytes: quota.bytes, isFull: quota.isFull }),
    hasTray,
    hasNotificationFailed: options.hasNotificationFailed,
    servePage: ({ group }) =>
      manager.get(group)?.phase.kind === 'open'
        ? options.pages.serve(group)
        : REQUESTS.servePage.fallback(t.errors.notOpen),
    copyText: async ({ text }) => {
      await clipboard.writeText(text);
      return true;
    },
    getLinkPreview: ({ url }) =>
      settingsStore.settings().linkPreviews ? getLinkPreview(url) : null,
    openLink: async ({ url }) => {
      await (isInviteLink(url) ? controller.startScreen.showInvite(url) : openLink(url));
      return null;
    },
  };
}
