/**
 * The IPC data types: the state that the renderer draws and the events that it receives. Requests are in requests.ts.
 * All groups are open at once, so everything about a conversation names its group.
 */
import type { ServerFinding } from '../diagnostics/findings.ts';
import type { EarlyMessage } from '../mailbox/early-message.ts';
import type {
  JoinFailureCause,
  MessageId,
  PeerError,
  PeerId,
  PeerKey,
  PersonKey,
  Seq,
  TopicId,
  TopicView,
} from '../model.ts';
import type { NotificationLevel, TopicLevels } from '../mute.ts';
import type { Debt } from '../status/debt.ts';
import type { PendingMessage } from '../view/pending-message.ts';
import type { Comparison } from '../safety-check.ts';
import type { Applicant, OwnApproval } from '../status/applicants.ts';
import type { Blocks } from '../view/concealment.ts';
import type { GuestGreeting, MailDelivery } from '../status/mailbox.ts';
import type { ClosingReason, FileState, PeerStatus } from '../status/peer.ts';
import type { TurnedAway } from '../status/turned-away.ts';
import type { UiCommand } from '../ui-commands.ts';
import type { Inferred } from '../util/inferred.ts';
import type { Patch } from '../util/patch.ts';
import type { ListNotice, SkippedRows, Unread } from '../view/query-results.ts';
import type { RowIndex, ProtocolSummary, Row } from '../view/row.ts';
import type { CallsView } from './calls.ts';
import type { Capabilities } from './capabilities.ts';
import type { DevicesView } from './devices.ts';
import type { PeopleView } from './people.ts';
import type { RecoveryView } from './recovery.ts';
import type { draftTarget, joinForm, requestedProfile, settings, startForm } from './schemas.ts';
import type { LeaderChange } from '../view/leader-change.ts';
import type { InviteRequestFailure } from '../invites/invite-request.ts';

export type * from '../view/query-results.ts';
import type { UnsavedCause } from '../unsaved.ts';

/** A group's local id: the name of its data folder. It is stable when ids and names change. */
export type GroupRef = string;

/** The form field that an error belongs to; null for the whole form. */
export type FormField =
  | 'seed'
  | 'inviteLink'
  | 'code'
  | 'groupName'
  | 'name'
  | 'id'
  | 'host'
  | 'port'
  | null;

/** Why a form was rejected, with an actionable message for the user. */
export interface FormError {
  readonly field: FormField;
  readonly code: string;
  readonly message: string;
  /** A free port to offer when the chosen one is taken. */
  readonly freePort?: number;
}

/** This peer's id and name in a group, and where it listens. */
export interface PeerProfile {
  readonly id: PeerId;
  readonly name: string;
  readonly host: string;
  readonly port: number;
}

/** The fields that starting and joining have in common. */
export type RequestedProfile = Inferred<typeof requestedProfile>;

/** Starting a group. */
export type StartForm = Inferred<typeof startForm>;

/**
 * Joining needs an invite link, or a seed address with a code. The code is not needed if another of the user's peers on
 * this machine is a member.
 */
export type JoinForm = Inferred<typeof joinForm>;

/** The state of the start screen. */
export interface StartView {
  readonly proposed: RequestedProfile;
  /** Invite that came from outside the app (a `lockstep://` link); empty if none. */
  readonly inviteLink: string;
  /** The invite was found on the clipboard at the app's first start. */
  readonly isFromClipboard: boolean;
  /** Why the last attempt failed. */
  readonly error: FormError | null;
  readonly version: string;
}

