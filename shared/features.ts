/**
 * What apps can do beyond the first release. Each feature has a number, which never changes its meaning. It is a bit in the
 * HELLO of a link and in the record by which a member's app tells the group, also for the time when that member is away.
 */
import { belongs, type MemberEntry } from './model.ts';

/** One bit for each feature that an app has. */
export type Features = number;

/** By name, with their numbers: 0 to 31. */
export const FEATURE = {
  /** Takes a REFUSE of `CREDENTIALS_BYTES_MAX` before it has heard who the other side is. */
  longRefusals: 0,
  /** Reads records that bring files, and passes the bytes on (files/frames.ts). */
  files: 1,
  /** Ignores the frames that fill writes up (main/peer/network/connection/padding.ts). */
  padding: 2,
  /** Shows previews of links. Other apps have a line for one that is not final, which only a newer version can read. */
  linkPreviews: 3,
  /** Leaves out what an admin has hidden. Other apps go on showing it. */
  hidings: 4,
  /** Shows lists, and lets people pick. Other apps have a line that only a newer version can read. */
  lists: 5,
  /** Knows topics. Other apps show the messages of all topics together. */
  topics: 6,
} as const;

/** The features of this program. */
export const OWN_FEATURES =
  Object.values(FEATURE).reduce<number>((all, one) => all | (1 << one), 0) >>> 0;

/** What is between two links only. Nobody else needs to know who has it. */
const OF_LINKS = (1 << FEATURE.longRefusals) | (1 << FEATURE.padding);

/** Of these, the ones without which an app can't read what others say. */
export function readingIn(features: Features): Features {
  return (features & ~OF_LINKS) >>> 0;
}

export function hasFeature(features: Features, feature: number): boolean {
  return (features & (1 << feature)) !== 0;
}

/** Those in the group whose apps lack a feature, whether they are here or away. */
export function membersWithout(
  feature: number,
  members: readonly MemberEntry[],
): readonly MemberEntry[] {
  return members.filter(
    (member) =>
      belongs(member) && member.departed !== true && !hasFeature(member.features ?? 0, feature),
  );
}
