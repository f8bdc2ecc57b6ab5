/**
 * The IPC requests, in one table per handler. Each has a name, an argument schema and an answer type. The preload bridge, the
 * main process's validation and the fake bridge of the tests are derived from it.
 *
 * Errors are values, because only an exception's message would survive IPC. Each request also defines its fallback
 * answer, used when the user is no longer in the group or the request cannot be handled.
 */
import type { Finding } from '../diagnostics/findings.ts';
import { PIXELS_MAX, REDUCED_BYTES_MAX } from '../files/attachment.ts';
import { FILE_CHUNK_BYTES } from '../files/chunks.ts';
import {
  INVITE_USES_MAX,
  type InviteView,
  type JoinCode,
  type MessageId,
  type PeerError,
  type PersonKey,
  type SafetyNumber,
  TIME_MAX,
  type TopicId,
} from '../model.ts';
import { PICTURE_BYTES_MAX } from '../record/group-info-limits.ts';
import { LIST_STYLES, OPTIONS_MAX } from '../record/list.ts';
import type { ServerProbe } from '../status/mailbox.ts';
import type { FileState } from '../status/peer.ts';
import { err, ok, type Result } from '../util/result.ts';
import type { RowIndex, Row } from '../view/row.ts';
import type { SeqGap } from '../view/seq-gap.ts';
import type {
  AppView,
  FileUsage,
  FormError,
  GroupSnapshot,
  InviteLinkInfo,
  LinkPreviewData,
  MessageDetails,
  RendererEvent,
  SearchResult,
} from './contract.ts';
import { LINK_ROUTES } from './devices.ts';
import { draftFile, type StoredDraftFile } from './draft-files.ts';
import { EMPTY_LISTING, GROUP_HITS_MAX, type MessageListing, BOOKMARKS_MAX } from './overview.ts';
import { type NewRecoveryFile, RECOVERY_FILE_BYTES_MAX, type RecoveryPreview } from './recovery.ts';
import {
  draftTarget,
  notificationLevel,
  bytes,
  fileMetadataFields,
  inviteReach,
  group,
  integer,
  joinForm,
  key,
  line,
  link,
  linkPreview,
  listOf,
  message,
  newOption,
  option,
  positiveInteger,
  settings,
  startForm,
  text,
  topic,
} from './schemas.ts';
import * as v from 'valibot';

/** Maximum pixels of an image copied to the clipboard. */
export const COPIED_PIXELS_MAX = 16_000_000;
const COPIED_BYTES_MAX = 4 * COPIED_PIXELS_MAX;

/** Longest text that can be copied, UTF-16 units; enough for a long conversation. */
export const COPIED_LENGTH_MAX = 16_000_000;

interface Request<Args, Answer> {
  readonly args: v.GenericSchema<unknown, Args>;
  /** The arguments include a `group`. */
  readonly isInGroup: boolean;
  readonly fallback: (why: string) => Answer;
}

function ask<Fields extends v.ObjectEntries, Answer>(
  fields: Fields,
  fallback: (why: string) => Answer,
): Request<v.InferOutput<v.StrictObjectSchema<Fields, undefined>>, Answer> {
  return { args: v.strictObject(fields), isInGroup: false, fallback };
}

function inGroup<Fields extends v.ObjectEntries, Answer>(
  fields: Fields,
  fallback: (why: string) => Answer,
) {
  return { ...ask({ group, ...fields }, fallback), isInGroup: true };
}

// An answer's type appears only as a type argument in the table, as in `orNull<FileState>`.
/* oxlint-disable typescript/no-unnecessary-type-parameters */
/** The fallback of a request without a result. */
const done = (): null => null;
const orNull = <Answer>(): Answer | null => null;
const orNone = <Item>(): readonly Item[] => [];
/** A value, or an error worded for the user. */
const outcome = <Value>(why: string): Result<Value, PeerError> =>
  err({ code: 'NOT_READY', message: why, fatal: false });
/** Like `outcome`, for a form, which shows the error at a field. */
const formOutcome = <Value>(why: string): Result<Value, FormError> =>
  err({ field: null, code: 'NOT_READY', message: why });
