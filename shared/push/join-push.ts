/**
 * A join push: one pre-encrypted push notification, with VAPID tokens for a limited time. An invite's holder sends it to tell a member's
 * phone that a join request is waiting. It contains none of the subscription's keys, so its holder can neither change the text nor send
 * it after the tokens have expired.
 */
import { DAY_MS, HOUR_MS } from '../util/durations.ts';
import type { SealedPush } from './transport.ts';

/** A push service accepts a VAPID token only in the 24 hours before its expiry. This step leaves three hours for a wrong clock. */
const TOKEN_STEP_MS = 18 * HOUR_MS;
const CLOCK_ERROR_MS = 3 * HOUR_MS;
/** The join push of an invite that never expires works for this long. The inviter's app renews it. */
const LIFETIME_MS = 7 * DAY_MS;

/** A join request notifies at most this many people. The first who opens the app admits the guest. */
export const JOIN_PUSHES_MAX = 3;

export interface JoinPushToken {
  /** Milliseconds since 1970. */
  readonly expiresAt: number;
  readonly authorization: SealedPush['authorization'];
}

export interface JoinPush extends Omit<SealedPush, 'authorization'> {
  /** The member's name, for the guest; empty unless it is the inviter. It is not sent. */
  readonly name: string;
  /** By expiry. */
  readonly tokens: readonly JoinPushToken[];
}

/**
 * The expiry times of a series of VAPID tokens that covers the time from `now` to `inviteUntil`, or at most {@link LIFETIME_MS}.
 * `inviteUntil` is 0 for an invite that never expires.
 */
export function tokenExpiries(now: number, inviteUntil: number): readonly number[] {
  const end = Math.min(now + LIFETIME_MS, inviteUntil || Infinity);
  const first = Math.floor(now / HOUR_MS) * HOUR_MS;
  return Array.from(
    { length: Math.floor((end - first) / TOKEN_STEP_MS) + 1 },
    (_, step) => first + (step + 1) * TOKEN_STEP_MS + CLOCK_ERROR_MS,
  );
}

/** Null once the tokens have run out. */
export function authorizeJoinPush(
  { body, endpoint, tokens, topic }: JoinPush,
  now: number,
): SealedPush | null {
  const token = tokens.find(({ expiresAt }) => expiresAt > now + CLOCK_ERROR_MS);
  return token === undefined ? null : { body, endpoint, topic, authorization: token.authorization };
}
