/**
 * The IPC requests, in one table per handler. Each has a name, an effect, an argument schema and an answer type. The preload bridge, the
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
import { NO_TOPIC } from '../read-marks.ts';
import type { Comparison } from '../safety-check.ts';
import { LIFETIME_SECONDS_MAX } from '../record/lifetime.ts';
import { PICTURE_BYTES_MAX } from '../record/group-info-limits.ts';
import { LIST_STYLES, OPTIONS_MAX } from '../record/list.ts';
import type { ServerProbe } from '../status/mailbox.ts';
import type { FileState } from '../status/peer.ts';
import type { TapStorage } from '../taps.ts';
import { err, ok, type Result } from '../util/result.ts';
import { ARCHIVE_HITS_MAX, NO_ARCHIVE_HITS } from '../view/archive-hits.ts';
import type { ListVersion } from '../view/query-results.ts';
import { type RowIndex, type Row, UNREAD_MAX } from '../view/row.ts';
import type { SeqGap } from '../view/seq-gap.ts';
import type { CallServers } from '../webrtc/call-servers.ts';
import { callReport, type CallSession, type ScreenSource } from './calls.ts';
import type {
  AppView,
  FileUsage,
  FormError,
  GroupRef,
  GroupSnapshot,
  InviteLinkInfo,
  LinkPreviewData,
  MessageDetails,
  RendererEvent,
  SearchResult,
} from './contract.ts';
import { EXPORT_CHOICES, EXPORT_FORMAT_NAMES, type ExportProgress } from './export.ts';
import { PAIRING_MEDIA } from './devices.ts';
import { draftFile, type StoredDraftFile } from './draft-files.ts';
import { EMPTY_LISTING, GROUP_HITS_MAX, type MessageListing, BOOKMARKS_MAX } from './overview.ts';
import {
  type ContactView,
  PEOPLE_PER_REQUEST_MAX,
  type ProfileView,
  type StandingView,
} from './people.ts';
import {
  type BackupStatus,
  type NewRecoveryFile,
  PRF_BYTES,
  RECOVERY_FILE_BYTES_MAX,
  type RecoveryPreview,
  type RestoreFile,
  type SavedBackup,
} from './recovery.ts';
import {
  draftScope,
  draftTarget,
  notificationLevel,
  bytes,
  calendarText,
  eventTime,
  fileMetadataFields,
  group,
  integer,
  joinForm,
  key,
  shortString,
  link,
  linkPreview,
  listOf,
  message,
  newOption,
  occurrence,
  option,
  placement,
  positiveInteger,
  schedule,
  settings,
  startForm,
  tap,
  text,
  topic,
} from './schemas.ts';
import * as v from 'valibot';
import { PENDING_REQUESTS_MAX } from '../invites/invite-request.ts';
import { HOST_COMMANDS } from '../ui-commands.ts';

/** Maximum pixels of an image copied to the clipboard. */
export const COPIED_PIXELS_MAX = 16_000_000;
const COPIED_BYTES_MAX = 4 * COPIED_PIXELS_MAX;

/** Longest text that can be copied, UTF-16 units; enough for a long conversation. */
export const COPIED_LENGTH_MAX = 16_000_000;

/**
 * What a request changes, and so what keeps that change when the window closes before the answer (renderer/store/README.md#taps).
 * - `transient`: it changes nothing that outlasts the app.
 * - `journalled`: the renderer stores it until it is answered, and repeats it at the next start. It has the field `tap`.
 * - `awaited`: the screen waits for the answer, and shows a refusal. It is never repeated.
 * - `draft`: it saves what the user is typing. It is journalled while it follows a tap, or when the window closes.
 * - `automatic`: it records where the user is or what she has seen, and the next visit records that again.
 */
export type Effect = 'transient' | 'journalled' | 'awaited' | 'draft' | 'automatic';

interface Request<Args, Answer, Kind extends Effect = Effect> {
  readonly effect: Kind;
  readonly args: v.GenericSchema<unknown, Args>;
  /** The arguments include a `group`. */
  readonly isInGroup: boolean;
  /** The arguments include a `tap`. */
  readonly takesTap: boolean;
  readonly fallback: (why: string) => Answer;
}

type ArgsOf<Kind extends Effect, Fields extends v.ObjectEntries> = v.InferOutput<
  v.StrictObjectSchema<Kind extends 'journalled' ? Fields & { tap: typeof tap } : Fields, undefined>
>;

function appRequest<Kind extends Effect, Fields extends v.ObjectEntries, Answer>(
  effect: Kind,
  fields: Fields,
  fallback: (why: string) => Answer,
): Request<ArgsOf<Kind, Fields>, Answer, Kind> {
  const entries = effect === 'journalled' ? { ...fields, tap } : fields;
  const args = v.strictObject(entries) as v.GenericSchema<unknown, ArgsOf<Kind, Fields>>;
  return { effect, args, isInGroup: false, takesTap: 'tap' in entries, fallback };
}

function groupRequest<Kind extends Effect, Fields extends v.ObjectEntries, Answer>(
  effect: Kind,
  fields: Fields,
  fallback: (why: string) => Answer,
): Request<ArgsOf<Kind, { group: typeof group } & Fields>, Answer, Kind> {
  return { ...appRequest(effect, { group, ...fields }, fallback), isInGroup: true };
}

// An answer's type appears only as a type argument in the table, as in `orNull<FileState>`.
/* oxlint-disable typescript/no-unnecessary-type-parameters */
/** The fallback of a request without a result. */
const noResult = (): null => null;
const orNull = <Answer>(): Answer | null => null;
const orEmpty = <Item>(): readonly Item[] => [];
/** A value, or an error worded for the user. */
const orError = <Value>(why: string): Result<Value, PeerError> =>
  err({ code: 'NOT_READY', message: why, fatal: false });
/** Like `orError`, for a form, which shows the error at a field. */
const orFormError = <Value>(why: string): Result<Value, FormError> =>
  err({ field: null, code: 'NOT_READY', message: why });
/** The fallback for answers that the renderer cannot do without: it shows the error and offers a retry. */
const orThrow = <Answer>(why: string): Answer => {
  throw new Error(why);
};
/* oxlint-enable typescript/no-unnecessary-type-parameters */

/** Handled by main/groups/opener/group-opener.ts. */
export const OPENER_REQUESTS = {
  /** Retries opening a group that has ended. */
  reopenGroup: groupRequest('transient', {}, orFormError<null>),
  /**
   * Forks the group without members who never return (`create`), or follows another member's fork (`follow`). Reopens the
   * group.
   */
  forkGroup: groupRequest(
    'awaited',
    { how: v.picklist(['create', 'follow', 'repair']) },
    orFormError<null>,
  ),
};

