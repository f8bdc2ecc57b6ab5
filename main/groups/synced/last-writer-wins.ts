/** Last-writer-wins registers, for the settings that are synced between the user's devices. Pure. */
import { TIME_MAX } from '../../../shared/model.ts';

interface TimestampedValue {
  /** When the user made the choice, by that device's clock. */
  readonly at: number;
}

export interface Stamped<Value = unknown> extends TimestampedValue {
  readonly value: Value;
}

/** The timestamp of a new write: later than the write that it replaces, even if this device's clock is behind. */
export function timestampAfter(earlier: TimestampedValue | undefined, now: number): number {
  return Math.min(Math.max(now, (earlier?.at ?? 0) + 1), TIME_MAX);
}

/** The timestamp for a value whose first write must win: it falls by one each second. */
export function timestampOfFirstWriter(now: number): number {
  return Math.max(2 ** 33 - Math.floor(now / 1_000), 0);
}

/** The later of two writes. Commutative, associative and idempotent, so devices converge in any order of delivery. */
export function lastWriteOf<Choice extends TimestampedValue>(
  a: Choice | undefined,
  b: Choice,
): Choice {
  if (a === undefined) return b;
  if (a.at !== b.at) return a.at > b.at ? a : b;
  return JSON.stringify(a) > JSON.stringify(b) ? a : b;
}
