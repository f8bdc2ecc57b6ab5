/** A group's mute: its notification level, overridden for a while by a timed mute. Pure. */
import type { NotificationLevel } from './ipc/contract.ts';

export interface Mute {
  /** The group's notification level; null for the global setting. `off` mutes it for good. */
  readonly announced: NotificationLevel | null;
  /** Until this time the level is `off`, milliseconds since 1970. A past time has no effect. */
  readonly mutedUntil?: number | undefined;
}

/** The durations of a timed mute that the app offers, milliseconds. */
export const MUTE_DURATIONS = { hour: 3_600_000, day: 86_400_000, week: 7 * 86_400_000 } as const;

export function isMutedForNow({ mutedUntil = 0 }: Pick<Mute, 'mutedUntil'>, now: number): boolean {
  return now < mutedUntil;
}

/** The group's level at this time; null for the global setting. */
export function notificationLevelAt(mute: Mute, now: number): NotificationLevel | null {
  return isMutedForNow(mute, now) ? 'off' : mute.announced;
}