/** Handled by main/groups/opener/reach-setup.ts. */
export const REACH_REQUESTS = {
  /** Makes the group work from anywhere, or in one network only. Admins only. A yes takes seconds, because it probes relays. */
  setReach: groupRequest('awaited', { isAnywhere: v.boolean() }, orError<null>),
  /** The user's yes to public servers. It holds for all groups. */
  allowPublicServers: groupRequest('journalled', {}, noResult),
  /** Keeps the user's devices out of the group's mailbox and the DHT, or lets this one take part again. The choice persists. */
  setStaysOut: groupRequest('journalled', { isOut: v.boolean() }, orError<null>),
  /** Opts this app out of the group's mailbox alone, or back in. The choice persists. */
  setMailboxOptOut: groupRequest('awaited', { isOptedOut: v.boolean() }, orError<null>),
  dismissReachQuestion: groupRequest('journalled', {}, noResult),
  /** Closes the notice about the members who have missed that the group works from anywhere. */
  dismissUninformed: groupRequest('journalled', {}, noResult),
  /** Reopens the group listening on all interfaces. The choice persists. */
  listenOnAllInterfaces: groupRequest('awaited', {}, orFormError<null>),
  /** Switches the DHT alone on or off for this app. The choice persists. */
  setNatTraversal: groupRequest('awaited', { isOn: v.boolean() }, orError<null>),
};

/** Handled by main/groups/session/turned-away.ts. */
export const TURNED_AWAY_REQUESTS = {
  /** Clears `GroupCard.turnedAway`: see `TURNED_AWAY_STATES`. */
  dismissTurnedAway: groupRequest(
    'journalled',
    { state: v.picklist(['answered', 'muted']) },
    noResult,
  ),
};

/** Requests about a group, open or not; handled by main/groups/session/group-session.ts. */
export const GROUP_REQUESTS = {
  /** Restricts the conversation to one topic; null shows all. */
  selectTopic: groupRequest('automatic', { topic: v.nullable(topic) }, noResult),
  /** Replaces the group's notification level and its timed mute: see shared/mute.ts. */
  setNotificationLevel: groupRequest(
    'journalled',
    {
      notificationLevel: v.nullable(notificationLevel),
      mutedUntil: v.optional(integer(0, TIME_MAX)),
    },
    noResult,
  ),
  /** Runs the connectivity diagnostics, outbound and inbound. Takes a few seconds. */
  runDiagnostics: groupRequest('transient', {}, orEmpty<Finding>),
};

/** What the user has read: up to `seq` in `topic`, or in the view of all topics. With `shown`, only in these places, each up to its own seq. */
const readInList = {
  seq: integer(0, Number.MAX_SAFE_INTEGER),
  topic: v.optional(topic),
  shown: v.optional(
    v.record(v.union([topic, v.literal(NO_TOPIC)]), integer(0, Number.MAX_SAFE_INTEGER)),
  ),
};

/** Read state of a group; handled by main/groups/reading/read-state.ts. */
export const READ_STATE_REQUESTS = {
  /** Also marks the pending messages as read, in the places that are read up to `seq`. */
  markRead: groupRequest('automatic', readInList, noResult),
  /** Like `markRead`, with only the pending messages up to `pending`. Answers how many stay unread in the list. */
  markPartlyRead: groupRequest(
    'automatic',
    { ...readInList, pending: v.optional(message) },
    orNull<number>,
  ),
  /** Marks a thread's answers up to `seq`, and its answers in `pending`, as read. */
  markThreadRead: groupRequest(
    'automatic',
    {
      thread: message,
      seq: integer(0, Number.MAX_SAFE_INTEGER),
      pending: listOf(message, UNREAD_MAX),
    },
    noResult,
  ),
  /** While joining: the user has read the other guests' greetings up to the time `until`. */
  markGreetingsRead: groupRequest(
    'automatic',
    { until: integer(0, Number.MAX_SAFE_INTEGER) },
    noResult,
  ),
  /** Null for the group's level. */
  setTopicLevel: groupRequest(
    'journalled',
    { topic, level: v.nullable(notificationLevel) },
    noResult,
  ),
};

/** Handled by main/groups/session/group-list-preferences.ts. */
export const GROUP_LIST_REQUESTS = {
  /** Pinning a group unarchives it. */
  pinGroup: groupRequest('journalled', { isOn: v.boolean() }, noResult),
  starTopic: groupRequest('journalled', { topic, isOn: v.boolean() }, noResult),
  /** Archiving a group unpins it. */
  archiveGroup: groupRequest('journalled', { isOn: v.boolean() }, noResult),
  /** With `isOn`, marks the group as unread; without, marks all of it as read. */
  markUnread: groupRequest('journalled', { isOn: v.boolean() }, noResult),
};

/** Handled by main/groups/session/bookmarks.ts. */
export const BOOKMARK_REQUESTS = {
  /** Adds or removes a bookmark. False if there are `BOOKMARKS_MAX` already. */
  bookmarkMessage: groupRequest('journalled', { message, isOn: v.boolean() }, (): boolean => true),
  /** Saves the message, and reminds of it at that time, or with null no longer. False if it can't be saved. */
  remindOfMessage: groupRequest(
    'journalled',
    { message, at: v.nullable(integer(0, TIME_MAX)) },
    (): boolean => true,
  ),
};

/** Direct chats; handled by main/user/direct/direct-service.ts. */
export const DIRECT_REQUESTS = {
  /**
   * Answers the direct chat with a member of this group, and selects it unless `inBackground`. If none exists, accepts that member's
   * invitation or starts a new chat. In a chat that has ended, null stands for its other person.
   */
  openDirectChat: groupRequest(
    'awaited',
    { who: v.nullable(key), inBackground: v.optional(v.boolean()) },
    orError<GroupRef>,
  ),
  /** Opens that chat in the background, and sends a text to it or adds the text to its draft. It serves a window that has no ref for the chat yet. */
  writeToPerson: groupRequest(
    'journalled',
    { who: v.nullable(key), text, isDraft: v.boolean() },
    orError<GroupRef>,
  ),
  /** Answers an invitation to a direct chat. Its sender gets no reply, and only sees whether the user joins. */
  answerChatInvitation: appRequest(
    'awaited',
    { chat: shortString, answer: v.picklist(['accept', 'ignore', 'block']) },
    orError<null>,
  ),
  /** Blocks a member in all groups, and closes the user's chats with them for good. In a direct chat `who` may be null. */
  block: groupRequest('awaited', { who: v.nullable(key) }, orError<null>),
  unblock: groupRequest('awaited', { who: v.nullable(key) }, orError<null>),
  /** Opens a direct chat that a lock-out has closed, or takes that back. Also opens a group that its successor has closed. */
  reopenChat: groupRequest('awaited', { isOpen: v.boolean() }, orError<null>),
};

