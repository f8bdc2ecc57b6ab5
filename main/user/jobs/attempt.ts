/** How one attempt at a job ends, and which failures are for good. */
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import { meansInvalidInvite, type PeerError } from '../../../shared/model.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { notReady } from '../../groups/error-text.ts';

export type Attempt =
  /** The writes of the job's effects have been tried. `group` is the one that it has founded or joined. */
  | { readonly kind: 'done'; readonly group?: GroupRef }
  /** A worker reports every error. The job list decides whether the job is tried again. */
  | { readonly kind: 'failed'; readonly error: PeerError }
  /** The job is tried again after a pause, or when a group changes. */
  | { readonly kind: 'later'; readonly hasProgressed?: boolean }
  /** Only a change of a group can advance the job, so it needs no timer. */
  | { readonly kind: 'waiting' };

export const DONE = { kind: 'done' } as const;
export const LATER = { kind: 'later' } as const;
export const WAITING = { kind: 'waiting' } as const;

const REFUSALS: readonly PeerError['code'][] = ['BAD_COMMAND', 'BAD_OPTION', 'REMOVED', 'TOO_LONG'];

const PASSING_REASONS: readonly PeerError['reason'][] = [
  'members-unconfirmed',
  'needed-for-quorum',
  'not-listening',
  'read-failed',
  'still-joining',
  'write-failed',
];

/** False for a failure that may pass by itself: a group that is not ready, the disk, a missing quorum, the network. */
export function isForGood({ code, reason }: PeerError): boolean {
  return (REFUSALS.includes(code) || meansInvalidInvite(code)) && !PASSING_REASONS.includes(reason);
}

/** An error that no later attempt can mend. `message` is worded for the user. */
export function impossible(message: string): Result<never, PeerError> {
  return err({ code: 'BAD_COMMAND', message, fatal: false });
}

export function attemptOf(result: Result<unknown, PeerError>): Attempt {
  return result.ok ? DONE : { kind: 'failed', error: result.error };
}

/** For a job that founds or joins a group. */
export function attemptAtGroup(result: Result<GroupRef, PeerError>): Attempt {
  return result.ok ? { kind: 'done', group: result.value } : attemptOf(result);
}

/** A tap's answer. A job that stays is not done yet, but will be. */
export function resultOf(attempt: Attempt): Result<GroupRef | null, PeerError> {
  if (attempt.kind === 'done') return ok(attempt.group ?? null);
  return attempt.kind === 'failed' ? err(attempt.error) : notReady(t.errors.doneLater);
}