/** A group's entry in the group list. */
export interface GroupCard extends Blocks {
  readonly ref: GroupRef;
  /** The id by which other devices name the group, hex: its origin or, while joining, the invite's group id. Empty before either is known. */
  readonly sharedId: string;
  /** For an unnamed group, the other members' names. */
  readonly name: string;
  /** For the search in the group list; absent if there is none. */
  readonly description?: string;
  /** The record of the group's picture; absent unless its file is on this disk. */
  readonly picture?: MessageId;
  readonly phase: GroupPhase['kind'];
  /** A direct chat between two people. `name` is then the other person's name. */
  readonly isDirect?: true;
  /** Only for a direct chat. */
  readonly colours?: ChatColours;
  /**
   * The direct chat is closed: the admin named `admin` has confirmed that its other person is now `who` in `group`. With `isLockOut`, `who`
   * is that person, whose devices she has locked out. With `isOwn` as well, they are the user's.
   */
  readonly replacement?: {
    readonly admin: string;
    readonly group: GroupRef;
    readonly who: PersonKey;
    readonly isLockOut?: true | undefined;
    readonly isOwn?: true | undefined;
  };
  /** Why the user can write nothing here. */
  readonly closing?: ClosingReason;
  /** The user has opened the direct chat again after a lock-out. */
  readonly isOpenDespiteLockOut?: true;
  /** For a direct chat: the user's first messages, which were sent along with the invitation, through the shared group. */
  readonly sentAhead?: readonly MessageId[];
  /** The user's move of this club to a new server. One that was `refused` can begin again. */
  readonly clubMove?: 'possible' | 'running' | 'refused';
  /** The group's club server is lost, and its club has moved to this relay. Set for an admin, who can follow. */
  readonly relayToFollow?: string;
  /** The time of the newest greeting that the user saw while waiting for admission. No message up to that time is unread. */
  readonly readAsGuestUntil?: number;
  /** One short sentence when something is wrong. */
  readonly problem: string | null;
  readonly newest: NewestMessage | null;
  /** The number of unread messages. For the selected group the renderer's own count is more current. */
  readonly unread: number;
  /** The number of unread messages that mention or reply to the user. */
  readonly mentions: number;
  /** How many of both the view of all topics leaves out: they are in threads or in muted topics. Absent if there are none. */
  readonly unreadAside?: number;
  /** The roots of the threads with unread answers; absent if there are none. */
  readonly unreadThreads?: readonly MessageId[];
  /** The group's notification level; null for the global setting. */
  readonly notificationLevel: NotificationLevel | null;
  /** The end of a timed mute, milliseconds since 1970; absent once it is over. */
  readonly mutedUntil?: number | undefined;
  readonly topicLevels?: TopicLevels;
  /** The topics that the user has starred. */
  readonly starred?: readonly TopicId[];
  readonly isPinned?: true;
  readonly isArchived?: true;
  /** The user has marked the group as unread, and not opened it since. */
  readonly isMarkedUnread?: true;
  /** Mail may be waiting that the card does not show yet. See `MailboxStatus.isFetching`. */
  readonly isFetching?: true;
  /** A message of the user's has reached neither a relay nor another member. */
  readonly hasUnsent?: true;
  readonly hasDraft: boolean;
  /** The topics with a draft, null being the all-topics view; absent if there are none. */
  readonly draftTopics?: readonly (TopicId | null)[];
  /** The selected topic; absent for the all-topics view. */
  readonly shownTopic?: TopicId;
  /** Messages queued until the user is admitted; absent if there are none. */
  readonly earlyMessages?: readonly EarlyMessage[];
  /** The name with which the user joins; only with `earlyMessages`. */
  readonly earlyAuthor?: string;
  /** See `PeerStatus.awaitsConsent`. It is also set while joining. */
  readonly awaitsConsent?: true;
  /** The devices of `ReachStatus.uninformed` whose notice the user has closed. */
  readonly knownUninformed?: readonly PeerKey[];
  /** See `PeerStatus.applicants`. */
  readonly applicants?: readonly Applicant[];
  /** Only admins let people in, and the user is none. */
  readonly needsAdminsYes?: true;
  /** The people whom the user's invites have turned away, until the user dismisses them; absent if there is none. */
  readonly turnedAway?: readonly TurnedAway[];
  /**
   * `undecided` until the mailbox has been switched on, or the user has put off the question where the group works. Absent if this app
   * never uses a mailbox.
   */
  readonly mailbox?: 'undecided' | 'decided';
  /** When this app first opened the group, milliseconds since 1970. */
  readonly joinedAt: number;
}

