import { DAY_MS, HOUR_MS } from '../util/durations.ts';
import { authorizeJoinPush, tokenExpiries } from './join-push.ts';
import { expect, test } from 'vitest';

const MADE_AT = 1_000 * DAY_MS + 1_234_567;

function tokenAt(inviteUntil: number, now: number): number | null {
  const tokens = tokenExpiries(MADE_AT, inviteUntil).map((expiresAt) => ({
    expiresAt,
    authorization: String(expiresAt),
  }));
  const push = authorizeJoinPush({ endpoint: '', topic: '', body: '', tokens }, now);
  return push === null ? null : Number(push.authorization);
}

test('for a week there is a token that a push service takes, also from a clock that is two hours off', () => {
  for (let now = MADE_AT; now <= MADE_AT + 7 * DAY_MS - 2 * HOUR_MS; now += HOUR_MS / 3) {
    for (const error of [-2 * HOUR_MS, 0, 2 * HOUR_MS]) {
      const left = tokenAt(0, now + error)! - now;
      expect(left > 0 && left <= DAY_MS, `${now - MADE_AT} ${error}`).toBe(true);
    }
  }
});

test('no token is valid a day after the invite has ended, or after eight days', () => {
  const until = MADE_AT + 2 * DAY_MS;
  expect(tokenAt(until, until)).not.toBeNull();
  expect(Math.max(...tokenExpiries(MADE_AT, until))).toBeLessThan(until + DAY_MS);
  expect(Math.max(...tokenExpiries(MADE_AT, 0))).toBeLessThan(MADE_AT + 8 * DAY_MS);
  expect(tokenAt(until, until + DAY_MS)).toBeNull();
});