const personInGroup = v.strictObject({ group, who: key });
const people = listOf(personInGroup, PEOPLE_PER_REQUEST_MAX);

/** People across groups; handled by main/user/people/people-service.ts. What is under way shows in `AppView.people`. */
export const PEOPLE_REQUESTS = {
  getProfile: appRequest('transient', {}, orNull<ProfileView>),
  /** These two resolve once each open group has stored the change. The others get it when they open. */
  setProfileName: appRequest('awaited', { name: shortString }, orError<null>),
  setProfilePicture: appRequest(
    'awaited',
    { bytes: v.nullable(bytes(PICTURE_BYTES_MAX)) },
    orError<null>,
  ),
  /** Gives the user a name of their own in this group. Null, or the profile's name, makes the group follow the profile again. */
  setNameInGroup: groupRequest('awaited', { name: v.nullable(shortString) }, orError<null>),
  /** Everybody with whom the user shares a group, each once, by name. `adding` is about the group `to`, or for null about a new one. */
  getContacts: appRequest('transient', { to: v.nullable(group) }, orEmpty<ContactView>),
  /** Invites contacts to this group. */
  addPeople: groupRequest('awaited', { people }, orError<null>),
  /** Starts a group, invites contacts to it, and selects it. It gets the servers of the group that most of them are in. `name` is the user's, by default the profile's. The group that it `succeeds` gets a last message, and closes for all who follow. */
  startGroupWith: appRequest(
    'awaited',
    { groupName: shortString, name: v.optional(shortString), people, succeeds: v.optional(group) },
    orError<null>,
  ),
  /** Takes back one of `PeopleView.sent`. */
  withdrawInvitation: appRequest('awaited', { id: shortString }, orError<null>),
  /** Answers one of `PeopleView.invitations`. Its sender gets no reply, and only sees whether the user joins. */
  answerGroupInvitation: appRequest(
    'awaited',
    { id: text, answer: v.picklist(['accept', 'ignore', 'block']) },
    orError<null>,
  ),
  /** This member in each of the user's open groups, this group first. */
  getStandings: groupRequest('transient', { who: key }, orEmpty<StandingView>),
  /** `removeMember` in several groups. The error names those that have refused. */
  removePeople: appRequest('awaited', { people, revokesInvites: v.boolean() }, orError<null>),
  /**
   * Retires all devices of a person who has lost them, in these groups, and tells the admins of the person's other groups. With `heir`, the
   * person's new device, it invites that to those groups. Once it has accepted, it has the person's name and seats there.
   */
  lockOut: appRequest(
    'awaited',
    { people, heir: v.nullable(personInGroup), passesRights: v.boolean() },
    orError<null>,
  ),
  /** Dismisses one of `PeopleView.warnings`. */
  dismissLostWarning: appRequest('journalled', { id: shortString }, noResult),
};

const recoveryFile = bytes(RECOVERY_FILE_BYTES_MAX);
const prfOutput = v.pipe(
  bytes(PRF_BYTES),
  v.check(({ length }) => length === PRF_BYTES),
);
const usedPasskey = {
  output: prfOutput,
  isBackupEligible: v.boolean(),
  isBackedUp: v.optional(v.boolean()),
};

/** The recovery file; handled by main/user/recovery/recovery-service.ts. */
export const RECOVERY_REQUESTS = {
  /** Recomputes `AppView.recovery`. */
  checkRecovery: appRequest('transient', {}, noResult),
  makeRecoveryFile: appRequest('awaited', {}, orError<NewRecoveryFile>),
  /** If the user has saved the new recovery file, revokes all others. Otherwise revokes the new one, which must never have left the app. */
  finishRecoveryFile: appRequest('awaited', { wasSaved: v.boolean() }, noResult),
  /** Revokes the invites of the user's recovery files; with `keepsOwn`, except those of this device's file. Its passkey stays. */
  revokeRecoveryFiles: appRequest('awaited', { keepsOwn: v.boolean() }, noResult),
  dismissRecoveryNotice: appRequest(
    'journalled',
    { notice: v.picklist(['offer', 'sole-admin', 'refused']), group: v.optional(group) },
    noResult,
  ),
  /** Previews a recovery file offline. Without `words` it only validates the file, and returns null. */
  readRecoveryFile: appRequest(
    'transient',
    { file: recoveryFile, words: v.nullable(shortString) },
    orError<RecoveryPreview | null>,
  ),
  /** Joins the file's groups in the background. With `retiresOthers` it retires the user's other devices there. With `beginsLocally` it uses no server for a group until it has read there that the user takes part. */
  restoreFromFile: appRequest(
    'awaited',
    {
      file: recoveryFile,
      words: shortString,
      retiresOthers: v.boolean(),
      beginsLocally: v.optional(v.boolean()),
    },
    orError<null>,
  ),
  /** Begins to keep a recovery file for a new passkey on the page's club server. Progress shows in `RecoveryView.passkey`. */
  setUpPasskey: appRequest('awaited', usedPasskey, orError<null>),
  /** Stores the flags of this device's passkey. Any other passkey is refused. */
  checkPasskey: appRequest('awaited', usedPasskey, orError<null>),
  /** Revokes the invites of this device's passkey. */
  endPasskey: appRequest('awaited', {}, orError<null>),
  /** Fetches a passkey's file from the page's club server, and previews it. `isCrossPlatform`: another device has answered. */
  readPasskeyFile: appRequest(
    'transient',
    { output: prfOutput, isCrossPlatform: v.optional(v.boolean()) },
    orError<RecoveryPreview>,
  ),
  /** Like `restoreFromFile`. */
  restoreFromPasskey: appRequest(
    'awaited',
    { ...usedPasskey, retiresOthers: v.boolean() },
    orError<null>,
  ),
  /** Reopens a group that has ended with ID_IN_USE as another device of the user. */
  reopenAsNewDevice: groupRequest('awaited', {}, orError<null>),
};

