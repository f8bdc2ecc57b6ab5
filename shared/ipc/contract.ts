/**
 * What crosses between the page and the app: everything that the page draws, and everything that it hears. What it may ask
 * stands in requests.ts. The app is in all of its groups at once, so whatever concerns a conversation names its group.
 */
import type { Command } from '../ui-commands.ts';
import type {
  DeadEnd,
  FileState,
  MessageId,
  NodeError,
  NodeStatus,
  PeerId,
  PeerKey,
  PersonKey,
  Seq,
  TopicId,
  WaitingMessage,
} from '../model.ts';
import type { LanguageChoice } from '../i18n/texts.ts';
import type { Place, ProtocolRun, Row } from '../view/row.ts';
import type { Mark } from '../view/search-text.ts';
import type { Turn } from '../view/seats.ts';

/** Which group of this app: the name of its data folder. It stays whatever happens to ids and names. */
export type GroupRef = string;

/** A form field that an error belongs to; null when it concerns the whole card. */
export type FormField =
  | 'seed'
  | 'invite'
  | 'code'
  | 'groupName'
  | 'name'
  | 'id'
  | 'host'
  | 'port'
  | null;

/** Why a form was refused, in words a person can act on. */
export interface FormError {
  readonly field: FormField;
  readonly code: string;
  readonly message: string;
  /** A free port to offer when the chosen one is taken. */
  readonly freePort?: number;
}

/** This peer's id and name in a group, and where it listens. */
export interface Identity {
  readonly id: PeerId;
  readonly name: string;
  readonly host: string;
  readonly port: number;
}

/** What both ways of the first card ask for. */
export interface NewIdentity extends Omit<Identity, 'id'> {
  /** Null: the app picks one. */
  readonly id: PeerId | null;
}

/** Starting a group. */
export interface StartForm extends NewIdentity {
  /** What the group is called, for everybody; empty if it has no name yet. */
  readonly groupName: string;
}

/** Joining needs either an invite link, or a seed address with a code unless an own peer on this machine belongs to the group. */
export interface JoinForm extends NewIdentity {
  /** `host:port` or `id:host:port`; empty when an invite is given. */
  readonly seed: string;
  /** Invite link; empty when a seed is given. */
  readonly invite: string;
  /** A code that a member has read out; empty if another peer of this user on this machine belongs to the group. */
  readonly code: string;
}

/** What the first card shows. */
export interface StartView {
  readonly proposed: NewIdentity;
  /** Invite that came from outside the app (a `lockstep://` link); empty if none. */
  readonly invite: string;
  /** It was found on the clipboard, when the app started for the first time. */
  readonly isCopied: boolean;
  /** Why the last attempt came back to this card. */
  readonly error: FormError | null;
  readonly version: string;
}

/** Where the people are whom this app's user invites: in the same network, or anywhere else. */
export type Friends = 'here' | 'elsewhere';

/** A group as the list of groups shows it. */
export interface GroupCard {
  readonly ref: GroupRef;
  /** Group id, hex, the same for all members; empty before it is known. */
  readonly group: string;
  /** Without a name of its own, the names of the others in it. */
  readonly name: string;
  readonly state: Phase['kind'];
  /** One short sentence when something is wrong. */
  readonly trouble: string | null;
  readonly newest: NewestMessage | null;
  /** Messages of others that nobody has looked at here. The page itself knows better for the selected group. */
  readonly unread: number;
  /** So many of them call the reader. */
  readonly calls: number;
  /** Which of its messages the system announces; null: as the settings say. */
  readonly announced: Announced | null;
  readonly hasDraft: boolean;
  /** The topics with unsent text, null for the view of all topics; missing without any. */
  readonly draftTopics?: readonly (TopicId | null)[];
  /** The topic that comes on screen with the group; missing for the view of all topics. */
  readonly shownTopic?: TopicId;
  /** Messages that go out when the group has let this user in; missing without any. */
  readonly early?: readonly string[];
  /** Missing while the group has no topics. */
  readonly topics?: TopicsHere;
  /** Whom its invitations have to reach; null before somebody has said it. */
  readonly friends: Friends | null;
  /** When this app first opened it, milliseconds since 1970. */
  readonly joinedAt: number;
}

/** The topics of a group, as this user reads them. */
export interface TopicsHere {
  /** Unread messages, for those topics that have any. */
  readonly unread: Readonly<Record<TopicId, number>>;
  /** Their messages count for the group, and are announced, only if they call the reader. */
  readonly muted: readonly TopicId[];
}