/** The fallback for answers that the renderer cannot do without: it shows the error and offers a retry. */
const orThrow = <Answer>(why: string): Answer => {
  throw new Error(why);
};
/* oxlint-enable typescript/no-unnecessary-type-parameters */

/** Handled by main/groups/opening/reachability.ts. */
export const REACHABILITY_REQUESTS = {
  /** Sets whether invites must work beyond the local network, and reopens the group if its network settings don't allow that. */
  setInviteReach: inGroup({ reach: inviteReach }, formOutcome<null>),
  /** Reopens the group listening on all interfaces. The choice persists. */
  listenOnAllInterfaces: inGroup({}, formOutcome<null>),
  /** Reopens the group with access over the internet on or off. The choice persists. */
  setNatTraversal: inGroup({ isOn: v.boolean() }, formOutcome<null>),
};

/** Handled by main/groups/session/turned-away.ts. */
export const TURNED_AWAY_REQUESTS = {
  /** Clears `GroupCard.turnedAway`: see `TURNED_AWAY_STATES`. */
  dismissTurnedAway: inGroup({ state: v.picklist(['answered', 'muted']) }, done),
};

/** Requests about a group, open or not; handled by main/groups/session/group-session.ts. */
export const GROUP_REQUESTS = {
  /** Retries opening a group that has ended. */
  reopenGroup: inGroup({}, formOutcome<null>),
  /** Restricts the conversation to one topic; null shows all. */
  showTopic: inGroup({ topic: v.nullable(topic) }, done),
  /** Replaces the group's notification level and its timed mute: see shared/mute.ts. */
  setNotificationLevel: inGroup(
    {
      notificationLevel: v.nullable(notificationLevel),
      mutedUntil: v.optional(integer(0, TIME_MAX)),
    },
    done,
  ),
  /** Runs the connectivity diagnostics, outbound and inbound. Takes a few seconds. */
  runDiagnostics: inGroup({}, orNone<Finding>),
  /**
   * Forks the group without members who never return (`create`), or follows another member's fork (`follow`). Reopens the
   * group.
   */
  forkGroup: inGroup({ how: v.picklist(['create', 'follow']) }, formOutcome<null>),
};

/** Read state of a group; handled by main/groups/reading/read-state.ts. */
export const READ_STATE_REQUESTS = {
  /** Marks everything up to `seq`, and all pending messages, as read; with `topic`, only that topic's messages. */
  markRead: inGroup({ seq: integer(0, Number.MAX_SAFE_INTEGER), topic: v.optional(topic) }, done),
  /** Marks everything up to `seq`, and the pending messages up to `pending`, as read. Answers how many stay unread. */
  markPartlyRead: inGroup(
    { seq: integer(0, Number.MAX_SAFE_INTEGER), pending: v.optional(message) },
    orNull<number>,
  ),
  /** While joining: the user has read the other guests' greetings up to the time `until`. */
  markGreetingsRead: inGroup({ until: integer(0, Number.MAX_SAFE_INTEGER) }, done),
  muteTopic: inGroup({ topic, isMuted: v.boolean() }, done),
};

/** Handled by main/groups/session/group-list-preferences.ts. */
export const GROUP_LIST_REQUESTS = {
  /** Pinning a group unarchives it. */
  pinGroup: inGroup({ isOn: v.boolean() }, done),
  /** Archiving a group unpins it. */
  archiveGroup: inGroup({ isOn: v.boolean() }, done),
  /** With `isOn`, marks the group as unread; without, marks all of it as read. */
  markUnread: inGroup({ isOn: v.boolean() }, done),
};

/** Handled by main/groups/session/bookmarks.ts. */
export const BOOKMARK_REQUESTS = {
  /** Adds or removes a bookmark. False if there are `BOOKMARKS_MAX` already. */
  bookmarkMessage: inGroup({ message, isOn: v.boolean() }, (): boolean => true),
};