/** The user's own devices; handled by main/user/devices/device-service.ts. Progress shows in `AppView.devices`. */
export const DEVICE_REQUESTS = {
  /** Makes a pairing link for one new device, in place of an earlier one. */
  createPairingLink: appRequest('transient', { medium: v.picklist(PAIRING_MEDIA) }, noResult),
  /** Confirms the device that shows this number, which then gets the user's groups. */
  confirmDevice: appRequest('awaited', { number: shortString }, noResult),
  /**
   * Opens a pairing link or device links, and asks the user to confirm that they come from a device of their own. Makes
   * no connection.
   */
  beginLinking: appRequest('transient', { link }, orFormError<null>),
  /** Accepts the link that `beginLinking` has shown, and names this device. */
  acceptLinking: appRequest('awaited', { name: shortString }, noResult),
  /** Cancels the linking in progress, or dismisses its result, on either device. */
  endLinking: appRequest('transient', {}, noResult),
  /** Gives the user's other devices the groups that this one had before it was linked. */
  shareGroups: appRequest('awaited', {}, orError<null>),
  renameDevice: appRequest('journalled', { name: shortString }, noResult),
  /** Retires other devices of the user in all groups. */
  retireDevices: appRequest('awaited', { ids: listOf(shortString, 256) }, orError<null>),
  /** Starts or stops retiring this device: it leaves each group once another device has caught up there. */
  retireSelf: appRequest('awaited', { isOn: v.boolean() }, orError<null>),
};

/** The requests of a call's media layer. In the app only the call's window may make them. */
export const CALL_MEDIA_REQUESTS = {
  /** The call that this device is in, as soon as its version differs from `after`. Null if there is none. */
  watchCall: appRequest('transient', { after: v.nullable(positiveInteger) }, orNull<CallSession>),
  reportCall: appRequest('transient', { report: callReport }, noResult),
  /** What the user can show. Null if `getDisplayMedia` opens the system's own picker. */
  listScreens: appRequest('transient', {}, orNull<readonly ScreenSource[]>),
  /** Lets the next `getDisplayMedia` capture this source of the last list. */
  pickScreen: appRequest('transient', { id: shortString }, noResult),
};

/** Calls; handled by main/user/calls/call-service.ts. Their state and their problems show in `AppView.calls`. */
export const CALL_REQUESTS = {
  ...CALL_MEDIA_REQUESTS,
  /** Joins the group's call. Without `mustExist` it begins one if there is none. */
  startCall: groupRequest('transient', { mustExist: v.boolean() }, noResult),
  /** The user has tapped *Answer*, and the window asks a question first, or has closed it. Meanwhile the ring does not run out. */
  holdRing: groupRequest('transient', { isOn: v.boolean() }, noResult),
  declineCall: groupRequest('transient', {}, noResult),
  leaveCall: appRequest('transient', {}, noResult),
  dismissCallProblem: appRequest('transient', {}, noResult),
};

/** Queries across all groups; handled by main/groups/overview/message-listings.ts. */
export const LISTING_REQUESTS = {
  /** The saved messages, the last saved first. */
  getBookmarks: appRequest(
    'transient',
    { limit: integer(1, BOOKMARKS_MAX) },
    (): MessageListing => EMPTY_LISTING,
  ),
  /** The unread messages that concern the user, with one line for each thread, and then the mentions that are read. */
  getMentions: appRequest(
    'transient',
    { limit: integer(1, GROUP_HITS_MAX) },
    (): MessageListing => EMPTY_LISTING,
  ),
  /** Like `search`, in all groups and with their pending messages; the last written first. */
  searchAllGroups: appRequest(
    'transient',
    { query: shortString, limit: integer(1, GROUP_HITS_MAX) },
    (): MessageListing => EMPTY_LISTING,
  ),
};

/** A group's mailbox; handled by main/groups/mailbox/mailbox-setup.ts. */
export const MAILBOX_REQUESTS = {
  /**
   * Probes relays, and sets those that pass as the group's relays, which switches the mailbox on. `customUrls`: addresses as
   * the user typed them, all of which must pass; null for the app's default candidates. Admins only. Takes several
   * seconds.
   */
  chooseRelays: groupRequest('awaited', { customUrls: v.nullable(shortString) }, orError<null>),
  /** Switches the mailbox off for all members, and withdraws its file servers. Admins only. */
  switchMailboxOff: groupRequest('awaited', {}, orError<null>),
  /**
   * Probes file servers and sets them as the group's: the addresses in `customUrls`, or for null the app's default candidates.
   * Admins only, while the mailbox is on.
   */
  chooseFileServers: groupRequest(
    'awaited',
    { customUrls: v.nullable(shortString) },
    orError<null>,
  ),
  /** Records that the group uses no file servers, which also declines their offer. Admins only. */
  switchFileServersOff: groupRequest('awaited', {}, orError<null>),
  /** Tests whether the group's relays store and return an event. Also works while joining. */
  probeRelays: groupRequest('transient', {}, orEmpty<ServerProbe>),
};

/** Message commands in an open group; handled by main/peer/commands/message-commands.ts. */
export const MESSAGE_REQUESTS = {
  /** Forwards a text from another group. Names in it do not become mentions. */
  forwardText: groupRequest('journalled', { text }, orError<MessageId>),
  /** Sends a list; the text is its question. With a schedule it is an event. */
  sendList: groupRequest(
    'journalled',
    {
      text,
      style: v.picklist(LIST_STYLES),
      isSingle: v.boolean(),
      options: listOf(v.strictObject(newOption), OPTIONS_MAX),
      schedule: v.optional(schedule),
      topic: v.optional(topic),
    },
    orError<MessageId>,
  ),
  /** Edits one of the user's messages. */
  editMessage: groupRequest('journalled', { message, text }, orError<MessageId>),
  /** Adds a link preview to one of the user's messages. */
  addLinkPreview: groupRequest('journalled', { message, preview: linkPreview }, orError<MessageId>),
  /** Adds or removes an emoji reaction. */
  react: groupRequest(
    'journalled',
    { message, emoji: shortString, isOn: v.boolean() },
    orError<MessageId>,
  ),
  /** Deletes one of the user's messages for all members. */
  deleteMessage: groupRequest('journalled', { message }, orError<MessageId>),
  /** Hides or unhides a message for all members. Admins only. */
  hideMessage: groupRequest('journalled', { message, isHidden: v.boolean() }, orError<MessageId>),
};