/** The avatar colours of the two people in a direct chat. */
export interface ChatColours {
  readonly own: number;
  readonly partner: number;
}

/** The user's read state for a group's topics. */
export interface TopicUnreadState {
  /** Unread messages, for those topics that have any. */
  readonly unread: Readonly<Record<TopicId, number>>;
  /** The topics in which an unread message mentions or answers the user. */
  readonly mentioned: Readonly<Record<TopicId, true>>;
  /** In muted topics, only mentions and replies count as unread for the group and notify. */
  readonly muted: Readonly<Record<TopicId, true>>;
}

/** When the user is to be reminded of each of these saved messages, milliseconds since 1970. */
export type MessageReminders = Readonly<Record<MessageId, number>>;

/** What has changed in a group's topics. */
export interface TopicsUpdate {
  /** For `PeerStatus.topics`, by index. */
  readonly list?: Patch<TopicView>;
  readonly unread?: Patch<number>;
  readonly mentioned?: Patch<true>;
  readonly muted?: Patch<true>;
}

/** A group's most recent message. */
export interface NewestMessage {
  readonly author: string;
  readonly isSelf: boolean;
  /** The short form of `author` if a program has posted the message. */
  readonly program?: string;
  readonly text: string;
  /** `text` is the line of a call, and not what the author has written. */
  readonly isCall?: true;
  /** When the message was written, milliseconds since 1970: see `Row.writtenAt`. */
  readonly writtenAt: number;
  /** See `Row.expiresAt`. */
  readonly expiresAt?: number;
}

/** The state of local discovery. */
export interface NearbyView {
  /** Groups that can be asked to join. */
  readonly groups: readonly { readonly id: string; readonly name: string }[];
  /**
   * The state of on-request discovery, used if the operating system prompts before an app may listen on the local network. Null if
   * discovery starts automatically.
   */
  readonly search: 'possible' | 'running' | null;
  /**
   * The user's latest outgoing invite request. `number` is a confirmation number that the member's screen shows too; it
   * is empty until a member responds.
   */
  readonly outgoingRequest: {
    readonly id: string;
    readonly name: string;
    readonly number: string;
    readonly state: 'waiting' | InviteRequestFailure;
  } | null;
  /** The groups that this app advertises, and until when, milliseconds since 1970. */
  readonly advertised: readonly { readonly group: GroupRef; readonly until: number }[];
  /** The invite requests to all groups that await the user's decision, oldest first. */
  readonly incomingRequests: readonly IncomingRequest[];
}

export interface IncomingRequest {
  readonly id: number;
  readonly group: GroupRef;
  readonly name: string;
  readonly number: string;
}

export const NOBODY_NEARBY: NearbyView = {
  groups: [],
  search: null,
  outgoingRequest: null,
  advertised: [],
  incomingRequests: [],
};

/** App-wide state, independent of the selected group. */
export interface AppView {
  /** All groups: the pinned ones first, the archived ones last, and otherwise the most recently active first. */
  readonly groups: readonly GroupCard[];
  /** The selected group; null for the start screen. */
  readonly selected: GroupRef | null;
  readonly settings: Settings;
  /** The locale of the system's regional settings, like `de-DE`. */
  readonly region: string;
  readonly capabilities: Capabilities;
  /** The window shares the screen with those of other peers (`--tile`). */
  readonly isTile?: true;
  readonly start: StartView;
  readonly nearby: NearbyView;
  readonly devices?: DevicesView;
  /** Absent if there is no direct chat, no unanswered invitation and no blocked person. */
  readonly direct?: DirectView;
  /** Absent if there is no invitation to a group, received or sent, and no warning. */
  readonly people?: PeopleView;
  /** Absent if there is no call, and nothing to say about the last one. */
  readonly calls?: CallsView;
  /** Present while anything that the user has done, in any group, has yet to leave this device. */
  readonly owed?: Debt;
  /** The groups that the user has left, and whose data stays because nobody can be reached. Absent if there is none. */
  readonly leaving?: readonly {
    readonly ref: GroupRef;
    readonly name: string;
    /** The user has cancelled joining, and the withdrawal has yet to leave. */
    readonly isJoin?: true;
  }[];
  /** A text for each thing that the user has asked for, and that has failed for good later; absent if there is none, or they are dismissed. */
  readonly failedJobs?: readonly string[];
  /** The groups whose page this computer serves to phones. Absent if there is none. */
  readonly servedGroups?: readonly GroupRef[];
  /** The id of the direct chat whose invitation is on screen. No group is selected then. */
  readonly shownInvitation?: string;
  /** Absent until a group is open. */
  readonly recovery?: RecoveryView;
  /** Null unless an update is known. */
  readonly update: AvailableUpdate | null;
  /** A text for each of the app's files that was found damaged; absent if there is none, or the user has dismissed them. */
  readonly damage?: readonly string[];
  /** Why a file of state is not saved; absent while all are. */
  readonly unsaved?: UnsavedCause;
  /**
   * A counter that invalidates the listings across groups (saved messages, search): the renderer reloads them when it
   * changes. Absent until the first change.
   */
  readonly listingVersion?: number;
  /** The page from which this app can be downloaded; absent if this build has none. */
  readonly download?: string;
  /** The relays of the club servers that the user's groups use; absent if there are none. */
  readonly clubRelays?: readonly string[];
}

