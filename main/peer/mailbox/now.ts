/** Both clocks, for the mailbox's state machine. */
import type { Now } from '../../../shared/mailbox/state.ts';
import { monotonicNow, wallNow } from '../../util/clock.ts';

export function now(): Now {
  return { wall: wallNow(), monotonic: monotonicNow() };
}