/** News of a list for this app's user. */
export interface ListTurn {
  /** The list, and its number. */
  readonly message: MessageId;
  readonly seq: Seq;
  readonly question: string;
  readonly turn: Turn;
}

/** The last thing that was said in a group. */
export interface NewestMessage {
  readonly author: string;
  readonly isSelf: boolean;
  readonly text: string;
  /** The author's wall clock, milliseconds since 1970. */
  readonly sentAt: number;
}

/** What the app knows of others in the same network. */
export interface NearbyView {
  /** Groups that can be asked to join. */
  readonly groups: readonly { readonly id: string; readonly name: string }[];
  /**
   * The system asks people before a program may hear others in the network. So Lockstep looks for groups when somebody wants
   * that. Null: it looks for them by itself.
   */
  readonly search: 'possible' | 'running' | null;
  /** The group that was asked last. `number` stands on the member's screen, too; empty until somebody answers. */
  readonly asked: {
    readonly id: string;
    readonly name: string;
    readonly number: string;
    readonly state: 'waiting' | 'refused' | 'no-answer';
  } | null;
  /** Groups of this app that others in this network see, and until when, milliseconds since 1970. */
  readonly visible: readonly { readonly group: GroupRef; readonly until: number }[];
  /** Somebody who wants to join one of them. */
  readonly asker: {
    readonly id: number;
    readonly group: GroupRef;
    readonly name: string;
    readonly number: string;
  } | null;
}

export const NOBODY_NEARBY: NearbyView = {
  groups: [],
  search: null,
  asked: null,
  visible: [],
  asker: null,
};

/** What the whole app shows, whichever group is selected. */
export interface AppView {
  /** All groups of this app, the one where something was said last first. */
  readonly groups: readonly GroupCard[];
  /** Whose conversation is on screen; null for the first card. */
  readonly selected: GroupRef | null;
  readonly settings: Settings;
  /** The locale of the system's regional settings, like `de-DE`. */
  readonly region: string;
  /** The window shares the screen with those of other peers (`--tile`). */
  readonly isTile?: true;
  readonly start: StartView;
  readonly nearby: NearbyView;
  /** Null while none is known. */
  readonly update: Update | null;
}

/** A version of the app that is newer than this one. */
export interface Update {
  readonly version: string;
  /** What is new in it, in a few lines. */
  readonly news: readonly string[];
  /** The app can start it. Else somebody has to fetch it. */
  readonly isReady: boolean;
}

/** What an invite link says. */
export interface Invitation {
  /** Group id, hex. */
  readonly group: string;
  /** What the group is called, as the link says; empty if it says nothing. */
  readonly name: string;
  /** Who has made it, as the link says; empty if it says nothing. */
  readonly by: string;
  readonly seeds: readonly string[];
  /** The group of this app that it leads to; null if this app is not in it, or has to join it anew. */
  readonly known: GroupRef | null;
}

/** How far one group is. */
export type Phase =
  | { readonly kind: 'opening' }
  | {
      /** Dialling a seed; `notice` says what is not answering. Cancel is possible. */
      readonly kind: 'joining';
      readonly target: string;
      /** Who has made the invitation, and what it calls the group; each empty if it does not say. It ends at `until`, or never if that is 0. */
      readonly invited?: { readonly by: string; readonly to: string; readonly until?: number };
      readonly notice: string | null;
      /** Where that address leads; missing while nothing is known of one. */
      readonly deadEnd?: DeadEnd;
      /** What `notice` says is wrong with this computer or its network. So no member can help. */
      readonly isHere?: true;
    }
  | {
      readonly kind: 'open';
      readonly self: Identity;
      /** The author of one's own messages. */
      readonly key: PeerKey;
      readonly group: string;
      /** This member has gone on with the group and without this peer, which may come along. */
      readonly goneOnBy?: PersonKey;
    }
  | { readonly kind: 'ended'; readonly error: NodeError | null };

export type Joining = Extract<Phase, { readonly kind: 'joining' }>;

/** Whether an address leads to this computer or to a stranger. Many networks have the same addresses. */
export function isAstray(deadEnd: DeadEnd | undefined): boolean {
  return deadEnd === 'itself' || deadEnd === 'others';
}

/** Whether an invitation is for another network than that of this computer. */
export function isTooFar({ deadEnd, invited, isHere }: Joining): boolean {
  return invited !== undefined && isHere !== true && isAstray(deadEnd);
}

