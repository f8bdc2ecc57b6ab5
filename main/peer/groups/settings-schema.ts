/** The content of the settings file, `lockstep.json`: its types, their schemas, and the defaults. */
import * as v from 'valibot';
import {
  type Aim,
  type Announced,
  type Friends,
  FIRST_SETTINGS,
  type GroupRef,
  type LastSeen,
  type NewIdentity,
  type Settings,
} from '../../../shared/ipc/contract.ts';
import { aim, announced, friends, group, settings, topic } from '../../../shared/ipc/schemas.ts';
import type { PeerId, PeerKey, Seq, TopicId } from '../../../shared/model.ts';

/** A group with what is needed to open it again, and to show it before it is open. */
export interface GroupRecord {
  readonly ref: GroupRef;
  /** Group id, hex. */
  readonly group: string;
  readonly id: PeerId;
  /** The name of this peer's user in the group. */
  readonly name: string;
  /** The host to listen on, as it was when the group was opened. */
  readonly host: string;
  readonly port: number;
  /** What the list of groups calls it. */
  readonly title: string;
  /** When a person last turned to it, milliseconds since 1970. */
  readonly openedAt: number;
  /** When something was last said in it, milliseconds since 1970. */
  readonly activeAt: number;
  /** The last number that a person has seen here; null until somebody looks. */
  readonly readTo: Seq | null;
  /** The same for topics that somebody has read by themselves, beyond that number. */
  readonly readIn?: Readonly<Record<TopicId, Seq>> | undefined;
  /** The topic that was on screen last; missing for everything. */
  readonly topic?: TopicId | undefined;
  /** Topics that this user has muted. */
  readonly muted?: readonly TopicId[] | undefined;
  /** Which of its messages the system announces; null: as the settings say. */
  readonly announced: Announced | null;
  /** Whom its invitations have to reach; missing before somebody has said it. */
  readonly friends?: Friends | undefined;
  /** When this app first opened it, milliseconds since 1970. */
  readonly joinedAt: number;
  /** What is known of the others while they are away. */
  readonly people: Readonly<Record<PeerKey, Acquaintance>>;
  /** Members whose keys somebody has compared with them. */
  readonly compared: readonly PeerKey[];
  /** How far the clocks of people are ahead, milliseconds, where they are wrong. */
  readonly clocks?: Readonly<Record<PeerKey, number>> | undefined;
  /** The app has asked whether it may close although people are invited. */
  readonly doorExplained?: boolean | undefined;
  /** Its history was found to differ from the others': it has stopped, and can only be joined anew. */
  readonly diverged: boolean;
}

/** What a person has typed to join a group that has not answered yet. */
export interface JoinRecord extends NewIdentity {
  readonly ref: GroupRef;
  /** `[ID:]HOST:PORT` of members. */
  readonly seeds: readonly string[];
  readonly invite: string | null;
  /** A join code; null without one. */
  readonly code: string | null;
}

/** Somebody else in a group, as they were when they were here last. */
export interface Acquaintance extends LastSeen {
  /** The last number that they had seen; 0 if they don't show it. */
  readonly readTo: Seq;
}

/** Where the window was, in screen coordinates. */
export interface WindowPlace {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  readonly maximized: boolean;
}

/** The content of the file. */
export interface Remembered {
  readonly version: 1;
  readonly groups: readonly GroupRecord[];
  /** Groups that have not answered yet. */
  readonly joins: readonly JoinRecord[];
  readonly settings: Settings;
  /** Missing in files that have one draft for a whole group. */
  readonly hasTopicDrafts?: boolean | undefined;
  /** Unsent text, by `draftKey`. */
  readonly drafts: Readonly<Record<string, string>>;
  /** What the unsent text will be, if it is more than a plain message. */
  readonly aims: Readonly<Record<string, Aim>>;
  /** Messages that go out when a group lets this user in, by the id in its invite, or by its ref if there is no invite. */
  readonly early: Readonly<Record<string, readonly string[]>>;
  readonly place: WindowPlace | null;
  /** The app has explained what closing the window means. */
  readonly closingExplained: boolean;
}

const number = v.pipe(v.number(), v.finite());

export const groupSchema = v.object({
  // Both become parts of paths, so they must be harmless there.
  ref: group,
  group: v.pipe(v.string(), v.regex(/^[\da-f]{1,64}$/)),
  id: v.pipe(v.number(), v.integer(), v.minValue(1)),
  name: v.string(),
  host: v.string(),
  port: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(65_535)),
  title: v.string(),
  openedAt: number,
  activeAt: number,
  readTo: v.nullable(v.pipe(v.number(), v.integer(), v.minValue(0))),
  // Older versions did not write these three.
  topic: v.optional(topic),
  readIn: v.optional(v.record(topic, number)),
  muted: v.optional(v.array(topic)),
  announced: v.nullable(announced),
  // Older versions did not write it.
  friends: v.optional(friends),
  joinedAt: number,
  people: v.record(
    v.string(),
    // Older versions did not write the last one.
    v.object({ at: number, storedTo: number, readTo: number, aliveAt: v.optional(number) }),
  ),
  compared: v.array(v.string()),
  // Older versions did not write it.
  clocks: v.optional(v.record(v.string(), number)),
  // Older versions did not write it.
  doorExplained: v.optional(v.boolean()),
  diverged: v.boolean(),
});

export const joinSchema = v.object({
  ref: groupSchema.entries.ref,
  id: v.nullable(groupSchema.entries.id),
  name: v.string(),
  host: v.string(),
  port: v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(65_535)),
  seeds: v.array(v.string()),
  invite: v.nullable(v.string()),
  code: v.nullable(v.string()),
});

export const rememberedSchema = v.object({
  version: v.literal(1),
  groups: v.array(groupSchema),
  // Older versions did not write it.
  joins: v.optional(v.array(joinSchema), []),
  settings,
  hasTopicDrafts: v.optional(v.boolean()),
  drafts: v.record(v.string(), v.string()),
  aims: v.record(v.string(), aim),
  // Older versions did not write it.
  early: v.optional(v.record(v.string(), v.array(v.string())), {}),
  place: v.nullable(
    v.object({ x: number, y: number, width: number, height: number, maximized: v.boolean() }),
  ),
  closingExplained: v.boolean(),
});

export const newerSchema = v.looseObject({
  version: v.pipe(v.number(), v.integer(), v.minValue(2)),
});

export const nothingYet: Remembered = {
  version: 1,
  groups: [],
  joins: [],
  settings: FIRST_SETTINGS,
  drafts: {},
  aims: {},
  early: {},
  place: null,
  closingExplained: false,
};
