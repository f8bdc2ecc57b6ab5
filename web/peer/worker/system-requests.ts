/** The worker's part of the requests that involve the device. page/bridge.ts answers those that need the page. */
import { BackupStore } from '../../../main/backup/backup-store.ts';
import type { ExportRunner } from '../../../main/export/export-task.ts';
import { type CompleteFile, streamChunks } from '../../../main/peer/files/complete-file.ts';
import type { DiskQuota } from '../../../main/peer/files/disk-quota.ts';
import { isAnimated } from '../../../main/peer/files/first-frame.ts';
import { viewableFile } from '../../../main/peer/files/viewable-file.ts';
import { createDraftFiles } from '../../../main/groups/group-drafts/draft-files.ts';
import type { GroupManager } from '../../../main/groups/group-manager.ts';
import type { SettingsStore } from '../../../main/groups/settings/settings-store.ts';
import type { WindowController } from '../../../main/user/window/window-controller.ts';
import { portableFileName } from '../../../shared/files/names.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { type Handlers, SYSTEM_REQUESTS } from '../../../shared/ipc/requests.ts';
import type { WantedFile } from '../messages.ts';
import { consoleLogger } from './console-logger.ts';

type SystemHandlers = Handlers<typeof SYSTEM_REQUESTS>;

export interface SystemHandlerOptions {
  readonly manager: Pick<GroupManager, 'get'>;
  readonly controller: Pick<WindowController, 'startScreen'>;
  readonly settingsStore: SettingsStore;
  readonly quota: Pick<DiskQuota, 'bytes' | 'isFull'>;
  readonly exporter: Pick<ExportRunner, 'choose' | 'progressOf'>;
}

/** The fallback answer of each request, for those whose capability a browser lacks. */
const FALLBACK_HANDLERS = Object.fromEntries(
  Object.entries(SYSTEM_REQUESTS).map(([name, { fallback }]) => [
    name,
    () => fallback(t.errors.internal),
  ]),
) as unknown as SystemHandlers;

export const DATA_ROOT = '/data';

export const loadBackups = () => import('./backup/page-backups.ts');

export function createSystemHandlers(options: SystemHandlerOptions): SystemHandlers {
  const { exporter, manager, quota, settingsStore, controller } = options;
  return {
    ...FALLBACK_HANDLERS,
    ...createDraftFiles(settingsStore),
    isAnimated: async ({ group, message }) => {
      const file = manager.get(group)?.openGroup?.files.completeFile(message) ?? null;
      return file !== null && isAnimated(file);
    },
    saveSettings: ({ chosen, tap: _tap, ...settings }) => {
      settingsStore.saveSettings(settings, chosen);
      return null;
    },
    createBackupWords: async () => (await loadBackups()).createRecoveryWords(),
    getBackupStatus: () => ({
      madeAt: new BackupStore(DATA_ROOT, settingsStore, consoleLogger).data.madeAt,
      weekly: null,
    }),
    getBackupProgress: async () => (await loadBackups()).getBackupProgress(),
    cancelBackup: async () => (await loadBackups()).cancelBackup(),
    getExportProgress: ({ group }) => exporter.progressOf(group),
    answerExport: ({ choice, group }) => exporter.choose(group, choice),
    getDiskUsage: () => ({ bytes: quota.bytes, isFull: quota.isFull }),
    // The page opens all other links.
    openLink: async ({ url }) => {
      await controller.startScreen.showInvite(url);
      return null;
    },
  };
}

/**
 * Reads an attachment; null unless it is fully downloaded. Its type is sniffed media or plain bytes, and never a type that a browser would
 * execute, because a blob's URL has the page's origin.
 */
export async function readFile(
  manager: Pick<GroupManager, 'get'>,
  wanted: WantedFile,
): Promise<File | null> {
  if ('address' in wanted) {
    // Parsed as an http URL, because browsers differ in how they parse other schemes.
    const url = new URL(wanted.address.replace(/^[^:]+/, 'http'));
    const found = await viewableFile(
      url,
      (group, message) => manager.get(group)?.openGroup?.files.completeFile(message) ?? null,
    );
    return found === null ? null : fileOf(found.file, '', found.type);
  }
  const open = manager.get(wanted.group)?.openGroup ?? null;
  const file = open?.files.completeFile(wanted.message) ?? null;
  if (open === null || file === null) return null;
  const name = (await open.queries.fileOf(wanted.message))?.name ?? t.files.media.file;
  return fileOf(file, portableFileName(name), 'application/octet-stream');
}

/** Uses one blob per chunk, so that the browser can keep a large file on disk. */
async function fileOf(file: CompleteFile, name: string, type: string): Promise<File> {
  const parts: Blob[] = [];
  for await (const chunk of streamChunks(file)) parts.push(new Blob([chunk as BlobPart]));
  return new File(parts, name, { type });
}
