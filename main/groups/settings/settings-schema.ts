/** What the settings' tables hold. A new field must be optional, since earlier versions did not write it. */
import type { DraftTarget, Settings } from '../../../shared/ipc/contract.ts';
import {
  notificationLevel,
  group,
  key,
  message,
  settings,
  tap,
  topic,
} from '../../../shared/ipc/schemas.ts';
import { TURNED_AWAY_REASONS, TURNED_AWAY_STATES } from '../../../shared/status/turned-away.ts';
import type { Inferred } from '../../../shared/util/inferred.ts';
import { closingSchema, origin, SYNCED_SETTINGS } from '../synced/kinds.ts';
import * as v from 'valibot';

export type Membership = Inferred<typeof membershipSchema>;
export type GroupPreferences = Inferred<typeof preferencesSchema>;
export type GroupCaches = Inferred<typeof cachesSchema>;
export type GroupChoices = Inferred<typeof choicesSchema>;
export type LocalSettings = Inferred<typeof localSettingsSchema>;

/** What only this device stores of a group. Its three parts are rows of their own. */
export type StoredGroup = GroupCaches & GroupPreferences & Membership;

/** A stored group, with the user's choices from the synced table. */
export type GroupSettings = GroupChoices & StoredGroup;

/** A pending join: what the user entered to join a group that has not answered yet. */
export type StoredJoin = Inferred<typeof joinSchema>;

/** Another member's state when last online. `LastSeen` describes the fields that the renderer gets. */
export type LastKnownMember = GroupSettings['people'][string];

/** A saved message. Only its id is stored, so that deleting the message leaves no text behind. */
export type Bookmark = Inferred<typeof bookmarkSchema>;

/** The user's latest word on closing a group. */
export type ClosingChoice = Inferred<typeof closingSchema>;

/** The window's bounds, in screen coordinates. */
export type WindowBounds = Inferred<typeof windowBoundsSchema>;

/** All settings at once, as a backup takes and brings them. */
export interface SettingsContent {
  readonly groups: readonly GroupSettings[];
  readonly joins: readonly StoredJoin[];
  readonly settings: Settings;
  readonly drafts: Readonly<Record<string, string>>;
  readonly draftTargets: Readonly<Record<string, DraftTarget>>;
  readonly early: Readonly<Record<string, Inferred<typeof earlySchema>>>;
  readonly windowBounds: WindowBounds | null;
  readonly closingExplained: boolean;
  readonly allowsPublicServers?: true | undefined;
  /** In the order of saving. */
  readonly bookmarks?: readonly Bookmark[] | undefined;
  readonly taps?: readonly string[] | undefined;
}

const number = v.pipe(v.number(), v.finite());

/** The settings that hold for this device alone. */
export const localSettingsSchema = v.object(v.omit(settings, SYNCED_SETTINGS).entries);

