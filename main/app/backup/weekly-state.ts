/** Says whether a weekly backup is due, and what the user is told. Pure. Times are milliseconds since 1970. */
import { t } from '../../../shared/i18n/texts.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import type { WeeklyPlan } from '../../backup/backup-store.ts';

export const WEEK_MS = 7 * DAY_MS;

export interface WeeklyState {
  readonly isDue: boolean;
  /** Worded for the user; null if the newest file is whole and no attempt has failed since. */
  readonly problem: string | null;
}

/** `triedAt`: when this run of the app last began to write. A failed write is tried again after a day, a missing drive at once. */
export function weeklyStateOf(plan: WeeklyPlan, triedAt: number, now: number): WeeklyState {
  // A clock that was once set far ahead must not end the backups.
  const since = (time: number): number => Math.abs(now - time);
  const mayTry = plan.failure?.kind === 'away' || since(triedAt) >= DAY_MS;
  const isWanted = plan.failure !== undefined || since(plan.madeAt) >= WEEK_MS;
  return { isDue: isWanted && mayTry, problem: problemOf(plan) };
}

function problemOf({ failure, folder, leftOut }: WeeklyPlan): string | null {
  const { away, failed, unfinished } = t.backup.weekly;
  switch (failure?.kind) {
    case 'away':
      return failed(away(folder));
    case 'failed':
      return failed(failure.reason);
    case 'unfinished':
      return unfinished;
    case undefined:
      return leftOut.length === 0 ? null : t.backup.leftOut(leftOut.map(sanitizeLine));
  }
}