/** List commands in an open group; handled by main/peer/commands/list-commands.ts. */
export const LIST_REQUESTS = {
  /** Selects or deselects an option for the user. With `since` it is a standing pick on a series. */
  pick: groupRequest(
    'journalled',
    { message, occurrence, option, isOn: v.boolean(), since: v.optional(eventTime) },
    orError<MessageId>,
  ),
  /** Adds an option to one of the user's lists. */
  addOption: groupRequest('journalled', { message, ...newOption }, orError<MessageId>),
  /** Closes a list. Its author or an admin only. */
  closeList: groupRequest('journalled', { message }, orError<MessageId>),
  /** These two tell the group in a reply to the event. Its author or an admin only. */
  moveEvent: groupRequest(
    'journalled',
    { message, occurrence, schedule, topic: v.optional(topic) },
    orError<MessageId>,
  ),
  cancelEvent: groupRequest(
    'journalled',
    { message, occurrence, endsSeries: v.optional(v.boolean()), topic: v.optional(topic) },
    orError<MessageId>,
  ),
};

/** Topic commands in an open group; handled by main/peer/commands/topic-commands.ts. */
export const TOPIC_REQUESTS = {
  /** Returns the topic with this name, creating it if necessary. */
  getOrCreateTopic: groupRequest('awaited', { name: shortString }, orError<TopicId>),
  /** Renaming and closing are for admins and the topic's creator only. */
  renameTopic: groupRequest('journalled', { topic, name: shortString }, orError<MessageId>),
  closeTopic: groupRequest('journalled', { topic, isClosed: v.boolean() }, orError<MessageId>),
  /** For admins, and an admin's topic. `closeTopic` ends it. */
  reserveForAnnouncements: groupRequest('journalled', { topic }, orError<MessageId>),
  /** Moves a message to a topic, or out of any for null. Its author or an admin only. */
  moveMessage: groupRequest(
    'journalled',
    { message, topic: v.nullable(topic) },
    orError<MessageId>,
  ),
};

/** Pins, the description and pictures in an open group; handled by main/peer/group-info/info-commands.ts. */
export const GROUP_INFO_REQUESTS = {
  /** Renames the group for all members. */
  renameGroup: groupRequest('journalled', { name: shortString }, orError<MessageId>),
  pinMessage: groupRequest('journalled', { message, isOn: v.boolean() }, orError<MessageId>),
  /** An empty text removes the description. */
  setGroupDescription: groupRequest('journalled', { text }, orError<MessageId>),
  /** Replaces the group's picture; null removes it. */
  setPicture: groupRequest(
    'awaited',
    { of: v.literal('group'), bytes: v.nullable(bytes(PICTURE_BYTES_MAX)) },
    orError<MessageId>,
  ),
  /** Restricts pins, the description and the group's picture to admins, or lifts that restriction. Admins only. */
  restrictInfo: groupRequest('journalled', { isOn: v.boolean() }, orError<MessageId>),
};

/** The timer of an open group's messages; handled by main/peer/services/expiries.ts. */
export const EXPIRY_REQUESTS = {
  /** New messages disappear after this many seconds, or with 0 stay. Admins only, or either person in a direct chat. */
  setLifetime: groupRequest(
    'journalled',
    { seconds: integer(0, LIFETIME_SECONDS_MAX) },
    orError<MessageId>,
  ),
};

/** Membership commands in an open group; handled by main/peer/commands/membership-commands.ts. */
export const MEMBERSHIP_REQUESTS = {
  /** Revokes an invite. Its maker or an admin only. */
  revokeInvite: groupRequest('awaited', { inviteKey: key }, orError<MessageId>),
  /** Creates a single-use join code, which is used together with this computer's address. */
  makeJoinCode: groupRequest('transient', {}, orError<JoinCode>),
  /**
   * Removes a member permanently. Admins only. With `revokesInvites` it revokes all open invites for new people, since the member
   * may hold any of them; otherwise only the one that they joined with.
   */
  removeMember: groupRequest(
    'awaited',
    { who: key, revokesInvites: v.optional(v.boolean()) },
    orError<MessageId>,
  ),
  /** Grants or revokes the admin role. Admins only. */
  setAdmin: groupRequest('awaited', { who: key, isAdmin: v.boolean() }, orError<MessageId>),
  /** Allows or forbids browser members (learners). Admins only. */
  allowBrowsers: groupRequest('awaited', { isAllowed: v.boolean() }, orError<MessageId>),
  /** Leaves it to admins to let people in, or to every member again. Admins only. */
  restrictInvites: groupRequest('journalled', { isOn: v.boolean() }, orError<MessageId>),
};

const keys = v.pipe(v.array(key), v.maxLength(10_000), v.readonly());

/** For `PeerStatus.unconfirmed`; handled by main/peer/commands/confirmation-commands.ts. */
export const CONFIRMATION_REQUESTS = {
  /** Says that the members and invites are right, apart from these corrections. */
  confirmMembers: groupRequest(
    'awaited',
    { remove: keys, dismiss: keys, retire: keys, revoke: keys },
    orError<null>,
  ),
  /** Takes the word of an admin's device that has confirmed them. */
  acceptMembers: groupRequest('awaited', { admin: key }, orError<null>),
};

/** Handled by `Peer.approvals`. */
export const APPROVAL_REQUESTS = {
  /** Admits or declines some of `GroupCard.applicants`. */
  answerApplicants: groupRequest(
    'journalled',
    {
      applicants: keys,
      isAccepted: v.boolean(),
    },
    orError<null>,
  ),
};

/** Invites to an open group; handled by main/groups/open-group/group-invites.ts. */
export const INVITE_REQUESTS = {
  makeInvite: groupRequest(
    'awaited',
    {
      until: integer(0, TIME_MAX),
      uses: integer(0, INVITE_USES_MAX),
      asks: v.optional(v.boolean()),
    },
    orError<InviteView>,
  ),
  /** All members' valid invites, oldest first; null while the group is not open. */
  getInvites: groupRequest('transient', {}, orNull<readonly InviteView[]>),
};

/** Handled by main/groups/open-group/key-verification.ts. */
export const SAFETY_NUMBER_REQUESTS = {
  /** The safety number, which two members compare to verify each other's keys; null while the group is not open. */
  getSafetyNumber: groupRequest(
    'transient',
    {},
    orNull<
      SafetyNumber & {
        /** In the order of their places. */
        readonly persons: readonly PersonKey[];
        /** A check is stored that names no partner. */
        readonly hasListCheck: boolean;
      }
    >,
  ),
  /**
   * Records that these digits matched on the screen of `who`. Returns all comparisons; null if the safety number has changed
   * meanwhile, or `who` is no other member.
   */
  confirmSafetyNumber: groupRequest(
    'awaited',
    { digits: listOf(shortString, 6), who: key },
    orNull<readonly Comparison[]>,
  ),
};

