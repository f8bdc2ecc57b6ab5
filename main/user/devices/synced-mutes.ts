/** The per-group settings that are synced between the user's devices: the group's mute and its muted topics. Last writer wins. Pure. */
import { notificationLevel, integer, topic } from '../../../shared/ipc/schemas.ts';
import { TIME_MAX } from '../../../shared/model.ts';
import type { GroupSettings } from '../../groups/settings/settings-schema.ts';
import { timestampAfter, lastWriteOf } from '../common/last-writer-wins.ts';
import { mergePrivacy, syncedPrivacySchema } from './synced-privacy.ts';
import * as v from 'valibot';

const time = integer(0, TIME_MAX);

/**
 * The serialised form, named `choices` in notes and the devices' table. `announced` is the group's notification level. `at` is when the user made
 * the choice, by the clock of the device on which it was made.
 */
export const syncedMutesSchema = v.object({
  mute: v.optional(
    v.object({ announced: v.nullable(notificationLevel), mutedUntil: v.optional(time), at: time }),
  ),
  topics: v.record(topic, v.object({ isMuted: v.boolean(), at: time })),
  /** Only in what is sent, while the sender stays out: see `ReachSetup.adoptStayingOut`. */
  stayedOutAt: v.optional(time),
  /** Only in what is sent, and the same in every group. */
  privacy: v.optional(syncedPrivacySchema),
  /** Only in what is sent, in a group that works from anywhere: the user has agreed to public servers. */
  allowsPublicServers: v.optional(v.literal(true)),
});

export type SyncedMutes = v.InferOutput<typeof syncedMutesSchema>;

export const NO_MUTES: SyncedMutes = { topics: {} };

/** Returns `known` updated with the local settings in `stored`. Each choice that differs gets a new timestamp. */
export function withLocalMutes(
  known: SyncedMutes,
  stored: Pick<GroupSettings, 'notificationLevel' | 'mutedUntil' | 'muted'>,
  now: number,
): SyncedMutes {
  const { notificationLevel: announced, mutedUntil, muted = [] } = stored;
  const topics = { ...known.topics };
  const { mute } = known;
  for (const id of new Set([...muted, ...Object.keys(topics)])) {
    const isMuted = muted.includes(id);
    if (isMuted !== topics[id]?.isMuted)
      topics[id] = { isMuted, at: timestampAfter(topics[id], now) };
  }
  if (announced === (known.mute?.announced ?? null) && mutedUntil === known.mute?.mutedUntil)
    return { ...(mute && { mute }), topics };
  const until = mutedUntil !== undefined && { mutedUntil };
  return { mute: { announced, ...until, at: timestampAfter(known.mute, now) }, topics };
}

/** `a` keeps its `stayedOutAt` and `allowsPublicServers`. */
export function mergeMutes(a: SyncedMutes, b: SyncedMutes): SyncedMutes {
  const topics = { ...a.topics };
  for (const [id, choice] of Object.entries(b.topics)) topics[id] = lastWriteOf(topics[id], choice);
  const mute = b.mute === undefined ? a.mute : lastWriteOf(a.mute, b.mute);
  const privacy = b.privacy && mergePrivacy(a.privacy ?? {}, b.privacy);
  return { ...a, ...(mute && { mute }), topics, ...(privacy && { privacy }) };
}