/** How a person appears in the group where a direct chat began. */
export interface ChatProfile {
  readonly name: string;
  readonly colour: number;
  /** The picture's record in that group; absent unless its file is on this disk. */
  readonly picture?: MessageId;
}

export interface FirstText {
  readonly text: string;
  readonly sentAt: number;
}

/** A direct chat, as seen from the shared group in which it began. The inherited `ChatProfile` fields describe the other person. */
export interface DirectChatView extends ChatProfile {
  /** The chat's origin, hex. */
  readonly chat: string;
  /** The group where it began. */
  readonly group: GroupRef;
  readonly own: ChatProfile;
  /** The other person's first messages, which came with the invitation. Shown until the chat is open on this device. */
  readonly texts: readonly FirstText[];
}

export interface DirectView {
  /** The invitations that the user has not answered. */
  readonly invitations: readonly DirectChatView[];
  /** The chats in the group list. */
  readonly chats: readonly DirectChatView[];
  readonly blocked: readonly { readonly group: GroupRef; readonly person: PersonKey }[];
}

/** A version of the app that is newer than this one. */
export interface AvailableUpdate {
  readonly version: string;
  /** The first points of the release notes. */
  readonly news: readonly string[];
  /** The app can install it; otherwise the user must download it. */
  readonly isReady: boolean;
}

/** The contents of an invite link. */
export interface InviteLinkInfo {
  /** Hex. */
  readonly groupId: string;
  /** The group's name according to the link; may be empty. */
  readonly groupName: string;
  /** The inviter's name according to the link; may be empty. */
  readonly inviterName: string;
  readonly seeds: readonly string[];
  /** Joining contacts the mailbox relays that the link names. */
  readonly usesMailbox?: true;
  readonly usesClubServer?: true;
  /** The club has moved to this server, so the invitee may be a member already. */
  readonly isMovedClub?: true;
  /** The name of the club server whose first admin's link this may be. */
  readonly newServer?: string;
  /** The user's existing group that the invite is for; null if the user is not a member, or must rejoin. */
  readonly existingGroup: GroupRef | null;
  /** The user is cut off from `existingGroup`, and the link has the relays that lead back to it. */
  readonly leadsBack?: true;
}