/** Reading the conversation; handled by main/groups/open-group/conversation-queries.ts. */
export const QUERY_REQUESTS = {
  /** Final rows from a row index on, by their indexes within `thread`, `topic` or else the view of all topics. */
  loadRows: groupRequest(
    'transient',
    {
      from: positiveInteger,
      limit: integer(1, 500),
      topic: v.optional(topic),
      thread: v.optional(message),
    },
    orEmpty<Row>,
  ),
  /** The newest final lists that are not closed, the newest first. `findMessages` has their rows. */
  getLists: groupRequest('transient', { limit: integer(1, 100) }, orEmpty<ListVersion>),
  /** The rows of these messages; messages that are not final are omitted. */
  findMessages: groupRequest('transient', { messages: listOf(message, 100) }, orEmpty<Row>),
  /** Adds a thread's rows to the `rows-changed` events, beginning with its newest ones; null ends that. */
  selectThread: groupRequest('transient', { thread: v.nullable(message) }, noResult),
  /** Null for a message that is not final. */
  getDetails: groupRequest('transient', { message }, orNull<MessageDetails>),
  /** Explains the entries in a range of sequence numbers between two rows; null while the group is not open. */
  getSeqGap: groupRequest(
    'transient',
    { from: positiveInteger, to: positiveInteger },
    orNull<SeqGap>,
  ),
  /**
   * Full-text search, newest first (syntax: shared/view/search-text.ts); with `before`, only above that row index.
   * `#1042` finds that sequence number, and `2026-12-01` the first message of that day.
   */
  search: groupRequest(
    'transient',
    { query: shortString, before: v.nullable(positiveInteger), limit: integer(1, 200) },
    (): SearchResult => ({ hits: [], isComplete: true }),
  ),
  /** The row with this sequence number, wherever it stands; null if that entry has none. */
  findRow: groupRequest('transient', { seq: positiveInteger }, orNull<Row>),
  /** The index of the row with this sequence number, or of the next row: not every entry has one. */
  findRowIndex: groupRequest(
    'transient',
    { seq: positiveInteger, topic: v.optional(topic), thread: v.optional(message) },
    (): RowIndex => 1,
  ),
};

/** Handled by main/groups/open-group/archive-search.ts. */
export const ARCHIVE_REQUESTS = {
  /** Like `search`, in the messages of the group's chat archives. */
  searchArchives: groupRequest(
    'transient',
    { query: shortString, limit: integer(1, ARCHIVE_HITS_MAX) },
    () => NO_ARCHIVE_HITS,
  ),
};

/** Sending and downloading attachments in an open group; handled by main/groups/open-group/group-files.ts. */
export const FILE_REQUESTS = {
  /** Begins importing a file of this size. An earlier import that was not sent is discarded. */
  beginFileImport: groupRequest(
    'transient',
    { size: integer(0, Number.MAX_SAFE_INTEGER) },
    orError<null>,
  ),
  /** Appends bytes to the import. The renderer sends content, never a path. */
  appendToFileImport: groupRequest('transient', { bytes: bytes(FILE_CHUNK_BYTES) }, orError<null>),
  discardFileImport: groupRequest('transient', {}, noResult),
  /** Sends a message with the imported file, as a reply to `replyTo` unless that is null. */
  sendFile: groupRequest(
    'awaited',
    {
      ...fileMetadataFields,
      reducedPicture: v.optional(bytes(REDUCED_BYTES_MAX)),
      tap,
      text,
      replyTo: v.nullable(message),
      ...placement,
    },
    orError<MessageId>,
  ),
  /** The message that `sendFile` has written for this tap; null if there is none. */
  findSentFile: groupRequest('transient', { tap }, orNull<MessageId>),
  /** The download state of a message's file; null if it has none. */
  getFile: groupRequest('transient', { message }, orNull<FileState>),
  /** Reads a part of a message's file; null unless all of it is downloaded and intact. */
  readFilePart: groupRequest(
    'transient',
    { message, at: integer(0, Number.MAX_SAFE_INTEGER), length: integer(1, FILE_CHUNK_BYTES) },
    orNull<Uint8Array>,
  ),
  /** Starts or stops downloading a message's file from the peers that have it. */
  setDownloadRequested: groupRequest('journalled', { message, isOn: v.boolean() }, noResult),
  /** Records that the user has played an audio message. This stays local. */
  markPlayed: groupRequest('automatic', { message }, noResult),
  /**
   * Deletes the local copy of a message's file until the user requests it again. Without `evenIfLastCopy`, it keeps the file and returns false if
   * no other online peer has a copy, or only recently joined peers do.
   */
  evictFile: groupRequest(
    'journalled',
    { message, evenIfLastCopy: v.boolean() },
    (): boolean => true,
  ),
};

/** Sending and drafts; handled by main/groups/draft-manager/draft-manager.ts. */
export const COMPOSER_REQUESTS = {
  /** Sends a text, as a reply to `replyTo` unless that is null. */
  sendText: groupRequest(
    'journalled',
    { text, replyTo: v.nullable(message), ...placement },
    orError<MessageId>,
  ),
  /** Queues a text to be sent once the user is admitted. */
  queueEarlyMessage: groupRequest('journalled', { text }, noResult),
  /** Deletes a queued text by its zero-based index. */
  deleteEarlyMessage: groupRequest(
    'journalled',
    { index: v.pipe(v.number(), v.safeInteger(), v.minValue(0)) },
    noResult,
  ),
  /** Each topic and each thread has its own draft, and so has the all-topics view. */
  saveDraft: groupRequest('draft', { text, ...draftScope, tap }, noResult),
  saveDraftTarget: groupRequest(
    'draft',
    { draftTarget: v.nullable(draftTarget), ...draftScope, tap },
    noResult,
  ),
  /** Prepends a refused text or caption to a draft. */
  returnToDraft: groupRequest('journalled', { text, ...draftScope }, noResult),
};

/** What the window shows; handled by main/user/window/window-controller.ts. */
export const WINDOW_REQUESTS = {
  getApp: appRequest('transient', {}, orThrow<AppView>),
  /** Selects a group, or the start screen for null. All groups stay open. */
  selectGroup: appRequest('automatic', { group: v.nullable(group) }, noResult),
  /** Null for a group that this app is no longer in. */
  getSnapshot: groupRequest('transient', {}, orThrow<GroupSnapshot | null>),
  /** Clears `AppView.damage`. */
  dismissDamage: appRequest('transient', {}, noResult),
};