/** Direct chats; handled by main/groups/direct/direct-service.ts. */
export const DIRECT_REQUESTS = {
  /** Selects the direct chat with a member of this group. If none exists, accepts that member's invitation or starts a new chat. */
  openDirectChat: inGroup({ who: key }, outcome<null>),
  /** Answers an invitation to a direct chat. Its sender gets no reply, and only sees whether the user joins. */
  answerChatInvitation: ask(
    { chat: line, answer: v.picklist(['accept', 'ignore', 'block']) },
    outcome<null>,
  ),
  unblock: inGroup({ who: key }, outcome<null>),
};

const recoveryFile = bytes(RECOVERY_FILE_BYTES_MAX);

/** The recovery file; handled by main/groups/recovery/recovery-service.ts. */
export const RECOVERY_REQUESTS = {
  /** Recomputes `AppView.recovery`. */
  checkRecovery: ask({}, done),
  makeRecoveryFile: ask({}, outcome<NewRecoveryFile>),
  /** If the user has saved the new recovery file, revokes all others; otherwise revokes the new one. */
  keepRecoveryFile: ask({ isKept: v.boolean() }, done),
  /** Revokes the invites of the user's recovery files; with `keepsOwn`, except those of this device's file. */
  revokeRecoveryFiles: ask({ keepsOwn: v.boolean() }, done),
  dismissRecoveryNotice: ask({ notice: v.picklist(['offer', 'refused']) }, done),
  /** Previews a recovery file offline. Without `words` it only validates the file, and returns null. */
  readRecoveryFile: ask(
    { file: recoveryFile, words: v.nullable(line) },
    outcome<RecoveryPreview | null>,
  ),
  /** Joins the file's groups in the background. With `retires` it retires the user's other devices there. */
  restoreFromFile: ask({ file: recoveryFile, words: line, retires: v.boolean() }, outcome<null>),
  /** Reopens a group that has ended with ID_IN_USE as another device of the user. */
  reopenAsNewDevice: inGroup({}, outcome<null>),
};

/** The user's own devices; handled by main/groups/devices/device-service.ts. Progress shows in `AppView.devices`. */
export const DEVICE_REQUESTS = {
  /** Makes a pairing link for one new device, in place of an earlier one. */
  offerPairingLink: ask({ route: v.picklist(LINK_ROUTES) }, done),
  /** Confirms the device that shows this number, which then gets the user's groups. */
  confirmDevice: ask({ number: line }, done),
  /**
   * Opens a pairing link or device links, and asks the user to confirm that they come from a device of their own. Makes
   * no connection.
   */
  beginLinking: ask({ link }, formOutcome<null>),
  /** Accepts the link that `beginLinking` has shown, and names this device. */
  acceptLinking: ask({ name: line }, done),
  /** Cancels the linking in progress, or dismisses its result, on either device. */
  endLinking: ask({}, done),
  /** Gives the user's other devices the groups that this one had before it was linked. */
  shareGroups: ask({}, done),
  renameDevice: ask({ name: line }, done),
  /** Retires other devices of the user in all groups. */
  retireDevices: ask({ ids: listOf(line, 256) }, outcome<null>),
  /** Starts or stops retiring this device: it leaves each group once another device has caught up there. */
  retireSelf: ask({ isOn: v.boolean() }, done),
};

/** Queries across all groups; handled by main/groups/overview/message-listings.ts. */
export const LISTING_REQUESTS = {
  /** The saved messages, the last saved first. */
  getBookmarks: ask({ limit: integer(1, BOOKMARKS_MAX) }, (): MessageListing => EMPTY_LISTING),
  /** Like `search`, in all groups and with their pending messages; the last written first. */
  searchAllGroups: ask(
    { query: line, limit: integer(1, GROUP_HITS_MAX) },
    (): MessageListing => EMPTY_LISTING,
  ),
};