/** A group's lifecycle phase. */
export type GroupPhase =
  | { readonly kind: 'opening' }
  | {
      /** The peer is dialling a seed address; `hint` tells the user what does not respond. The user can cancel. */
      readonly kind: 'joining';
      readonly joinLabel: string;
      /** From the invite link; the names may be empty. The invite expires at `until`, or never if that is 0. */
      readonly invited?: {
        readonly inviterName: string;
        readonly groupName: string;
        readonly until?: number;
        readonly isByServer?: true;
        readonly asks?: true;
      };
      readonly hint: string | null;
      /** A member's screen shows the user's invite request, with this number. Empty while the request is lost, and sent again. */
      readonly requestNumber?: string;
      /** Why dialling that address failed; absent until a failure is known. */
      readonly joinFailure?: JoinFailureCause;
      /** `hint` is about this computer or its network, so no member can fix it. */
      readonly isLocalProblem?: true;
      /**
       * The join request goes by mail. `posting`: no relay has it yet. `checking`: a relay has it, and the peer looks
       * for a welcome. `posted`: there is no welcome yet. `refused`: the invite is no longer valid. There is no
       * `hint` then.
       */
      readonly mail?: 'posting' | 'checking' | 'posted' | 'refused';
      /** Why the join request can't go by mail. There is no `hint` then. */
      readonly server?: ServerFinding;
      /** This is a browser, and an admin has forbidden browsers. */
      readonly isForbidden?: true;
      /** A member says that the group has no room for another device. */
      readonly isFull?: true;
      /** This app or a member's must update first; `hint` says which. */
      readonly needsUpdate?: true;
      /** With an invite that asks: what a member has replied. */
      readonly approval?: OwnApproval;
      readonly notified?: readonly string[];
      readonly willNotify?: true;
      readonly otherGreetings?: readonly GuestGreeting[];
    }
  | {
      readonly kind: 'open';
      readonly self: PeerProfile;
      /** This device's public key. */
      readonly key: PeerKey;
      /** The user, if this is a linked device. */
      readonly person?: PersonKey;
      readonly origin: string;
      /** The device that forked the group without this peer. This peer may follow the fork. */
      readonly forkedBy?: PeerKey;
    }
  | { readonly kind: 'ended'; readonly error: PeerError | null };

export type JoiningPhase = Extract<GroupPhase, { readonly kind: 'joining' }>;

/** Whether an address leads to this computer or to an unrelated peer. Private addresses repeat across networks. */
export function leadsToWrongHost(joinFailure: JoinFailureCause | undefined): boolean {
  return joinFailure === 'own-address' || joinFailure === 'other-group';
}

/** Whether an invite is for a different network than this computer's. */
export function isForOtherNetwork({ joinFailure, invited, isLocalProblem }: JoiningPhase): boolean {
  return invited !== undefined && isLocalProblem !== true && leadsToWrongHost(joinFailure);
}

/** Whether joining needs a new invite, because the current invite was refused or is for another network. */
export function needsInvitation(phase: JoiningPhase): boolean {
  if (phase.approval !== undefined) return phase.approval !== 'recorded';
  return phase.mail === 'refused' || phase.isFull === true || isForOtherNetwork(phase);
}

/** Whether joining is blocked by something other than all members being offline. */
export function isStuck({ joinFailure = 'silent', isLocalProblem }: JoiningPhase): boolean {
  return isLocalProblem === true || !['silent', 'kept-away', 'joining'].includes(joinFailure);
}

/** The extent of a conversation's final part, and some of its rows. */
export interface ConversationRows {
  /**
   * Generation id of the row indexes: they are valid only while it stays the same. A new generation comes with its
   * own snapshot.
   */
  readonly rowGeneration: number;
  /** The view has only this topic's rows, with their own indexes. Absent in the all-topics view. */
  readonly topic?: TopicId;
  /** The topics that the all-topics view leaves out; absent if there are none. */
  readonly muted?: readonly TopicId[];
  /** The last sequence number that the view covers. */
  readonly seq: Seq;
  /** The index of the last row; 0 if there is none. */
  readonly rowCount: RowIndex;
  /** Protocol events since the last row. */
  readonly protocolEventsAfter: ProtocolSummary | null;
  /** Of the whole group, also in a topic's view. */
  readonly leaderChange?: LeaderChange | undefined;
  /** Ordered by row index. */
  readonly rows: readonly Row[];
}

