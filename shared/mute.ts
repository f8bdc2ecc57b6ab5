/** Which messages notify, on the desktop and by push: a group's notification level, overridden for a while by a timed mute. */
import { DAY_MS, HOUR_MS } from './util/durations.ts';

/** Notification level: none, mentions and replies only, or all messages. */
export type NotificationLevel = 'off' | 'calls' | 'all';

/** A group's mute as the settings store holds it. */
export interface StoredMute {
  /** The group's notification level; null for the global setting. `off` mutes it for good. */
  readonly notificationLevel: NotificationLevel | null;
  /** Until this time the level is `off`, milliseconds since 1970. A past time has no effect. */
  readonly mutedUntil?: number | undefined;
}

/** The durations of a timed mute that the app offers, milliseconds. */
export const MUTE_DURATIONS = { hour: HOUR_MS, day: DAY_MS, week: 7 * DAY_MS } as const;

export function isMutedForNow(
  { mutedUntil = 0 }: Pick<StoredMute, 'mutedUntil'>,
  now: number,
): boolean {
  return now < mutedUntil;
}

/** The group's level at this time; null for the global setting. */
export function notificationLevelAt(mute: StoredMute, now: number): NotificationLevel | null {
  return isMutedForNow(mute, now) ? 'off' : mute.notificationLevel;
}

/** `isMention`: the message mentions the user, or replies to one of their messages. */
export function notifies(level: NotificationLevel, isMention: boolean): boolean {
  return level === 'all' || (level === 'calls' && isMention);
}
