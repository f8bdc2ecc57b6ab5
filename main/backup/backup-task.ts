/** What writing and restoring a backup file share on every host: their arguments and their failures. */
import type { GroupRef } from '../../shared/ipc/contract.ts';
import type { PeerError } from '../../shared/model.ts';
import { err, ok, type Result } from '../../shared/util/result.ts';
import {
  deriveKey,
  parseRecoveryWords,
  type WordsProblem,
} from '../user/recovery/recovery-file.ts';
import { NewerDataError } from '../groups/store/user-store.ts';
import type { GroupSettings } from '../groups/settings/settings-schema.ts';
import { fileErrorCode } from '../util/file-error.ts';
import { BackupFormatError, type FormatProblem, type KeyFor } from './backup-format.ts';

/** Only one task may run on a data root at a time. */
export interface BackupTask {
  /** The data root, which may be in use. */
  readonly root: string;
  /** The six words, as typed. */
  readonly words: string;
  /** From `damagedGroups`. */
  readonly damaged?: readonly GroupRef[];
  /** Leaves the messages' files out of a backup. */
  readonly omitsFiles?: boolean;
  /** `share` is from 0 to 1. */
  readonly onProgress?: (share: number) => void;
  readonly signal?: AbortSignal;
}

export type BackupProblem =
  | WordsProblem
  | {
      readonly kind:
        | FormatProblem
        | 'cancelled'
        | 'disk-full'
        | 'too-large'
        | 'unreadable'
        | 'inside-data';
    }
  | { readonly kind: 'nothing-new' | 'nothing-intact' | 'awaits-restart' | 'needs-storage' }
  | { readonly kind: 'failed'; readonly reason: string };

/** Runs `work` with the words' key, and turns what it throws into a problem. */
export async function runTask<Value>(
  task: BackupTask,
  work: (keyFor: KeyFor) => Promise<Result<Value, BackupProblem>>,
): Promise<Result<Value, BackupProblem>> {
  const words = parseRecoveryWords(task.words);
  if (!words.ok) return words;
  try {
    return await work((salt) => deriveKey(words.value, salt));
  } catch (error) {
    return err(task.signal?.aborted === true ? { kind: 'cancelled' } : problemOf(error));
  }
}

export function throwIfCancelled({ signal }: BackupTask): void {
  if (signal?.aborted === true) throw new Error('cancelled');
}

export type LeftOutGroups = readonly Pick<GroupSettings, 'ref' | 'title'>[];

/** The outcome of a backup: the groups that it lacks. One without any group must not replace an earlier file. */
export function leftOutOf(
  groups: readonly GroupSettings[],
  isCopied: (ref: GroupRef) => boolean,
): Result<LeftOutGroups, BackupProblem> {
  const leftOut = groups.filter(({ ref }) => !isCopied(ref));
  return leftOut.length > 0 && leftOut.length === groups.length
    ? err({ kind: 'nothing-intact' })
    : ok(leftOut.map(({ ref, title }) => ({ ref, title })));
}

function problemOf(error: unknown): BackupProblem {
  if (error instanceof BackupFormatError) return { kind: error.problem };
  const { cause, message, name } = error as Error;
  if (error instanceof NewerDataError || (cause as PeerError | undefined)?.code === 'VERSION')
    return { kind: 'newer' };
  if (name === 'QuotaExceededError' || /\b(?:ENOSPC|EDQUOT|SQLITE_FULL)\b/.test(message))
    return { kind: 'disk-full' };
  return fileErrorCode(error) === 'EFBIG'
    ? { kind: 'too-large' }
    : { kind: 'failed', reason: message };
}
