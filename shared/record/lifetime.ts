/** The lifetimes that a group can give its messages (expiry.ts). */

/** The shortest lifetime of a message, seconds. */
export const LIFETIME_SECONDS_MIN = 5;
/** The longest, a hundred years. */
export const LIFETIME_SECONDS_MAX = 3_155_760_000;

/** 0 stands for no lifetime: messages stay. */
export function isLifetime(seconds: number): boolean {
  const isInRange = seconds >= LIFETIME_SECONDS_MIN && seconds <= LIFETIME_SECONDS_MAX;
  return seconds === 0 || (Number.isInteger(seconds) && isInRange);
}