/** Whether something else is in the way than that no member has the app open. */
export function isStuck({ deadEnd = 'silent', isHere }: Joining): boolean {
  return isHere === true || (deadEnd !== 'silent' && deadEnd !== 'joining');
}

/** Where the final part of a conversation ends, and some of its rows. */
export interface ConversationView {
  /** Places mean something within one numbering only. A new one comes with a snapshot of its own. */
  readonly numbering: number;
  /** It has only the rows of this topic, with places of their own. Missing where it has everything. */
  readonly topic?: TopicId;
  /** Entries up to this number are in it. */
  readonly seq: Seq;
  /** The place of the last row; 0 without any. */
  readonly places: Place;
  /** What has happened in the protocol since the last row. */
  readonly end: ProtocolRun | null;
  /** By their places. */
  readonly rows: readonly Row[];
}

/** Final messages of others that nobody has seen here. */
export interface Unread {
  readonly count: number;
  /** The first of them; null without any. */
  readonly first: Place | null;
  /** So many of them call the reader: they mention them, or answer what they have said. */
  readonly calls: number;
}

/** What is known of a final message beyond its row. */
export interface MessageDetails {
  /** Since when it is final on this computer, milliseconds since 1970; null if that was not seen. */
  readonly finalAt: number | null;
  /** Every text that it had, the first one first. */
  readonly versions: readonly Version[];
}

/** One text of a message, and when that was written by its author's clock, milliseconds since 1970. */
export interface Version {
  readonly text: string;
  readonly sentAt: number;
}

/** What a search finds. */
export interface Found {
  /** The newest first. */
  readonly hits: readonly Hit[];
  /** False while older messages are still being read: there may be more. */
  readonly isComplete: boolean;
}

/** One of them, and where in its text that stands which was looked for. */
export interface Hit {
  readonly row: Row;
  readonly marks: readonly Mark[];
}

/** What the others in a group do just now, as far as they show it. */
export interface PresenceView {
  readonly writing: readonly PersonKey[];
  /** The last number that each of them has seen. */
  readonly readTo: Readonly<Record<PersonKey, Seq>>;
  /** What is known of them from when they were here last, also from earlier starts of this app. */
  readonly lastSeen: Readonly<Record<PeerKey, LastSeen>>;
  /** Members who see just now how this app takes part in the protocol. */
  readonly seenBy: readonly PersonKey[];
}

/** When somebody was here last, and what they had then. */
export interface LastSeen {
  /** Milliseconds since 1970. */
  readonly at: number;
  /** Their disk had everything up to this number. */
  readonly storedTo: Seq;
  /**
   * When this app last had a sign of life of them: from themselves, from a member who heard them, or by something that they
   * had written at any time. Milliseconds since 1970; missing if there was none.
   */
  readonly aliveAt?: number | undefined;
}

/** What is being written, if it is more than a message by itself. */
export type Aim =
  | { readonly kind: 'reply'; readonly message: MessageId }
  | {
      readonly kind: 'edit';
      readonly message: MessageId;
      /** What the message says now. */
      readonly text: string;
      /** What it is to say, as far as that is typed. The unsent text of a new message lies below it. */
      readonly typed: string;
    };

/** Everything that a window needs to draw one group, also after a reload. */
export interface Snapshot {
  readonly phase: Phase;
  readonly status: NodeStatus | null;
  /** With the newest rows. */
  readonly conversation: ConversationView;
  /** Messages held and not final, in their present order. */
  readonly waiting: readonly WaitingMessage[];
  readonly presence: PresenceView;
  /** Members whose keys somebody has compared with them, on this computer. */
  readonly compared: readonly PersonKey[];
  /** Unsent text of the composer in the conversation's topic. */
  readonly draft: string;
  readonly aim: Aim | null;
  /** Null before anybody has looked at this group here. */
  readonly unread: Unread | null;
  /** A warning that came while another group was on screen; it is told once. */
  readonly notice: NodeError | null;
}

/** Forms of an exported conversation: a web page that works alone, plain text, JSON that proves itself. */
export type ExportForm = 'page' | 'text' | 'json';

/** Messages that the system announces: none, those that call the reader, or all. */
export type Announced = 'off' | 'calls' | 'all';

export type Theme = 'system' | 'light' | 'dark';

/** Sizes of everything in the window, percent. */
export const TEXT_SIZES = [75, 90, 100, 110, 125, 150, 175, 200] as const;

/** What the files of all groups may take together, gigabytes. */
export const FILE_ROOMS = [1, 5, 10, 50, 100, 500] as const;

