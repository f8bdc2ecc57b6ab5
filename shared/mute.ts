/** Which messages notify, on the desktop and by push: the levels of a group and its topics, a timed mute, and quiet hours. */
import type { TopicId } from './model.ts';
import { DAY_MS, HOUR_MS } from './util/durations.ts';
import { wallTimeOf } from './util/zones.ts';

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

/** The topics for which the user has chosen a level. The others have the group's. */
export type TopicLevels = Readonly<Record<TopicId, NotificationLevel>>;

export interface Levels {
  /** The group's. A group that is `off` is silent in all its topics. */
  readonly level: NotificationLevel;
  readonly topicLevels?: TopicLevels | undefined;
}

/** `isMention`: see `isImportant`. */
export function notifies(
  { level, topicLevels = {} }: Levels,
  { isMention, topic }: { readonly isMention: boolean; readonly topic?: TopicId | undefined },
): boolean {
  const own = topic !== undefined && Object.hasOwn(topicLevels, topic) ? topicLevels[topic] : level;
  return level !== 'off' && (own === 'all' || (own === 'calls' && isMention));
}

/** Two times of day, such as `22:00-07:00`. The second is not quiet any more. The empty text stands for none. */
export const QUIET_HOURS = /^(?:(?:[01]\d|2[0-3]):[0-5]\d-(?:[01]\d|2[0-3]):[0-5]\d)?$/;

/** No message rings in quiet hours, also not afterwards. */
export function isQuiet(quietHours: string | undefined, now: number, zone: string): boolean {
  if (!quietHours) return false;
  const [from = 0, until = 0] = quietHours
    .split('-')
    .map((clock) => Number(clock.slice(0, 2)) * HOUR_MS + Number(clock.slice(3)) * 60_000);
  const time = wallTimeOf(now, zone) % DAY_MS;
  return from <= until ? from <= time && time < until : from <= time || time < until;
}
