/** Entry point of the utility process that writes or restores one backup file. */
import type { Result } from '../../../shared/util/result.ts';
import type { BackupProblem, LeftOutGroups } from '../../backup/backup-task.ts';
import type { FileTask } from '../../backup/file-task.ts';

export type BackupJob = { readonly kind: 'write' | 'restore' } & Omit<
  FileTask,
  'onProgress' | 'signal'
>;
export type BackupCommand = BackupJob | { readonly kind: 'cancel' };
/** A restore answers with the titles of the groups that it adds. */
export type BackupOutcome<Kind extends BackupJob['kind'] = BackupJob['kind']> = Result<
  Kind extends 'write' ? LeftOutGroups : readonly string[],
  BackupProblem
>;
export type BackupEvent =
  | { readonly kind: 'progress'; readonly share: number }
  | { readonly kind: 'ended'; readonly outcome: BackupOutcome };

const cancel = new AbortController();

process.parentPort.on('message', ({ data }: { readonly data: BackupCommand }) => {
  if (data.kind === 'cancel') cancel.abort();
  else run(data).catch(() => process.exit(1));
});

async function run(job: BackupJob): Promise<void> {
  // Static imports would split the bundles that the app starts from (build/fast-start.ts).
  const work =
    job.kind === 'write'
      ? (await import('../../backup/write-backup.ts')).writeBackupFile
      : (await import('../../backup/restore-backup.ts')).restoreBackupFile;
  const onProgress = (share: number): void => post({ kind: 'progress', share });
  post({ kind: 'ended', outcome: await work({ ...job, onProgress, signal: cancel.signal }) });
}

function post(event: BackupEvent): void {
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- the receiver is a process
  process.parentPort.postMessage(event);
}
