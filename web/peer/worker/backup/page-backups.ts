/** The worker's part of the requests about backups; page/bridge.ts has the files. Loaded on demand. */
import { BackupStore } from '../../../../main/backup/backup-store.ts';
import type { BackupProblem, BackupTask } from '../../../../main/backup/backup-task.ts';
import { answerTo, backupFileName } from '../../../../main/backup/backup-texts.ts';
import { damagedGroups } from '../../../../main/backup/damaged-groups.ts';
import type { GroupManager } from '../../../../main/groups/group-manager.ts';
import type { SettingsStore } from '../../../../main/groups/settings/settings-store.ts';
import { wallNow } from '../../../../main/util/clock.ts';
import { t } from '../../../../shared/i18n/texts.ts';
import type { PeerError } from '../../../../shared/model.ts';
import { ok, type Result } from '../../../../shared/util/result.ts';
import type { BackupCall, PageBackup } from '../../messages.ts';
import { consoleLogger } from '../console-logger.ts';
import { restorePageBackup } from './restore-page-backup.ts';
import { writePageBackup } from './write-page-backup.ts';

export { createRecoveryWords } from '../../../../main/user/recovery/recovery-file.ts';
export { completePageRestore } from './restore-page-backup.ts';

interface PageBackupDeps {
  readonly root: string;
  readonly manager: Pick<GroupManager, 'list'>;
  readonly settingsStore: SettingsStore;
}

let running: AbortController | null = null;
let progress: number | null = null;

export function getBackupProgress(): number | null {
  return progress;
}

export function cancelBackup(): null {
  running?.abort();
  return null;
}

export async function answerBackupCall(
  call: BackupCall,
  { manager, root, settingsStore }: PageBackupDeps,
): Promise<Result<PageBackup | readonly string[] | null, PeerError>> {
  if (call.kind === 'backup-kept') {
    new BackupStore(root, settingsStore, consoleLogger).update({ madeAt: wallNow() });
    return ok(null);
  }
  if (running !== null) return answerTo({ kind: 'failed', reason: t.backup.isBusy });
  running = new AbortController();
  try {
    const damaged = await damagedGroups(manager);
    settingsStore.flush();
    const onProgress = (share: number): void => void (progress = share);
    const task = { ...call, root, damaged, onProgress, signal: running.signal };
    const outcome = await (call.kind === 'save-backup'
      ? save(task)
      : restorePageBackup(task, call.file));
    return outcome.ok ? outcome : answerTo(outcome.error);
  } finally {
    running = null;
    progress = null;
  }
}

async function save(task: BackupTask): Promise<Result<PageBackup, BackupProblem>> {
  const written = await writePageBackup(task);
  if (!written.ok) return written;
  const { blob, leftOut } = written.value;
  const file = new File([blob], backupFileName(wallNow()), { type: 'application/octet-stream' });
  return ok({ file, leftOut });
}