/** A group's mailbox; handled by main/groups/mailbox/mailbox-setup.ts. */
export const MAILBOX_REQUESTS = {
  /**
   * Probes relays, and sets those that pass as the group's relays, which switches the mailbox on. `own`: addresses as
   * the user typed them, all of which must pass; null for the app's default candidates. Admins only. Takes several
   * seconds.
   */
  chooseRelays: inGroup({ own: v.nullable(line) }, outcome<null>),
  /** Switches the mailbox off for all members, and withdraws its file servers. Admins only. */
  switchMailboxOff: inGroup({}, outcome<null>),
  /**
   * Probes file servers and sets them as the group's: the addresses in `own`, or for null the app's default candidates.
   * Admins only, while the mailbox is on.
   */
  chooseFileServers: inGroup({ own: v.nullable(line) }, outcome<null>),
  /** Records that the group uses no file servers, which also declines their offer. Admins only. */
  switchFileServersOff: inGroup({}, outcome<null>),
  /** Keeps this app out of the group's mailbox, or lets it in again. The choice persists. */
  setMailboxOptOut: inGroup({ isOut: v.boolean() }, outcome<null>),
  dismissMailboxPrompt: inGroup({}, done),
  /** Tests whether the group's relays store and return an event. Also works while joining. */
  probeRelays: inGroup({}, orNone<ServerProbe>),
};

/** Message commands in an open group; handled by main/peer/commands/message-commands.ts. */
export const MESSAGE_REQUESTS = {
  /** Forwards a text from another group. Names in it do not become mentions. */
  forwardText: inGroup({ text }, outcome<MessageId>),
  /** Sends a list; the text is its question. */
  sendList: inGroup(
    {
      text,
      style: v.picklist(LIST_STYLES),
      isSingle: v.boolean(),
      options: listOf(v.strictObject(newOption), OPTIONS_MAX),
      topic: v.optional(topic),
    },
    outcome<MessageId>,
  ),
  /** Edits one of the user's messages. */
  editMessage: inGroup({ message, text }, outcome<MessageId>),
  /** Adds a link preview to one of the user's messages. */
  addLinkPreview: inGroup({ message, preview: linkPreview }, outcome<MessageId>),
  /** Adds or removes an emoji reaction. */
  react: inGroup({ message, emoji: line, isOn: v.boolean() }, outcome<MessageId>),
  /** Deletes one of the user's messages for all members. */
  deleteMessage: inGroup({ message }, outcome<MessageId>),
  /** Hides or unhides a message for all members. Admins only. */
  hideMessage: inGroup({ message, isHidden: v.boolean() }, outcome<MessageId>),
};

/** List commands in an open group; handled by main/peer/commands/list-commands.ts. */
export const LIST_REQUESTS = {
  /** Selects or deselects an option for the user. */
  pick: inGroup({ message, option, isOn: v.boolean() }, outcome<MessageId>),
  /** Adds an option to one of the user's lists. */
  addOption: inGroup({ message, ...newOption }, outcome<MessageId>),
  /** Closes a list. Its author or an admin only. */
  closeList: inGroup({ message }, outcome<MessageId>),
};

/** Topic commands in an open group; handled by main/peer/commands/topic-commands.ts. */
export const TOPIC_REQUESTS = {
  /** Returns the topic with this name, creating it if necessary. */
  openTopic: inGroup({ name: line }, outcome<TopicId>),
  /** Renaming and closing are for admins and the topic's creator only. */
  renameTopic: inGroup({ topic, name: line }, outcome<MessageId>),
  closeTopic: inGroup({ topic, isClosed: v.boolean() }, outcome<MessageId>),
  /** Moves a message to a topic, or out of any for null. Its author or an admin only. */
  moveMessage: inGroup({ message, topic: v.nullable(topic) }, outcome<MessageId>),
};

/** Pins, the description and pictures in an open group; handled by main/peer/group-info/info-commands.ts. */
export const GROUP_INFO_REQUESTS = {
  /** Renames the group for all members. */
  renameGroup: inGroup({ name: line }, outcome<MessageId>),
  /** Changes the user's name in the group. */
  renameSelf: inGroup({ name: line }, outcome<MessageId>),
  pinMessage: inGroup({ message, isOn: v.boolean() }, outcome<MessageId>),
  /** An empty text removes the description. */
  setGroupDescription: inGroup({ text }, outcome<MessageId>),
  /** Replaces the user's or the group's picture; null removes it. */
  setPicture: inGroup(
    { of: v.picklist(['self', 'group']), bytes: v.nullable(bytes(PICTURE_BYTES_MAX)) },
    outcome<MessageId>,
  ),
  /** Restricts pins, the description and the group's picture to admins, or lifts that restriction. Admins only. */
  restrictInfo: inGroup({ isOn: v.boolean() }, outcome<MessageId>),
};

