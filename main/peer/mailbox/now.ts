/** Both clocks, for the mailbox's state machine. */
import type { Now } from '../../../shared/util/durations.ts';
import { monotonicNow, wallNow } from '../../util/clock.ts';

export function now(): Now {
  return { wall: wallNow(), monotonic: monotonicNow() };
}
