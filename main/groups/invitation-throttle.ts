/** Spaces out the notifications about invitations: mutes don't apply to them, and a sender is not told about being blocked. */
import { HOUR_MS } from '../../shared/util/durations.ts';
import { monotonicNow } from '../util/clock.ts';

export class InvitationThrottle {
  readonly #takenAt = new Map<string, number>();

  /** True at most once an hour for each key. */
  tryTake(key: string): boolean {
    const now = monotonicNow();
    if (now - (this.#takenAt.get(key) ?? -Infinity) < HOUR_MS) return false;
    this.#takenAt.set(key, now);
    return true;
  }
}