/** Membership commands in an open group; handled by main/peer/commands/membership-commands.ts. */
export const MEMBERSHIP_REQUESTS = {
  /** Revokes an invite. Its creator or an admin only. */
  revokeInvite: inGroup({ invite: key }, outcome<MessageId>),
  /** Creates a single-use join code, which is used together with this computer's address. */
  makeJoinCode: inGroup({}, outcome<JoinCode>),
  /**
   * Removes a member permanently. Admins only. With `revokesInvites` it revokes all open invites, since the member may
   * hold any of them; otherwise only the one that they joined with.
   */
  removeMember: inGroup({ who: key, revokesInvites: v.optional(v.boolean()) }, outcome<MessageId>),
  /** Grants or revokes the admin role. Admins only. */
  setAdmin: inGroup({ who: key, isAdmin: v.boolean() }, outcome<MessageId>),
  /** Allows or forbids browser members (learners). Admins only. */
  allowBrowsers: inGroup({ isAllowed: v.boolean() }, outcome<MessageId>),
};

/** Invites to an open group; handled by main/groups/open-group/group-invites.ts. */
export const INVITE_REQUESTS = {
  makeInvite: inGroup(
    { until: integer(0, TIME_MAX), uses: integer(0, INVITE_USES_MAX) },
    outcome<InviteView>,
  ),
  /** All members' valid invites, oldest first; null while the group is not open. */
  getInvites: inGroup({}, orNull<readonly InviteView[]>),
};

/** Handled by main/groups/open-group/key-verification.ts. */
export const SAFETY_NUMBER_REQUESTS = {
  /** The safety number, which members compare to verify each other's keys; null while the group is not open. */
  getSafetyNumber: inGroup({}, orNull<SafetyNumber>),
  /**
   * Records that these digits matched on another member's screen, which marks all current members as verified. Returns
   * their keys; null if the safety number has changed meanwhile.
   */
  confirmSafetyNumber: inGroup({ digits: listOf(line, 6) }, orNull<readonly PersonKey[]>),
};

/** Reading the conversation; handled by main/groups/open-group/conversation-queries.ts. */
export const QUERY_REQUESTS = {
  /** Final rows from a position on; with `topic`, by their positions within that topic. */
  loadRows: inGroup(
    { from: positiveInteger, limit: integer(1, 500), topic: v.optional(topic) },
    orNone<Row>,
  ),
  /** The newest final lists that are not closed, the newest first. */
  getLists: inGroup({ limit: integer(1, 100) }, orNone<Row>),
  /** The rows of these messages; messages that are not final are omitted. */
  findMessages: inGroup({ messages: listOf(message, 100) }, orNone<Row>),
  /** Null for a message that is not final. */
  getDetails: inGroup({ message }, orNull<MessageDetails>),
  /** Explains the entries in a range of sequence numbers between two rows; null while the group is not open. */
  getSeqGap: inGroup({ from: positiveInteger, to: positiveInteger }, orNull<SeqGap>),
  /**
   * Full-text search, newest first (syntax: shared/view/search-text.ts); with `before`, only above that position.
   * `#1042` finds that sequence number, and `2026-12-01` the first message of that day.
   */
  search: inGroup(
    { query: line, before: v.nullable(positiveInteger), limit: integer(1, 200) },
    (): SearchResult => ({ hits: [], isComplete: true }),
  ),
  /** The position of the row with this sequence number, or of the next row: not every entry has one. */
  findRowIndex: inGroup({ seq: positiveInteger, topic: v.optional(topic) }, (): RowIndex => 1),
};

