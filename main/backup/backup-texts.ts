/** What the user reads of a backup, on every host. */
import { t } from '../../shared/i18n/texts.ts';
import type { PeerError } from '../../shared/model.ts';
import { ok, type Result } from '../../shared/util/result.ts';
import { notReady } from '../groups/error-text.ts';
import type { BackupProblem } from './backup-task.ts';

export function backupFileName(now: number, suffix = ''): string {
  // Swedish dates are ISO dates, here in the local time zone.
  return `Lockstep ${new Date(now).toLocaleDateString('sv')}${suffix}.lockstep-backup`;
}

export function answerTo(problem: BackupProblem): Result<null, PeerError> {
  switch (problem.kind) {
    case 'cancelled':
      return ok(null);
    case 'word-count':
      return notReady(t.recovery.problems[problem.kind](problem.count));
    case 'unknown-word':
      return notReady(t.recovery.problems[problem.kind](problem.word));
    case 'wrong-words':
    case 'newer':
      return notReady(t.recovery.problems[problem.kind]);
    case 'failed':
      return notReady(t.backup.failed(problem.reason));
    default:
      return notReady(t.backup.problems[problem.kind]);
  }
}