/** The other members' presence, as far as they share it. */
export interface PresenceView {
  readonly typing: readonly PeerKey[];
  /** Read receipts: each device's `ReadMarks.readTo`. */
  readonly readReceipts: Readonly<Record<PeerKey, Seq>>;
  /** Each device's `ReadMarks.readIn` (shared/read-marks.ts). */
  readonly readIn?: Readonly<Record<PeerKey, Readonly<Record<TopicId, Seq>>>>;
  /**
   * Read receipts for pending messages: for each device, the newest of the user's messages that it has displayed before
   * the message was final.
   */
  readonly readOwnTo?: Readonly<Record<PeerKey, MessageId>>;
  /** Each member's last-seen state, persisted across restarts. */
  readonly lastSeen: Readonly<Record<PeerKey, LastSeen>>;
  /** The members that currently receive this peer's protocol trace. */
  readonly traceSubscribers: readonly PeerKey[];
}

/** When a member was last connected, directly or to another peer, and how much of the log they had. */
export interface LastSeen {
  /** Milliseconds since 1970. */
  readonly at: number;
  /** The last sequence number that they had as final, though perhaps not yet on disk. */
  readonly storedTo: Seq;
  /** The last sequence number that they have confirmed to be on their disk. Kept up to date only for the user's own messages. */
  readonly confirmedTo?: Seq | undefined;
  /** The user's messages that they have confirmed or read while those were pending. */
  readonly holds?: readonly MessageId[] | undefined;
  /**
   * When this app last had a sign of life from the member: directly, through another member, or by receiving a message
   * of theirs, however old. Milliseconds since 1970; absent if there was none.
   */
  readonly aliveAt?: number | undefined;
  /** When they last wrote a record, sent a read mark by mail, or were online through another member. Milliseconds since 1970. */
  readonly activeAt?: number | undefined;
}

/** The target of a draft: a message that it replies to or edits. */
export type DraftTarget = Inferred<typeof draftTarget>;

/** Which of a group's drafts is meant: that of a thread, else that of a topic, else that of the view of all topics. */
export interface DraftScope {
  readonly topic?: TopicId | undefined;
  /** The message that the thread begins with. */
  readonly thread?: MessageId | undefined;
}

export interface StoredDraft {
  readonly text: string;
  readonly target: DraftTarget | null;
}

/** Everything that a window needs to draw one group, also after a reload. */
export interface GroupSnapshot {
  readonly phase: GroupPhase;
  readonly status: PeerStatus | null;
  /** Includes the newest rows. */
  readonly conversation: ConversationRows;
  /** The pending messages, in their current order. */
  readonly pending: readonly PendingMessage[];
  readonly presence: PresenceView;
  /** Absent unless the group uses the mailbox. */
  readonly deliveries?: readonly MailDelivery[];
  /** The user's safety checks on this device. */
  readonly comparisons: readonly Comparison[];
  /** The group's saved messages; absent if there are none. */
  readonly bookmarks?: readonly MessageId[];
  /** Absent if there are none. */
  readonly reminders?: MessageReminders;
  /** Unsent text of the composer in the conversation's topic. */
  readonly draft: string;
  readonly draftTarget: DraftTarget | null;
  /** Absent if no thread has a draft. */
  readonly threadDrafts?: readonly (StoredDraft & { readonly thread: MessageId })[];
  /** Null if the user has never viewed this group here. */
  readonly unread: Unread | null;
  /** Missing while the group has no topics. */
  readonly topicUnread?: TopicUnreadState;
  /** A warning that arrived while another group was selected; it is delivered once. */
  readonly warning: PeerError | null;
}

export type Theme = 'system' | 'light' | 'dark';

/** Zoom levels, percent. */
export const TEXT_SIZES = [75, 90, 100, 110, 125, 150, 175, 200] as const;

/** Choices for the disk quota of all groups' files, gigabytes. */
export const FILE_QUOTAS_GB = [1, 5, 10, 50, 100, 500] as const;

/** The disk usage of files, as the settings show it. */
export interface FileUsage {
  readonly bytes: number;
  /** The quota is reached and no file can be evicted, so new files are downloaded only on request. */
  readonly isFull: boolean;
}

export type Settings = Inferred<typeof settings>;

export interface LinkPreviewData {
  readonly title: string;
  /** The site's name; empty if the page gives none. */
  readonly site: string;
  /**
   * The site's original image, at most 5 MB; empty if there is none. Members receive only the renderer's redrawn copy.
   */
  readonly picture: Uint8Array;
}

