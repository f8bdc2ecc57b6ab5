/** What writing and restoring a backup file share: their arguments, their failures and their scratch folder. */
import { rm } from 'node:fs/promises';
import type { GroupRef } from '../../shared/ipc/contract.ts';
import type { PeerError } from '../../shared/model.ts';
import { err, type Result } from '../../shared/util/result.ts';
import {
  deriveKey,
  parseRecoveryWords,
  type WordsProblem,
} from '../groups/recovery/recovery-file.ts';
import { NewerSettingsError } from '../groups/settings/settings-file.ts';
import { makePrivateFolder } from '../platform/fs/private-folder.ts';
import { BackupFormatError, type FormatProblem, type KeyFor } from './backup-format.ts';
import { scratchFolderOf } from './complete-restore.ts';

/** Only one task may run on a data root at a time. */
export interface BackupTask {
  /** The app's data root, which may be in use. */
  readonly root: string;
  readonly file: string;
  /** The six words, as typed. */
  readonly words: string;
  /** From `damagedGroups`. */
  readonly damaged?: readonly GroupRef[];
  /** `share` is from 0 to 1. */
  readonly onProgress?: (share: number) => void;
  readonly signal?: AbortSignal;
}

export type BackupProblem =
  | WordsProblem
  | { readonly kind: FormatProblem | 'cancelled' | 'disk-full' | 'too-large' | 'inside-data' }
  | { readonly kind: 'nothing-new' | 'nothing-intact' | 'awaits-restart' }
  | { readonly kind: 'failed'; readonly reason: string };

/** Runs `work` with an empty scratch folder that is removed afterwards, and turns what it throws into a problem. */
export async function runTask<Value>(
  task: BackupTask,
  work: (scratch: string, keyFor: KeyFor) => Promise<Result<Value, BackupProblem>>,
): Promise<Result<Value, BackupProblem>> {
  const words = parseRecoveryWords(task.words);
  if (!words.ok) return words;
  const scratch = scratchFolderOf(task.root);
  const clear = (): Promise<void> => rm(scratch, { recursive: true, force: true, maxRetries: 3 });
  try {
    await clear();
    makePrivateFolder(scratch);
    return await work(scratch, (salt) => deriveKey(words.value, salt));
  } catch (error) {
    return err(task.signal?.aborted === true ? { kind: 'cancelled' } : problemOf(error));
  } finally {
    // The next start tries again.
    await clear().catch(() => undefined);
  }
}

function problemOf(error: unknown): BackupProblem {
  if (error instanceof BackupFormatError) return { kind: error.problem };
  const { cause, code, message } = error as NodeJS.ErrnoException;
  if (error instanceof NewerSettingsError || (cause as PeerError | undefined)?.code === 'VERSION')
    return { kind: 'newer' };
  if (/\b(?:ENOSPC|EDQUOT|SQLITE_FULL)\b/.test(message)) return { kind: 'disk-full' };
  return code === 'EFBIG' ? { kind: 'too-large' } : { kind: 'failed', reason: message };
}
