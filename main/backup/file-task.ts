/** A backup task on Node's file system. */
import { type FileHandle, rm } from 'node:fs/promises';
import type { Result } from '../../shared/util/result.ts';
import { makePrivateFolder } from '../platform/fs/private-folder.ts';
import { scratchFolderOf } from './backup-folders.ts';
import type { KeyFor } from './backup-format.ts';
import { type BackupProblem, type BackupTask, runTask } from './backup-task.ts';
import type { ReadAt } from './progress-reader.ts';

export interface FileTask extends BackupTask {
  readonly file: string;
  /** A backup reads its file back, and removes it unless it is whole. Only for a new name. */
  readonly readsBack?: boolean;
}

/** `runTask` with an empty scratch folder that is removed afterwards. */
export function runInScratch<Value>(
  task: BackupTask,
  work: (scratch: string, keyFor: KeyFor) => Promise<Result<Value, BackupProblem>>,
): Promise<Result<Value, BackupProblem>> {
  const scratch = scratchFolderOf(task.root);
  const clear = (): Promise<void> => rm(scratch, { recursive: true, force: true, maxRetries: 3 });
  return runTask(task, async (keyFor) => {
    try {
      await clear();
      makePrivateFolder(scratch);
      return await work(scratch, keyFor);
    } finally {
      // The next start tries again.
      await clear().catch(() => undefined);
    }
  });
}

export function readerOf(file: FileHandle): ReadAt {
  return async (into, at) => (await file.read(into, 0, into.length, at)).bytesRead;
}
