/**
 * When a device replaces and erases its weekly keys, for which letters with records are sealed. A device that reads its mail every week
 * has erased a key three weeks after its first letter at the latest.
 */
import { DAY_MS } from '../util/durations.ts';

/** Less than a week, so that a device that runs once a week replaces its key each time. */
const LIFETIME_MS = 6 * DAY_MS;
const ERASED_AFTER_MS = 14 * DAY_MS;
/** A sender may not have read the new key yet, so the old one stays for at least this long. */
const OVERLAP_MS_MIN = DAY_MS;

/** Times are milliseconds since 1970, on this device's clock. */
export interface KeyTimes {
  readonly createdAt: number;
  /** Null for the newest key. */
  readonly replacedAt: number | null;
  /** A letter with records may be sealed with it, or for it. */
  readonly isUsed: boolean;
}

/** From then on the key is replaced with the next letter. Only a used key is worth a letter of its own. */
export function replacementTimeOf({ createdAt }: KeyTimes): number {
  return createdAt + LIFETIME_MS;
}

/** From then on the key is erased, as soon as the relays are read. */
export function erasureTimeOf({ createdAt, replacedAt }: KeyTimes): number {
  if (replacedAt === null) return Infinity;
  const due = createdAt + ERASED_AFTER_MS;
  // A key that is replaced later was idle, or its device was away.
  return due >= replacedAt + OVERLAP_MS_MIN ? due : replacedAt + LIFETIME_MS;
}

/** Moves times that lie ahead to now. A clock that was far ahead would otherwise keep the key for ever. */
export function withoutFuture<Key extends KeyTimes>(key: Key, wall: number): Key {
  const { createdAt, replacedAt } = key;
  if (Math.max(createdAt, replacedAt ?? 0) <= wall) return key;
  return {
    ...key,
    createdAt: Math.min(createdAt, wall),
    replacedAt: replacedAt && Math.min(replacedAt, wall),
  };
}