/** Sending and downloading attachments in an open group; handled by main/groups/open-group/group-files.ts. */
export const FILE_REQUESTS = {
  /** Begins importing a file of this size. An earlier import that was not sent is discarded. */
  beginFileImport: inGroup({ size: integer(0, Number.MAX_SAFE_INTEGER) }, outcome<null>),
  /** Appends bytes to the import. The renderer sends content, never a path. */
  appendToFileImport: inGroup({ bytes: bytes(FILE_CHUNK_BYTES) }, outcome<null>),
  discardFileImport: inGroup({}, done),
  /** Sends a message with the imported file, as a reply to `replyTo` unless that is null. */
  sendFile: inGroup(
    {
      ...fileMetadataFields,
      reduced: v.optional(bytes(REDUCED_BYTES_MAX)),
      /** For a send that a restart has interrupted: it is not repeated if the user has sent the same message since then. */
      unlessSentSince: v.optional(integer(0, Number.MAX_SAFE_INTEGER)),
      text,
      replyTo: v.nullable(message),
      topic: v.optional(topic),
    },
    outcome<MessageId>,
  ),
  /** The download state of a message's file; null if it has none. */
  getFile: inGroup({ message }, orNull<FileState>),
  /** Reads a part of a message's file; null unless all of it is downloaded and intact. */
  readFilePart: inGroup(
    { message, at: integer(0, Number.MAX_SAFE_INTEGER), length: integer(1, FILE_CHUNK_BYTES) },
    orNull<Uint8Array>,
  ),
  /** Starts or stops downloading a message's file from the peers that have it. */
  setDownloadRequested: inGroup({ message, isOn: v.boolean() }, done),
  /** Records that the user has played an audio message. This stays local. */
  markPlayed: inGroup({ message }, done),
  /**
   * Deletes the local copy of a message's file until the user requests it again. Without `evenIfLastCopy`, it keeps the file and returns false if
   * no other online peer has a copy, or only recently joined peers do.
   */
  evictFile: inGroup({ message, evenIfLastCopy: v.boolean() }, (): boolean => true),
};

/** Sending and drafts; handled by main/groups/composer/draft-manager.ts. */
export const COMPOSER_REQUESTS = {
  /** Sends a text, as a reply to `replyTo` unless that is null. */
  sendText: inGroup(
    { text, replyTo: v.nullable(message), topic: v.optional(topic) },
    outcome<MessageId>,
  ),
  /** Queues a text to be sent once the user is admitted. */
  queueEarlyMessage: inGroup({ text }, done),
  /** Deletes a queued text by its zero-based index. */
  deleteEarlyMessage: inGroup({ index: v.pipe(v.number(), v.safeInteger(), v.minValue(0)) }, done),
  /** Each topic has its own draft, and so has the all-topics view. */
  saveDraft: inGroup({ text, topic: v.optional(topic) }, done),
  saveDraftTarget: inGroup(
    { draftTarget: v.nullable(draftTarget), topic: v.optional(topic) },
    done,
  ),
  /** Prepends the caption of unsent files to a draft that is no longer on screen. */
  returnToDraft: inGroup({ text, topic: v.optional(topic) }, done),
};

/** What the window shows; handled by main/groups/window/window-controller.ts. */
export const WINDOW_REQUESTS = {
  getApp: ask({}, orThrow<AppView>),
  /** Selects a group, or the start screen for null. All groups stay open. */
  selectGroup: ask({ group: v.nullable(group) }, done),
  /** Null for a group that this app is no longer in. */
  getSnapshot: inGroup({}, orThrow<GroupSnapshot | null>),
  /** Clears `AppView.damage`. */
  dismissDamage: ask({}, done),
};

/** What concerns several groups, or the user's other devices; handled by main/groups/user-services.ts. */
export const USER_REQUESTS = {
  /** Forwards a message with its file to another group. */
  forwardFile: ask({ from: group, message, to: group, text }, outcome<MessageId>),
  /** Leaves permanently, and deletes the group's local data and keys. */
  leaveGroup: inGroup({}, done),
};

