/** The choices about a group that follow the user between devices: its mute, and its muted topics. The newest wins. Pure. */
import * as v from 'valibot';
import { notificationLevel, integer, topic } from '../../../../shared/ipc/schemas.ts';
import { TIME_MAX } from '../../../../shared/model.ts';
import type { StoredMute } from '../../../../shared/mute.ts';
import type { GroupSettings } from '../settings-schema.ts';
import { dateAfter, lastWriteOf } from '../user/last-writer-wins.ts';

const time = integer(0, TIME_MAX);

/**
 * The form in notes and in `devices.json`. `announced` is the group's notification level. `at` is when the user made the choice,
 * by that device's clock.
 */
export const choicesSchema = v.object({
  mute: v.optional(
    v.object({ announced: v.nullable(notificationLevel), mutedUntil: v.optional(time), at: time }),
  ),
  topics: v.record(topic, v.object({ isMuted: v.boolean(), at: time })),
});

export type Choices = v.InferOutput<typeof choicesSchema>;

export const NO_CHOICES: Choices = { topics: {} };

/** Dates the choices in which `record` differs from `known`. */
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