export const DEFAULT_SETTINGS: Settings = {
  language: 'system',
  theme: 'system',
  statusPanel: true,
  showsProtocol: false,
  notifications: 'all',
  notificationPreviews: true,
  typingIndicators: true,
  readReceipts: true,
  shareProtocol: false,
  nearby: true,
  inviteRequests: true,
  spelling: true,
  linkPreviews: false,
  keepRunning: true,
  startAtLogin: false,
  alwaysOn: null,
  textSize: 100,
  diskQuotaGb: 10,
};

/**
 * The conversation's current state with its new and changed rows. Of a large batch only the newest rows are included.
 */
export interface RowsUpdate extends ConversationRows {
  /** Messages that were shown as pending, and now have their final rows. */
  readonly projected: readonly MessageId[];
  /** New messages from other members that are omitted from `rows`; null if there are none. */
  readonly skipped: SkippedRows | null;
  /** Entries up to this sequence number became final before this peer had caught up. */
  readonly caughtUpAt: Seq;
  /** Entries up to here are not new even if they arrive now: the user has read them, or had not joined yet. */
  readonly unreadAfterSeq?: Seq;
  /** New and changed rows that this view leaves out, with their indexes in the whole conversation. Absent if there are none. */
  readonly elsewhere?: readonly Row[];
  /** A message was moved into or out of the view, so all rows not included here must be reloaded. */
  readonly isShifted?: boolean;
  /** The former indexes, ascending, of the rows that have left the view, if the shift is nothing else. */
  readonly removed?: readonly RowIndex[];
  /** The same change in the thread that `selectThread` has named. */
  readonly inThread?: ThreadUpdate;
}

export interface ThreadUpdate extends Pick<ConversationRows, 'rowCount' | 'rows'> {
  readonly thread: MessageId;
  /** This is the first update since the thread was selected, or the view was rebuilt. */
  readonly isRenumbered: boolean;
  readonly isShifted: boolean;
}

/** The selected group's events, as kind → payload. For other groups only the cards are updated. */
interface GroupEvents {
  'phase-changed': GroupPhase;
  /** The user's message is on disk, and is shown as pending at once. */
  'message-durable': PendingMessage;
  /** Pending messages that got a provisional position, came by mail, or are detached. */
  'message-pending': readonly PendingMessage[];
  'rows-changed': RowsUpdate;
  /** The window gets it without `topics`. */
  'status-changed': PeerStatus;
  'topics-changed': TopicsUpdate;
  'presence-changed': PresenceView;
  /** The mail delivery state of the user's recent messages. Replaces the earlier list. */
  'deliveries-changed': readonly MailDelivery[];
  /** A file's download has progressed, or the file was removed. */
  'file-changed': FileState;
  /** The user has read on another device; this many messages are still unread. */
  'read-elsewhere': number;
  'list-notice': ListNotice;
  /** The group's saved messages. Replaces the earlier list. */
  'bookmarks-changed': readonly MessageId[];
  /** Replaces the earlier ones. */
  'reminders-changed': MessageReminders;
  'error-reported': PeerError;
  /** The user has clicked this message's notification. */
  'notification-clicked': MessageId;
}

/** Something that happened in one group. */
export type GroupEvent = {
  readonly [Kind in keyof GroupEvents]: {
    readonly kind: Kind;
    readonly payload: GroupEvents[Kind];
  };
}[keyof GroupEvents];

/** Every event that the renderer receives. */
export type RendererEvent =
  /** Emitted at most once per frame. */
  | { readonly kind: 'app-changed'; readonly payload: AppView }
  /** A command from the native menu, which the renderer runs. */
  | { readonly kind: 'command-chosen'; readonly payload: UiCommand }
  /** Something has happened in a group that is not selected. It is emitted once after each snapshot of that group. */
  | { readonly kind: 'group-changed'; readonly group: GroupRef; readonly payload: null }
  | (GroupEvent & { readonly group: GroupRef });