/** Starting and joining; handled by main/groups/window/start-screen.ts. */
export const START_SCREEN_REQUESTS = {
  startGroup: ask(startForm.entries, formOutcome<null>),
  joinGroup: ask(joinForm.entries, formOutcome<null>),
  /** Cancels an unfinished join and returns to the start screen. */
  cancelJoin: inGroup({}, done),
  /** Shows the start screen prefilled with an invite to rejoin this group. */
  joinAgain: inGroup({}, done),
  readInvite: ask({ link }, formOutcome<InviteLinkInfo>),
};

/** Groups on the local network; handled by main/groups/discovery.ts. */
export const NEARBY_REQUESTS = {
  /** Starts or stops advertising the group on the local network for a limited time, so that others can ask to join. */
  advertiseNearby: inGroup({ isOn: v.boolean() }, done),
  /** Sends an invite request under this name to a group on the local network; a null `id` cancels it. */
  askToJoinNearby: ask({ id: v.nullable(line), name: line }, done),
  /** Starts local discovery on systems where it only runs on request. */
  searchNearby: ask({}, done),
  /** Accepts or rejects an invite request. */
  answerInviteRequest: ask({ request: positiveInteger, isAccepted: v.boolean() }, done),
};

/**
 * Requests that involve the local machine, and so are not for a remote page; handled by main/app/system-requests.ts.
 */
export const SYSTEM_REQUESTS = {
  /** Exports the whole conversation through a save dialog. Returns the path; null if the user cancels. */
  exportConversation: inGroup(
    { form: v.picklist(['page', 'text', 'json']) },
    outcome<string | null>,
  ),
  /** Saves a message's file through a save dialog. Returns the path; null if the user cancels. */
  saveFile: inGroup({ message }, outcome<string | null>),
  /** Saves a new recovery file through a save dialog. False if the user cancels. */
  saveRecoveryFile: ask(
    { text: v.pipe(v.string(), v.maxLength(RECOVERY_FILE_BYTES_MAX)) },
    outcome<boolean>,
  ),
  /** Whether a message's file is an animated image. */
  isAnimated: inGroup({ message }, (): boolean => false),
  /** Opens a read-only copy of a message's file in the default application. */
  openFile: inGroup({ message }, outcome<null>),
  /** Drags a read-only copy of a message's file out of the window, if the mouse button is still down once it is copied. */
  dragFile: inGroup({ message }, outcome<null>),
  /** Stores or updates the metadata of a draft's attachment. False if the write fails. */
  keepDraftFile: inGroup(draftFile, (): boolean => false),
  /** Appends bytes to a draft's attachment. False if they exceed the limit, or the disk is nearly full. */
  addToDraftFile: inGroup(
    { key: positiveInteger, bytes: bytes(FILE_CHUNK_BYTES) },
    (): boolean => false,
  ),
  /** Reads one chunk of a draft's attachment from this offset. */
  readDraftFile: inGroup(
    { key: positiveInteger, at: integer(0, Number.MAX_SAFE_INTEGER) },
    orNull<Uint8Array>,
  ),
  dropDraftFile: inGroup({ key: positiveInteger }, done),
  /** The draft attachments of all groups, oldest first. */
  getDraftFiles: ask({}, orNone<StoredDraftFile>),
  /** Puts a picture on the clipboard: four bytes for each pixel, as `nativeImage.createFromBitmap` takes them. */
  copyPicture: ask(
    {
      width: integer(1, PIXELS_MAX),
      height: integer(1, PIXELS_MAX),
      pixels: bytes(COPIED_BYTES_MAX),
    },
    (): boolean => false,
  ),
  /** Shows the file that was saved last, in its folder. */
  showExportInFolder: ask({}, done),
  saveSettings: ask(settings.entries, done),
  /** Installs the available update, or opens its release page. */
  installUpdate: ask({}, done),
  /** The disk usage of all groups' files. */
  getDiskUsage: ask({}, orNull<FileUsage>),
  /** Starts serving the page with which phones join this group. Returns its URL. */
  servePage: inGroup({}, outcome<string>),
  /** Whether the desktop has a tray. */
  hasTray: ask({}, orNull<boolean>),
  /** True once the text is on the clipboard. */
  copyText: ask({ text: v.pipe(v.string(), v.maxLength(COPIED_LENGTH_MAX)) }, (): boolean => false),
  /** Opens the inspector for an open group. */
  openInspector: inGroup({ message: v.nullable(message) }, done),
  /** Opens the lab: a window with a few real peers to experiment on. */
  openLab: ask({}, done),
  /**
   * Opens an http(s) or mailto link in the system's browser after the main process has checked it. An invite link is
   * handled in the app: it selects its group or prefills the start screen.
   */
  openLink: ask({ url: link }, done),
  /**
   * Fetches a link preview, once per click and only if the setting is on. Null if the page has no preview data or must
   * not be fetched.
   */
  getLinkPreview: ask({ url: link }, orNull<LinkPreviewData>),
};