/** Who this device is in a group, and on which terms: enough to list and reopen it. */
export const membershipSchema = v.object({
  // `ref` and `origin` become path segments, so they must be safe as such.
  ref: group,
  /** The origin (the group id before any fork), hex. */
  origin,
  id: v.pipe(v.number(), v.integer(), v.minValue(1)),
  /** The name of this peer's user in the group. */
  name: v.string(),
  /** The host to listen on, as it was when the group was opened. */
  host: v.string(),
  port: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(65_535)),
  /** The group's title in the group list. */
  title: v.string(),
  /** The other person has deleted this direct chat, and has said so in a note. */
  hasPartnerLeft: v.optional(v.boolean()),
  /** See `GroupCard.replacement`. Stored because the chat may open before the group whose log says so. */
  replacement: v.optional(
    v.object({
      admin: v.string(),
      group,
      who: key,
      isLockOut: v.optional(v.literal(true)),
      isOwn: v.optional(v.literal(true)),
    }),
  ),
  /** Only in old data: see migrations/old-work.ts. */
  inCallSince: v.optional(number),
  closing: v.optional(closingSchema),
  /** The partner in a blocked chat has been told that the user has left it. */
  hasToldPartner: v.optional(v.boolean()),
  /** Nothing has to travel through this succeeded group any more. */
  isDrained: v.optional(v.boolean()),
  /** Only in old data and in a restored backup: see migrations/old-work.ts. */
  leaving: v.optional(v.picklist(['depart', 'depart-as-person'])),
  /** Missing until a group of an old file has opened: public servers that it uses by then count as the user's yes. */
  asksForServers: v.optional(v.literal(true)),
  /** See `ServerConsent`. */
  staysOut: v.optional(v.boolean()),
  /** When the user last said so, on any device. It outlasts `staysOut`, so that the same no is not adopted twice. See also `UNKNOWN_CHOICE_AT`. */
  stayedOutAt: v.optional(number),
  /** An invite link with relays, by which this member asks for the mail that it has missed. Dropped once it has the mailbox. */
  returnLink: v.optional(v.string()),
  /** For a direct chat: this device's mail keys have been sent through a group that both people share. */
  hasSentMailKeys: v.optional(v.boolean()),
  /** When this app first opened it, milliseconds since 1970. */
  joinedAt: number,
  /** See `PeerOptions.linkRelays`. They are dropped once one of the group's own relays answers. */
  linkRelays: v.optional(v.array(v.string())),
  /** The last move to a new club server that the user has begun here. */
  clubMove: v.optional(
    v.object({
      stage: v.picklist(['running', 'refused', 'done']),
      adminLink: v.string(),
      server: v.object({ origin: v.string(), pass: v.string() }),
      /** The group's id before the move, hex. */
      groupId: v.optional(v.string()),
      /** The key of the new server's invite. */
      inviteKey: v.optional(v.string()),
      /** Milliseconds since 1970. */
      begunAt: v.optional(number),
      /** These steps are taken once, so that an admin's later choice stands. */
      hasChosenServers: v.optional(v.boolean()),
      hasAppointedServer: v.optional(v.boolean()),
    }),
  ),
  /** The user has switched the mailbox on with the default servers, and the group has neither got file servers nor decided against them. */
  seeksFileServers: v.optional(v.literal(true)),
  /** For a direct chat: the colours that its two people have in the group where it began. */
  colours: v.optional(v.object({ own: number, partner: number })),
  /** See `GroupCard.readAsGuestUntil`. */
  readAsGuestUntil: v.optional(number),
  /** This peer's log has diverged from the other peers'. The group has stopped until it is repaired. */
  diverged: v.boolean(),
});

/** What the user has chosen for a group on any device. No row has this form: it is assembled from the synced table. */
export const choicesSchema = v.object({
  /** The topics whose level is below `all`. The view of all topics leaves them out. */
  muted: v.optional(v.array(topic)),
  /** The newest choice last. */
  topicLevels: v.optional(v.record(topic, notificationLevel)),
  starred: v.optional(v.array(topic)),
  /** Which messages cause a notification; null follows the global setting. */
  notificationLevel: v.nullable(notificationLevel),
  /** The end of a timed mute, which overrides `notificationLevel`; milliseconds since 1970. */
  mutedUntil: v.optional(number),
  /** When the user pinned it to the top of the group list, milliseconds since 1970. */
  pinnedAt: v.optional(number),
  isArchived: v.optional(v.boolean()),
});

/** What the user has chosen for a group on this device. */
export const preferencesSchema = v.object({
  /** The user has opened this direct chat again, although these members of other groups are locked out. */
  openDespite: v.optional(v.array(key)),
  /** The members whom the user has blocked. Missing until the group has been compared with the list of blocks. */
  blocked: v.optional(v.array(key)),
  /** A newer chat with the same person has put this one into the archive. */
  isSuperseded: v.optional(v.boolean()),
  /** The time of the group's `listPlace`, if the user has archived it on this device. */
  archivedHereAt: v.optional(number),
  /** The user is leaving the group, so it notifies of nothing. */
  isSilenced: v.optional(v.literal(true)),
  isMarkedUnread: v.optional(v.boolean()),
  /** The members at a safety check that was stored without its partner. It shows that the list was the same, and gives no shield. */
  verifiedKeys: v.array(v.string()),
  /** The newest safety check with each person (shared/safety-check.ts). */
  comparisons: v.optional(v.array(v.object({ who: key, devices: v.array(key) }))),
  /** The app has already warned about closing while invites are outstanding. */
  hasSeenQuitWarning: v.optional(v.boolean()),
  /** The mailbox has been on, or the user has put off the question where the group works. */
  isMailboxDecided: v.optional(v.boolean()),
});

