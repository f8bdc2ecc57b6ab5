/**
 * Node tries a host's addresses in turn, and abandons each except the last after a fixed time. If the last is unreachable, as IPv6 often
 * is, a line with a longer round trip never connects. So that time grows after such a failure.
 */
import {
  getDefaultAutoSelectFamilyAttemptTimeout,
  setDefaultAutoSelectFamilyAttemptTimeout,
} from 'node:net';

/** Node's 250 ms are less than a round trip to a distant relay. */
const ATTEMPT_MS = 2_000;
const ATTEMPT_MS_MAX = 32_000;
const GROWTH = 4;
const GROWTH_LASTS_MS = 10 * 60_000;

let reset: NodeJS.Timeout | undefined;

setDefaultAutoSelectFamilyAttemptTimeout(ATTEMPT_MS);

export function trackConnectError(error: unknown): void {
  const attempts: readonly NodeJS.ErrnoException[] =
    error instanceof AggregateError ? error.errors : [];
  if (!attempts.some(({ code }) => code === 'ETIMEDOUT')) return;
  const grownMs = GROWTH * getDefaultAutoSelectFamilyAttemptTimeout();
  setDefaultAutoSelectFamilyAttemptTimeout(Math.min(ATTEMPT_MS_MAX, grownMs));
  clearTimeout(reset);
  reset = setTimeout(() => setDefaultAutoSelectFamilyAttemptTimeout(ATTEMPT_MS), GROWTH_LASTS_MS);
  reset.unref();
}
