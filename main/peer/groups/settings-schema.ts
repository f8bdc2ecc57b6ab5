/** The content of the settings file, `lockstep.json`: its types, their schemas, and the defaults. */
import * as v from 'valibot';
import {
  type ChatColours,
  DEFAULT_SETTINGS,
  type DraftTarget,
  type GroupRef,
  type InviteReach,
  type LastSeen,
  type NewIdentity,
  type NotificationLevel,
  type Settings,
} from '../../../shared/ipc/contract.ts';
import {
  aim,
  announced,
  friends,
  group,
  message,
  settings,
  topic,
} from '../../../shared/ipc/schemas.ts';
import type { EarlyMessage } from '../../../shared/mailbox/early-message.ts';
import type { MessageId, PeerId, PeerKey, PersonKey, Seq, TopicId } from '../../../shared/model.ts';
import type { Answered } from '../view/view-messages.ts';

/** What is needed to reopen a group, and to list it before it is open. */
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
  /** The group's title in the group list. */
  readonly title: string;
  /** When the user last switched to it, milliseconds since 1970. */
  readonly openedAt: number;
  /** The time of its latest message, milliseconds since 1970. */
  readonly activeAt: number;
  /** The last seq that the user has read; null before the first view. */
  readonly readTo: Seq | null;
  /** Read positions of topics that the user has read separately, beyond `readTo`. */
  readonly readIn?: Readonly<Record<TopicId, Seq>> | undefined;
  /** For each author, the newest message that the user has read while it was not final. */
  readonly readPending?: Readonly<Record<PersonKey, MessageId>> | undefined;
  /** The newest text that the user has written on another device. See `ReadState.noteAnswer`. */
  readonly answer?: Answered | undefined;
  /** The other person has deleted this direct chat, and has said so in a note. */
  readonly hasPartnerLeft?: boolean | undefined;
  /** The topic shown last; missing for the view of all topics. */
  readonly topic?: TopicId | undefined;
  /** Topics that this user has muted. */
  readonly muted?: readonly TopicId[] | undefined;
  /** Which messages cause a notification; null follows the global setting. */
  readonly announced: NotificationLevel | null;
  /** The end of a timed mute, which overrides `announced`; milliseconds since 1970. */
  readonly mutedUntil?: number | undefined;
  /** When the user pinned it to the top of the group list, milliseconds since 1970. */
  readonly pinnedAt?: number | undefined;
  readonly isArchived?: boolean | undefined;
  readonly isMarkedUnread?: boolean | undefined;
  /** Whether invites must work beyond the local network; unset until the user has chosen. */
  readonly friends?: InviteReach | undefined;
  /** When this app first opened it, milliseconds since 1970. */
  readonly joinedAt: number;
  /** The last known state of the other members, shown while they are offline. */
  readonly people: Readonly<Record<PeerKey, LastKnownMember>>;
  /** Members whose safety numbers the user has verified. */
  readonly compared: readonly PeerKey[];
  /** Clock skew of members whose clocks are wrong, milliseconds; positive if ahead. */
  readonly clocks?: Readonly<Record<PeerKey, number>> | undefined;
  /** The app has already warned about closing while invites are outstanding. */
  readonly doorExplained?: boolean | undefined;
  /** The mailbox has been on, or the user has declined its offer. */
  readonly isMailboxDecided?: boolean | undefined;
  /** When this app last tried to replace failing relays, milliseconds since 1970. */
  readonly relaysCheckedAt?: number | undefined;
  /** For a direct chat: the colours that its two people have in the group where it began. */
  readonly colours?: ChatColours | undefined;
  /** Its log has diverged from the other peers'. The group has stopped, and can only be rejoined. */
  readonly diverged: boolean;
}

/** A pending join: what the user entered to join a group that has not answered yet. */
export interface JoinRecord extends NewIdentity {
  readonly ref: GroupRef;
  /** `[ID:]HOST:PORT` of members. */
  readonly seeds: readonly string[];
  readonly invite: string | null;
  /** See `JoinRoute.isDevice`. */
  readonly isDevice?: boolean | undefined;
  /** A join code; null without one. */
  readonly code: string | null;
  /** The id that the app picked, if `id` is null. A request in the mailbox names it. */
  readonly pickedId?: PeerId | undefined;
}

/** Another member's state when last online. */
export interface LastKnownMember extends LastSeen {
  /** Their read receipt; 0 if they send none. */
  readonly readTo: Seq;
}