/** What they take, as the settings show it. */
export interface FileRoom {
  readonly bytes: number;
  /** New files come only if somebody asks for them, because none can go. */
  readonly isFull: boolean;
}

export interface Settings {
  readonly language: LanguageChoice;
  readonly theme: Theme;
  readonly statusPanel: boolean;
  /** Elections and changes of the voters are lines in the conversation. */
  readonly protocol: boolean;
  /** Which messages the system announces, of groups that nobody looks at. Each group may say otherwise. */
  readonly notifications: Announced;
  /** Notifications show what was said and by whom, not only that something was. */
  readonly previews: boolean;
  /** Others see when this app's user is writing, and the reverse. */
  readonly showWriting: boolean;
  /** Others see how far this app's user has read, and the reverse. */
  readonly showReading: boolean;
  /** Members who look at the protocol see what happens at this app's peer. */
  readonly shareProtocol: boolean;
  /** The app finds members and visible groups in the same network, and is found there. */
  readonly nearby: boolean;
  /** Words that no dictionary has are marked while they are typed. */
  readonly spelling: boolean;
  /** Whoever writes a link is offered a preview of the page. For that the app asks the site, after a click. */
  readonly linkPreviews: boolean;
  /** Closing the window leaves no group: the app goes on in the tray, where the system has one. */
  readonly keepRunning: boolean;
  /** The app starts with the computer, without a window. */
  readonly startAtLogin: boolean;
  /**
   * The app does both of these, and keeps the computer awake while that has power: then the group has somebody who is always
   * there. Null before this was explained to anybody.
   */
  readonly alwaysOn: boolean | null;
  readonly textSize: (typeof TEXT_SIZES)[number];
  readonly fileRoom: (typeof FILE_ROOMS)[number];
}

/** How a page looks in the preview of a link. */
export interface PageLook {
  readonly title: string;
  /** What the site calls itself; empty if it does not say. */
  readonly site: string;
  /** As the site has it, at most 5 MB; empty if there is none. Only what the window draws of it is sent. */
  readonly picture: Uint8Array;
}

/** Before anybody has chosen anything. */
export const FIRST_SETTINGS: Settings = {
  language: 'system',
  theme: 'system',
  statusPanel: true,
  protocol: false,
  notifications: 'all',
  previews: true,
  showWriting: true,
  showReading: true,
  shareProtocol: false,
  nearby: true,
  spelling: true,
  linkPreviews: false,
  keepRunning: true,
  startAtLogin: false,
  alwaysOn: null,
  textSize: 100,
  fileRoom: 10,
};

/** The conversation as it is now, with the rows that are new or other than before. Of many new ones only the newest. */
export interface RowsChange extends ConversationView {
  /** What waited and is final now. */
  readonly settled: readonly MessageId[];
  /** New messages of others that are not among the rows; null if there are none. */
  readonly skipped: Skipped | null;
  /** Entries up to this number had become final among the others before this peer was in step with them again. */
  readonly missedTo: Seq;
  /** A message was moved into the topic or out of it: all rows that are not among these have to be loaded again. */
  readonly isShifted?: boolean;
}

/** Messages that came with so many others that only their number is told. */
export interface Skipped {
  readonly count: number;
  /** The place of the first of them. */
  readonly first: Place;
}

/** What happens in the selected group: kind → what. Of the others only the cards are told. */
interface GroupEvents {
  'phase-changed': Phase;
  /** Own message stored; shown as pending at once. */
  'message-accepted': WaitingMessage;
  'message-ordered': WaitingMessage;
  'rows-changed': RowsChange;
  'status-changed': NodeStatus;
  'presence-changed': PresenceView;
  /** More of a file has come, or it is gone. */
  'file-changed': FileState;
  'list-turned': ListTurn;
  'error-reported': NodeError;
  /** Somebody wants to see this message: they have clicked on its notification. */
  'message-wanted': MessageId;
}

/** Something that happened in one group. */
export type GroupEvent = {
  readonly [Kind in keyof GroupEvents]: {
    readonly kind: Kind;
    readonly payload: GroupEvents[Kind];
  };
}[keyof GroupEvents];

/** Everything that the page hears. */
export type PageEvent =
  /** At most once a frame. */
  | { readonly kind: 'app-changed'; readonly payload: AppView }
  /** In the app's menu; the page carries it out. */
  | { readonly kind: 'command-chosen'; readonly payload: Command }
  | (GroupEvent & { readonly group: GroupRef });
