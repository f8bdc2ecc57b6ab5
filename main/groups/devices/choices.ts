/** The per-group settings that are synced between the user's devices: the group's mute and its muted topics. Last writer wins. Pure. */
import * as v from 'valibot';
import { notificationLevel, integer, topic } from '../../../shared/ipc/schemas.ts';
import { TIME_MAX } from '../../../shared/model.ts';
import type { StoredMute } from '../../../shared/mute.ts';
import type { GroupSettings } from '../settings-schema.ts';
import { dateAfter, lastWriteOf } from '../user/last-writer-wins.ts';

const time = integer(0, TIME_MAX);

/**
 * The serialised form, in sync notes and in `devices.json`. `announced` is the group's notification level. `at` is when the user made
 * the choice, by the clock of the device on which it was made.
 */
export const choicesSchema = v.object({
  mute: v.optional(
    v.object({ announced: v.nullable(notificationLevel), mutedUntil: v.optional(time), at: time }),
  ),
  topics: v.record(topic, v.object({ isMuted: v.boolean(), at: time })),
});

export type Choices = v.InferOutput<typeof choicesSchema>;

export const NO_CHOICES: Choices = { topics: {} };

/** Returns `known` updated with the local settings in `stored`. Each choice that differs gets a new timestamp. */
export function withLocalChoices(
  known: Choices,
  stored: Pick<GroupSettings, 'notificationLevel' | 'mutedUntil' | 'muted'>,
  now: number,
): Choices {
  const { notificationLevel: announced, mutedUntil, muted = [] } = stored;
  const topics = { ...known.topics };
  for (const id of new Set([...muted, ...Object.keys(topics)])) {
    const isMuted = muted.includes(id);
    if (isMuted !== topics[id]?.isMuted) topics[id] = { isMuted, at: dateAfter(topics[id], now) };
  }
  if (announced === (known.mute?.announced ?? null) && mutedUntil === known.mute?.mutedUntil)
    return { ...known, topics };
  const until = mutedUntil !== undefined && { mutedUntil };
  return { mute: { announced, ...until, at: dateAfter(known.mute, now) }, topics };
}

/** A synced mute as the settings store takes it. */
export function storedMuteOf({ announced, mutedUntil }: NonNullable<Choices['mute']>): StoredMute {
  return { notificationLevel: announced, mutedUntil };
}

export function mergeChoices(a: Choices, b: Choices): Choices {
  const topics = { ...a.topics };
  for (const [id, choice] of Object.entries(b.topics)) topics[id] = lastWriteOf(topics[id], choice);
  const mute = b.mute === undefined ? a.mute : lastWriteOf(a.mute, b.mute);
  return { ...(mute && { mute }), topics };
}