/** A saved message. Only its id is stored, so that deleting the message leaves no text behind. */
export interface Bookmark {
  readonly group: GroupRef;
  readonly message: MessageId;
}

/** The window's bounds, in screen coordinates. */
export interface WindowBounds {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  readonly maximized: boolean;
}

/** The content of the settings file. */
export interface SettingsContent {
  readonly version: 1;
  readonly groups: readonly GroupRecord[];
  /** Pending joins. */
  readonly joins: readonly JoinRecord[];
  readonly settings: Settings;
  /** Missing in files that have one draft for a whole group. */
  readonly hasTopicDrafts?: boolean | undefined;
  /** Unsent text, by `draftKey`. */
  readonly drafts: Readonly<Record<string, string>>;
  /** What a draft refers to, such as the message that it edits or replies to; by `draftKey`. */
  readonly aims: Readonly<Record<string, DraftTarget>>;
  /** Messages to send after admission, by the group id in the invite, or by the group's ref if there is no invite. */
  readonly early: Readonly<Record<string, readonly EarlyMessage[]>>;
  readonly place: WindowBounds | null;
  /** The app has explained what closing the window means. */
  readonly closingExplained: boolean;
  /** In the order of saving. */
  readonly bookmarks?: readonly Bookmark[] | undefined;
}

const number = v.pipe(v.number(), v.finite());

export const groupSchema = v.object({
  // `ref` and `group` become path segments, so they must be safe as such.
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
  readPending: v.optional(v.record(v.string(), v.string())),
  answer: v.optional(v.object({ seq: number, sentAt: number })),
  hasPartnerLeft: v.optional(v.boolean()),
  announced: v.nullable(announced),
  // Older versions did not write these four.
  mutedUntil: v.optional(number),
  pinnedAt: v.optional(number),
  isArchived: v.optional(v.boolean()),
  isMarkedUnread: v.optional(v.boolean()),
  // Older versions did not write it.
  friends: v.optional(friends),
  joinedAt: number,
  people: v.record(
    v.string(),
    // Older versions did not write the last two.
    v.object({
      at: number,
      storedTo: number,
      readTo: number,
      aliveAt: v.optional(number),
      holds: v.optional(v.array(v.string())),
    }),
  ),
  compared: v.array(v.string()),
  // Older versions did not write it.
  clocks: v.optional(v.record(v.string(), number)),
  // Older versions did not write it.
  doorExplained: v.optional(v.boolean()),
  isMailboxDecided: v.optional(v.boolean()),
  relaysCheckedAt: v.optional(number),
  colours: v.optional(v.object({ own: number, partner: number })),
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
  isDevice: v.optional(v.boolean()),
  code: v.nullable(v.string()),
  pickedId: v.optional(groupSchema.entries.id),
});

export const earlySchema = v.array(
  v.union([
    v.object({ kind: v.literal('queued'), text: v.string() }),
    v.object({
      kind: v.literal('greeting'),
      text: v.string(),
      sentAt: v.pipe(v.number(), v.safeInteger(), v.minValue(0), v.maxValue(2 ** 48 - 1)),
      salt: v.pipe(v.string(), v.regex(/^[0-9a-f]{32}$/)),
      isPosted: v.boolean(),
    }),
    // Older versions wrote only the text.
    v.pipe(
      v.string(),
      v.transform((text) => ({ kind: 'queued', text }) as const),
    ),
  ]),
);

export const bookmarkSchema = v.object({ group, message });

export const settingsContentSchema = v.object({
  version: v.literal(1),
  groups: v.array(groupSchema),
  // Older versions did not write it.
  joins: v.optional(v.array(joinSchema), []),
  settings,
  hasTopicDrafts: v.optional(v.boolean()),
  drafts: v.record(v.string(), v.string()),
  aims: v.record(v.string(), aim),
  // Older versions did not write it.
  early: v.optional(v.record(v.string(), earlySchema), {}),
  place: v.nullable(
    v.object({ x: number, y: number, width: number, height: number, maximized: v.boolean() }),
  ),
  closingExplained: v.boolean(),
  // Older versions did not write it.
  bookmarks: v.optional(v.array(bookmarkSchema)),
});

export const newerSchema = v.looseObject({
  version: v.pipe(v.number(), v.integer(), v.minValue(2)),
});

export const emptySettingsContent: SettingsContent = {
  version: 1,
  groups: [],
  joins: [],
  settings: DEFAULT_SETTINGS,
  drafts: {},
  aims: {},
  early: {},
  place: null,
  closingExplained: false,
};