/** What the app has noted of a group while it ran, such as read marks. It changes often, and its loss grants nothing. */
export const cachesSchema = v.object({
  /** When the user last switched to it, milliseconds since 1970. */
  openedAt: number,
  /** The time of its latest message, milliseconds since 1970. */
  activeAt: number,
  /** With `readIn`, the user's read marks (shared/read-marks.ts). Null before the first view. */
  readTo: v.nullable(v.pipe(v.number(), v.integer(), v.minValue(0))),
  /** The topic shown last; missing for the view of all topics. */
  topic: v.optional(topic),
  readIn: v.optional(v.record(topic, number)),
  /** Only 72161344e writes these two. `readMarksOf` and `ReadState` convert them. */
  mutedSince: v.optional(v.record(topic, number)),
  readAside: v.optional(v.array(v.string())),
  /** The newest messages that the user has read while they were not final, and that `readPending` does not cover. */
  readIds: v.optional(v.array(v.string())),
  /** For each author, the newest message that the user has read while it was not final. */
  readPending: v.optional(v.record(v.string(), v.string())),
  /** For each author, the newest message that the user had read before the log was cut; until they have read to the end again. */
  readBeforeCut: v.optional(v.record(v.string(), v.string())),
  /** The user's places on lists before the log was cut; until they are final again. */
  placesBeforeCut: v.optional(
    v.array(
      v.object({
        message: v.string(),
        occurrence: v.optional(number),
        option: number,
        isSeated: v.boolean(),
      }),
    ),
  ),
  /** The newest text that the user has written on another device. See `ReadState.trackSentElsewhere`. */
  lastSentElsewhere: v.optional(v.object({ seq: number, sentAt: number })),
  /** The keys of the newest reminders of events, so that a restart repeats none. */
  reminded: v.optional(v.array(v.string())),
  /** The reminders of saved messages that have rung on this device: the time of each, by its message. */
  rungReminders: v.optional(v.record(v.string(), number)),
  /** What the label of a direct chat's partner has after their name: “ (2)”. */
  titleSuffix: v.optional(v.string()),
  /** See `GroupCard.knownUninformed`. */
  knownUninformed: v.optional(v.array(v.string())),
  /** The last known state of the other members, shown while they are offline. */
  people: v.record(
    v.string(),
    v.object({
      at: number,
      storedTo: number,
      /** The person's read receipt; 0 if they send none. */
      readTo: number,
      /** See `PresenceView.readIn`. */
      readIn: v.optional(v.record(topic, number)),
      /** See `PresenceView.readOwnTo`. */
      readOwnTo: v.optional(v.string()),
      aliveAt: v.optional(number),
      activeAt: v.optional(number),
      /** See `LastSeen.confirmedTo`. An old settings file has only `storedTo`. */
      confirmedTo: v.optional(number),
      holds: v.optional(v.array(v.string())),
    }),
  ),
  /** Clock skew of members whose clocks are wrong, milliseconds; positive if ahead. */
  clocks: v.optional(v.record(v.string(), number)),
  /** The people whom one of the user's invites has turned away. */
  turnedAway: v.optional(
    v.array(
      v.object({
        invite: v.string(),
        why: v.picklist(TURNED_AWAY_REASONS),
        who: v.string(),
        name: v.string(),
        state: v.picklist(TURNED_AWAY_STATES),
      }),
    ),
  ),
  /** Those of the group's relays that are club servers. */
  clubRelays: v.optional(v.array(v.string())),
  /** The club relays that it has had before. Direct chats on one of them follow the group. */
  formerClubRelays: v.optional(v.array(v.string())),
  /** When this app last tried to replace failing relays, milliseconds since 1970. */
  relaysCheckedAt: v.optional(number),
  /** See `GroupCard.sentAhead`. */
  sentAhead: v.optional(v.array(v.string())),
});

export const joinSchema = v.object({
  ref: membershipSchema.entries.ref,
  id: v.nullable(membershipSchema.entries.id),
  name: v.string(),
  host: v.string(),
  port: v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(65_535)),
  /** `[ID:]HOST:PORT` of members. */
  seeds: v.array(v.string()),
  inviteLink: v.nullable(v.string()),
  /** `inviteLink` is a device link: see `JoinTarget`. */
  isDevice: v.optional(v.boolean()),
  /** A join code; null without one. */
  code: v.nullable(v.string()),
  /** The id that the app picked, if `id` is null. A request in the mailbox names it. */
  pickedId: v.optional(membershipSchema.entries.id),
  /** A member has recorded a request for this join, so its key must outlast a quit. */
  hasAsked: v.optional(v.literal(true)),
  /** Only for a direct chat. */
  colours: membershipSchema.entries.colours,
  replacement: membershipSchema.entries.replacement,
  readAsGuestUntil: membershipSchema.entries.readAsGuestUntil,
  /** See `OpenParams.stayedOutAt`. */
  stayedOutAt: membershipSchema.entries.stayedOutAt,
  asksForServers: membershipSchema.entries.asksForServers,
});

export const earlySchema = v.array(
  v.union([
    v.object({ kind: v.literal('queued'), text: v.string(), tap }),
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

export const windowBoundsSchema = v.object({
  x: number,
  y: number,
  width: number,
  height: number,
  maximized: v.boolean(),
});
