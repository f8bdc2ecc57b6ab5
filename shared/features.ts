/**
 * Feature flags for capabilities added since the first release. Each feature has a fixed bit number. A peer advertises
 * its bits in the HELLO of each connection, and in a log record so that they are known while it is offline.
 */
import { type Features, isCurrentMember, type MemberDevice, type MemberPerson } from './model.ts';

/** Bit numbers, 0 to 26, by feature name. */
export const FEATURE = {
  /** Accepts a REFUSE of up to `CREDENTIALS_BYTES_MAX` before the other side is authenticated. */
  longRefusals: 0,
  /** Reads records with attachments, and transfers files (files/frames.ts). */
  files: 1,
  /** Ignores padding frames (main/peer/network/connection/padding.ts). */
  padding: 2,
  /** Shows link previews. Older apps show an unreadable-message placeholder for one that is not final. */
  linkPreviews: 3,
  /** Omits messages that an admin has hidden. Older apps keep showing them. */
  hidings: 4,
  /** Shows lists and lets users pick items. Older apps show an unreadable-message placeholder. */
  lists: 5,
  /** Supports topics. Older apps show the messages of all topics together. */
  topics: 6,
  /** Can use the mailbox. Older apps get no mail. */
  mailbox: 7,
  /** Sends the newest messages to a peer that is far behind (main/peer/services/recent-source.ts). */
  recent: 8,
  /** Supports persons with several devices. Older apps would compute a different roster. */
  devices: 9,
  /** Opens sealed notes (main/peer/notes/). Older apps only store and forward them. */
  notes: 10,
  /** Answers invitations to a direct chat (main/user/direct/). */
  direct: 11,
  /** Reads ENTRIES frames in their compact encoding (main/peer/network/compact-entries.ts). */
  compactEntries: 16,
  /** Reads ACCEPT frames in that encoding too. They travel as frames of `compactEntries`. */
  compactAccepts: 13,
  /** Conceals spoilers. Older apps show the text with its `||` markers. */
  spoilers: 14,
  /** Shows pins, the group's description, and pictures of members and groups. Older apps ignore them. */
  groupInfo: 12,
  /**
   * Sends Web Push messages to the subscriptions that arrive by mail (shared/push/push-scheduler.ts). A browser peer without a forwarder
   * lacks this feature.
   */
  mailPush: 17,
  /** Takes over when a handover names it (record/handover.ts). */
  succession: 18,
  /** Tells an author which messages are on its disk (main/peer/services/storage-receipts.ts). */
  storageReceipts: 15,
  /** Answers invitations to a group, and lets an heir have a removed person's seats (main/user/people/). Older apps would free them. */
  people: 19,
  /** Follows an admin's word that the group works from anywhere (record/reach.ts). Older apps use only its mailbox. */
  reach: 20,
  /** Ranks rival forks by their weight (recovery/forks.ts). Older apps rank them by their own log. */
  forkWeights: 21,
} as const;

/** The features of this build. */
export const OWN_FEATURES =
  Object.values(FEATURE).reduce<number>((all, bit) => all | (1 << bit), 0) >>> 0;

/** The features that can be assumed of any app that has mail keys or runs in a browser. Don't add later features here. */
export const FEATURES_OF_MAIL_APPS = [
  ...(['files', 'linkPreviews', 'hidings', 'lists', 'topics', 'mailbox'] as const),
  ...(['devices', 'notes', 'direct', 'spoilers', 'groupInfo'] as const),
].reduce<Features>((all, name) => all | (1 << FEATURE[name]), 0);

/** Bits that travel with the features, and say what a device can't do because of where it runs. */
export const LIMITATION = {
  /** A page without a forwarder, which can send no Web Push. */
  noPush: 26,
  /** A page that reaches only the peer that serves it, and no relay. */
  noRelays: 28,
  /** A headless peer that serves the page. It runs one group, and so can join no direct chat. */
  oneGroup: 29,
} as const;

/** A bit in the HELLO that is not a feature: it marks the sender as a learner (a non-voting member). */
const IS_LEARNER = 30;
/** Another: the sender's history differs from the group's, and it has stopped or is being repaired. */
const HAS_STOPPED = 27;

/** Features that only concern a connection's two ends and need not be announced to the group. */
const CONNECTION_FEATURES =
  (1 << FEATURE.longRefusals) |
  (1 << FEATURE.padding) |
  (1 << FEATURE.recent) |
  (1 << FEATURE.compactEntries) |
  (1 << FEATURE.compactAccepts) |
  (1 << FEATURE.storageReceipts) |
  (1 << IS_LEARNER) |
  (1 << HAS_STOPPED);

/** The subset of `features` that an app needs to read other members' records. */
export function recordFeaturesIn(features: Features): Features {
  return (features & ~CONNECTION_FEATURES) >>> 0;
}

/** The bits that a learner sends in its HELLO. */
export function asLearner(features: Features): Features {
  return (features | (1 << IS_LEARNER)) >>> 0;
}

export function hasLearnerFlag(features: Features): boolean {
  return hasFeature(features, IS_LEARNER);
}

export function asStopped(features: Features): Features {
  return (features | (1 << HAS_STOPPED)) >>> 0;
}

export function hasStoppedFlag(features: Features): boolean {
  return hasFeature(features, HAS_STOPPED);
}

export function hasFeature(features: Features, feature: number): boolean {
  return (features & (1 << feature)) !== 0;
}

/** The members, online or offline, whose apps lack a feature. */
export function membersWithout<Member extends MemberDevice | MemberPerson>(
  feature: number,
  members: readonly Member[],
): readonly Member[] {
  return members.filter(
    (member) => isCurrentMember(member) && !hasFeature(member.features ?? 0, feature),
  );
}