export const REQUESTS = {
  ...GROUP_REQUESTS,
  ...REACHABILITY_REQUESTS,
  ...TURNED_AWAY_REQUESTS,
  ...READ_STATE_REQUESTS,
  ...GROUP_LIST_REQUESTS,
  ...BOOKMARK_REQUESTS,
  ...LISTING_REQUESTS,
  ...DEVICE_REQUESTS,
  ...DIRECT_REQUESTS,
  ...RECOVERY_REQUESTS,
  ...MAILBOX_REQUESTS,
  ...MESSAGE_REQUESTS,
  ...LIST_REQUESTS,
  ...TOPIC_REQUESTS,
  ...GROUP_INFO_REQUESTS,
  ...MEMBERSHIP_REQUESTS,
  ...INVITE_REQUESTS,
  ...SAFETY_NUMBER_REQUESTS,
  ...QUERY_REQUESTS,
  ...FILE_REQUESTS,
  ...COMPOSER_REQUESTS,
  ...WINDOW_REQUESTS,
  ...USER_REQUESTS,
  ...START_SCREEN_REQUESTS,
  ...NEARBY_REQUESTS,
  ...SYSTEM_REQUESTS,
};

export type Requests = typeof REQUESTS;
export type RequestName = keyof Requests;
export const REQUEST_NAMES = Object.keys(REQUESTS) as readonly RequestName[];

export type Args<Name extends RequestName> =
  Requests[Name] extends Request<infer Value, unknown> ? Value : never;
export type Answer<Name extends RequestName> = ReturnType<Requests[Name]['fallback']>;

/** The handler methods for a request table. Expected failures are part of the answer; handlers throw only for bugs. */
export type Handlers<Table extends Partial<Requests>> = {
  readonly [Name in keyof Table & RequestName]: (
    args: Args<Name>,
  ) => Answer<Name> | Promise<Answer<Name>>;
};

/** A request's arguments without `group`, as that group's handler gets them. */
export type GroupArgs<Name extends RequestName> = Omit<Args<Name>, 'group'>;

export type HandlersInGroup<Table> = {
  readonly [Name in keyof Table & RequestName]: (
    args: GroupArgs<Name>,
  ) => Answer<Name> | Promise<Answer<Name>>;
};

/** What the preload exposes as `window.lockstep`: one function per request, and an event subscription. */
export type LockstepBridge = {
  readonly [Name in RequestName]: (args: Args<Name>) => Promise<Answer<Name>>;
} & {
  /** Subscribes to events; returns the function that unsubscribes. */
  readonly subscribe: (listener: (event: RendererEvent) => void) => () => void;
  /**
   * Browser only, where elements cannot load an attachment's URL: reads it as a `Blob`, or null. `unknown` since shared/ lacks that type.
   */
  readonly readAttachment?: (address: string) => Promise<unknown>;
};

/** The IPC channel for events. */
export const EVENTS = 'events';

/** Validates a request's arguments. The error is one line that names the field and the problem. */
export function checkArgs(name: RequestName, args: unknown): Result<object, string> {
  const decoded = v.safeParse(REQUESTS[name].args, args, { abortEarly: true });
  if (decoded.success) return ok(decoded.output);
  const [issue] = decoded.issues;
  const path = v.getDotPath(issue);
  return err(`${name}${path === null ? '' : `.${path}`}: ${issue.message}`);
}