/** Requests that affect several groups or the user's other devices; handled by main/user/user-services.ts. */
export const USER_REQUESTS = {
  /** Forwards a message of the group `from` with its file. */
  forwardFile: groupRequest('journalled', { from: group, message, text }, orError<MessageId>),
  /** The STUN and TURN servers for a call in this group. Takes at most 7 s. A TURN credential lasts a day. */
  getCallServers: groupRequest('transient', {}, (): CallServers => ({
    iceServers: [],
    privateOnly: true,
  })),
  /** Begins to move a club to the new server whose first admin has this link. */
  moveClub: appRequest('awaited', { club: group, link }, orError<null>),
  /**
   * Leaves permanently, after making `successor` an admin. The group's local data and keys are deleted once a relay or a member has all
   * that the user has sent. That proof is waived if the group was not open when the user confirmed (`wasOpen`; by default, whether it is now).
   */
  leaveGroup: groupRequest(
    'journalled',
    { successor: v.optional(key), wasOpen: v.optional(v.boolean()) },
    orError<null>,
  ),
  /** Deletes the data of a group in `AppView.leaving` without waiting any longer. */
  giveUpLeftGroup: appRequest('journalled', { ref: group }, noResult),
  /** Forgets `AppView.failedJobs`. */
  dismissFailedJobs: appRequest('journalled', {}, noResult),
};

/** Starting and joining; handled by main/user/window/start-screen.ts. */
export const START_SCREEN_REQUESTS = {
  startGroup: appRequest('awaited', startForm.entries, orFormError<null>),
  joinGroup: appRequest('awaited', joinForm.entries, orFormError<null>),
  /** Cancels an unfinished join and returns to the start screen. */
  cancelJoin: groupRequest('journalled', {}, orError<null>),
  readInvite: appRequest('transient', { link }, orFormError<InviteLinkInfo>),
};

/** Groups on the local network; handled by main/groups/discovery.ts. */
export const NEARBY_REQUESTS = {
  /** Starts or stops advertising the group on the local network for a limited time, so that others can ask to join. */
  advertiseNearby: groupRequest('transient', { isOn: v.boolean() }, noResult),
  /** Sends an invite request under this name to a group on the local network; a null `id` cancels it. */
  askToJoinNearby: appRequest(
    'transient',
    { id: v.nullable(shortString), name: shortString },
    noResult,
  ),
  /** Starts local discovery on systems where it only runs on request. */
  searchNearby: appRequest('transient', {}, noResult),
  /** Accepts or declines those of these invite requests that are still pending. */
  answerInviteRequests: appRequest(
    'transient',
    {
      requests: v.pipe(v.array(positiveInteger), v.maxLength(PENDING_REQUESTS_MAX)),
      isAccepted: v.boolean(),
    },
    noResult,
  ),
  /** Names the group whose invite dialog is open. It takes requests from any network meanwhile. */
  setInviting: appRequest('transient', { to: v.nullable(shortString) }, noResult),
};

/** The system requests about backup files: main/app/backup/backup-requests.ts, web/peer/worker/backup/. One backup or restore runs at a time. */
export const BACKUP_REQUESTS = {
  createBackupWords: appRequest('transient', {}, orEmpty<string>),
  /** Writes a backup through a save dialog. Null if the user cancels. */
  saveBackup: appRequest(
    'awaited',
    { words: shortString, omitsFiles: v.boolean() },
    orError<SavedBackup | null>,
  ),
  /** Like `saveBackup`, but asks for a folder, and repeats it there every week. Only in the app. */
  startWeeklyBackups: appRequest(
    'awaited',
    { words: shortString, omitsFiles: v.boolean() },
    orError<SavedBackup | null>,
  ),
  stopWeeklyBackups: appRequest('awaited', {}, noResult),
  getBackupStatus: appRequest('transient', {}, orNull<BackupStatus>),
  /** Asks for a backup or a recovery file. Null if the user cancels. */
  chooseRestoreFile: appRequest('transient', {}, orNull<RestoreFile>),
  /** Returns the titles of the groups that the next start adds; null if the user cancels. */
  restoreBackup: appRequest('awaited', { words: shortString }, orError<readonly string[] | null>),
  /** From 0 to 1; null while the size of the work is unknown. */
  getBackupProgress: appRequest('transient', {}, orNull<number>),
  cancelBackup: appRequest('transient', {}, noResult),
  /** Restarts the app, if a restore waits for that. */
  restartForRestore: appRequest('transient', {}, noResult),
};

/**
 * Requests that involve the local machine, and so are not for a remote page; handled by main/app/system-requests.ts.
 */
export const SYSTEM_REQUESTS = {
  ...BACKUP_REQUESTS,
  /** Exports the whole conversation through a save dialog. Returns the path, in a browser only a ZIP file's name; else null. */
  exportConversation: groupRequest(
    'awaited',
    { format: v.picklist(EXPORT_FORMAT_NAMES) },
    orError<string | null>,
  ),
  /** Null unless an export of this group is running. */
  getExportProgress: groupRequest('transient', {}, orNull<ExportProgress>),
  /** Passes the user's choice to the group's running export. */
  answerExport: groupRequest('transient', { choice: v.picklist(EXPORT_CHOICES) }, noResult),
  /** Saves a message's file through a save dialog. Returns the path; null if the user cancels. */
  saveFile: groupRequest('awaited', { message }, orError<string | null>),
  /** Saves a new recovery file through a save dialog. False if the user cancels. */
  saveRecoveryFile: appRequest(
    'awaited',
    { text: v.pipe(v.string(), v.maxLength(RECOVERY_FILE_BYTES_MAX)) },
    orError<boolean>,
  ),
  /** Saves an iCalendar file, which is named after `title`, through a save dialog. False if the user cancels. */
  saveCalendarFile: appRequest(
    'awaited',
    { title: shortString, text: calendarText },
    orError<boolean>,
  ),
  /** Whether a message's file is an animated image. */
  isAnimated: groupRequest('transient', { message }, (): boolean => false),
  /** Opens a read-only copy of a message's file in the default application. */
  openFile: groupRequest('transient', { message }, orError<null>),
  /** Drags a read-only copy of a message's file out of the window, if the mouse button is still down once it is copied. */
  dragFile: groupRequest('transient', { message }, orError<null>),
  /** Stores or updates the metadata of a draft's attachment. False if the write fails. */
  saveDraftFile: groupRequest('draft', draftFile, (): boolean => false),
  /** Appends bytes to a draft's attachment. False if they exceed the limit, or the disk is nearly full. */
  addToDraftFile: groupRequest(
    'automatic',
    { key: positiveInteger, bytes: bytes(FILE_CHUNK_BYTES) },
    (): boolean => false,
  ),
  /** Reads one chunk of a draft's attachment from this offset. */
  readDraftFile: groupRequest(
    'transient',
    { key: positiveInteger, at: integer(0, Number.MAX_SAFE_INTEGER) },
    orNull<Uint8Array>,
  ),
  dropDraftFile: groupRequest('draft', { key: positiveInteger }, noResult),
  /** The draft attachments of all groups, oldest first. */
  getDraftFiles: appRequest('transient', {}, orEmpty<StoredDraftFile>),
  /** Puts a picture on the clipboard: four bytes for each pixel, as `nativeImage.createFromBitmap` takes them. */
  copyPicture: appRequest(
    'transient',
    {
      width: integer(1, PIXELS_MAX),
      height: integer(1, PIXELS_MAX),
      pixels: bytes(COPIED_BYTES_MAX),
    },
    (): boolean => false,
  ),
  /** Shows the file that was saved last, in its folder. */
  showExportInFolder: appRequest('transient', {}, noResult),
  saveSettings: appRequest(
    'journalled',
    {
      ...settings.entries,
      /** The fields that the user has changed; by default all. */
      chosen: v.optional(v.array(shortString)),
    },
    noResult,
  ),
  /** Installs the available update, or opens its release page. */
  installUpdate: appRequest('transient', {}, noResult),
  /** The disk usage of all groups' files. */
  getDiskUsage: appRequest('transient', {}, orNull<FileUsage>),
  /** Starts serving the page with which phones join this group. Returns its URL. */
  servePage: groupRequest('transient', {}, orError<string>),
  /** Whether the desktop has a tray. */
  hasTray: appRequest('transient', {}, orNull<boolean>),
  /** Whether the system has refused the last notification. */
  hasNotificationFailed: appRequest('transient', {}, (): boolean => false),
  /** True once the text is on the clipboard. */
  copyText: appRequest(
    'transient',
    { text: v.pipe(v.string(), v.maxLength(COPIED_LENGTH_MAX)) },
    (): boolean => false,
  ),
  /** Opens the inspector for an open group. */
  openInspector: groupRequest('transient', { message: v.nullable(message) }, noResult),
  /** Opens the lab: a window with a few real peers to experiment on. */
  openLab: appRequest('transient', {}, noResult),
  /** Runs a command of the native menu that the user has chosen in the command palette. */
  runHostCommand: appRequest('transient', { command: v.picklist(HOST_COMMANDS) }, noResult),
  /**
   * Opens an http(s) or mailto link in the system's browser after the main process has checked it. An invite link is
   * handled in the app: it selects its group or prefills the start screen.
   */
  openLink: appRequest('transient', { url: link }, noResult),
  /**
   * Fetches a link preview, once per click and only if the setting is on. Null if the page has no preview data or must
   * not be fetched.
   */
  getLinkPreview: appRequest('transient', { url: link }, orNull<LinkPreviewData>),
};

export const REQUESTS = {
  ...GROUP_REQUESTS,
  ...OPENER_REQUESTS,
  ...REACH_REQUESTS,
  ...TURNED_AWAY_REQUESTS,
  ...READ_STATE_REQUESTS,
  ...GROUP_LIST_REQUESTS,
  ...BOOKMARK_REQUESTS,
  ...LISTING_REQUESTS,
  ...DEVICE_REQUESTS,
  ...DIRECT_REQUESTS,
  ...PEOPLE_REQUESTS,
  ...RECOVERY_REQUESTS,
  ...CALL_REQUESTS,
  ...MAILBOX_REQUESTS,
  ...MESSAGE_REQUESTS,
  ...LIST_REQUESTS,
  ...TOPIC_REQUESTS,
  ...GROUP_INFO_REQUESTS,
  ...EXPIRY_REQUESTS,
  ...MEMBERSHIP_REQUESTS,
  ...CONFIRMATION_REQUESTS,
  ...APPROVAL_REQUESTS,
  ...INVITE_REQUESTS,
  ...SAFETY_NUMBER_REQUESTS,
  ...QUERY_REQUESTS,
  ...ARCHIVE_REQUESTS,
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

export type NameWith<Kind extends Effect> = {
  [Name in RequestName]: Requests[Name]['effect'] extends Kind ? Name : never;
}[RequestName];

export function namesWith<Kind extends Effect>(...effects: readonly Kind[]): NameWith<Kind>[] {
  const hasOne = (name: RequestName): boolean =>
    effects.some((one) => one === REQUESTS[name].effect);
  return REQUEST_NAMES.filter(hasOne) as NameWith<Kind>[];
}

export type Args<Name extends RequestName> =
  Requests[Name] extends Request<infer Value, unknown> ? Value : never;
export type ResponseTo<Name extends RequestName> = ReturnType<Requests[Name]['fallback']>;

/** The handler methods for a request table. Expected failures are part of the answer; handlers throw only for bugs. */
export type Handlers<Table extends Partial<Requests>> = {
  readonly [Name in keyof Table & RequestName]: (
    args: Args<Name>,
  ) => ResponseTo<Name> | Promise<ResponseTo<Name>>;
};

/** A request's arguments without `group`, as that group's handler gets them. */
export type GroupArgs<Name extends RequestName> = Omit<Args<Name>, 'group'>;

export type HandlersInGroup<Table> = {
  readonly [Name in keyof Table & RequestName]: (
    args: GroupArgs<Name>,
  ) => ResponseTo<Name> | Promise<ResponseTo<Name>>;
};

/** What the preload exposes as `window.lockstep`: one function per request, and an event subscription. */
export type LockstepBridge = {
  readonly [Name in RequestName]: (args: Args<Name>) => Promise<ResponseTo<Name>>;
} & {
  /** Subscribes to events; returns the function that unsubscribes. */
  readonly subscribe: (listener: (event: RendererEvent) => void) => () => void;
  /**
   * Browser only, where elements cannot load an attachment's URL: reads it as a `Blob`, or null. `unknown` since shared/ lacks that type.
   */
  readonly readAttachment?: (address: string) => Promise<unknown>;
  readonly tapStorage?: TapStorage;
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
