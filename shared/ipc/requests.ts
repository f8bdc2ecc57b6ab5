/**
 * Everything that a page may ask, once: a name, what the arguments must be, and the type of the answer. The functions of
 * the bridge, the checks of the main process and the bridge of tests follow from it.
 *
 * Answers are values, because only an error's text would survive the bridge. Each request also says what the page takes
 * for the answer if there is none: the app is no longer in that group, or could not do it.
 */
import * as v from 'valibot';
import { PIECE_BYTES } from '../files/pieces.ts';
import { PIXELS_MAX } from '../record/attachment.ts';
import { LOOKS, OPTIONS_MAX } from '../record/list.ts';
import type { Finding } from '../diagnostics/findings.ts';
import {
  type FileState,
  type GroupCode,
  INVITE_USES_MAX,
  type MessageId,
  type InviteView,
  type JoinCode,
  type NodeError,
  type PeerKey,
  TIME_MAX,
  type TopicId,
} from '../model.ts';
import { err, ok, type Result } from '../result.ts';
import type { Gap } from '../view/gap.ts';
import type { Place, Row } from '../view/row.ts';
import {
  aim,
  announced,
  bytes,
  fileFacts,
  friends,
  group,
  identity,
  integer,
  key,
  line,
  link,
  linkPreview,
  listOf,
  message,
  newOption,
  option,
  place,
  settings,
  text,
  topic,
} from './schemas.ts';
import type {
  AppView,
  FileRoom,
  FormError,
  Found,
  Invitation,
  MessageDetails,
  PageEvent,
  PageLook,
  Snapshot,
} from './contract.ts';
import { draftFile, type StoredDraftFile } from './draft-files.ts';

/** A picture on the clipboard has at most this many. */
export const COPIED_PIXELS_MAX = 16_000_000;
const COPIED_BYTES_MAX = 4 * COPIED_PIXELS_MAX;

/** Longest text that can be copied, UTF-16 units: long conversations are. */
export const COPIED_LENGTH_MAX = 16_000_000;

interface Request<Args, Answer> {
  readonly args: v.GenericSchema<unknown, Args>;
  /** The arguments name the group that it is about. */
  readonly isInGroup: boolean;
  readonly unanswered: (why: string) => Answer;
}

function ask<Fields extends v.ObjectEntries, Answer>(
  fields: Fields,
  unanswered: (why: string) => Answer,
): Request<v.InferOutput<v.StrictObjectSchema<Fields, undefined>>, Answer> {
  return { args: v.strictObject(fields), isInGroup: false, unanswered };
}

function inGroup<Fields extends v.ObjectEntries, Answer>(
  fields: Fields,
  unanswered: (why: string) => Answer,
) {
  return { ...ask({ group, ...fields }, unanswered), isInGroup: true };
}

// The types of answers stand in the table alone, as `orNull<GroupCode>`.
/* oxlint-disable typescript/no-unnecessary-type-parameters */
/** There is nothing to say. */
const done = (): null => null;
const orNull = <Answer>(): Answer | null => null;
const orNone = <Item>(): readonly Item[] => [];
/** A value, or why not, in words for people. */
const outcome = <Value>(why: string): Result<Value, NodeError> =>
  err({ code: 'NOT_READY', message: why, fatal: false });
/** The same for a form, which shows the words at a field. */
const formOutcome = <Value>(why: string): Result<Value, FormError> =>
  err({ field: null, code: 'NOT_READY', message: why });
/** Without an answer the page can't go on: it says so, and asks again if somebody wants that. */
const always = <Answer>(why: string): Answer => {
  throw new Error(why);
};
/* oxlint-enable typescript/no-unnecessary-type-parameters */

/** About a group, whether it is open or not: main/peer/groups/open-group.ts answers. */
export const GROUP_REQUESTS = {
  /** Tries once more to open a group that has ended. */
  reopenGroup: inGroup({}, formOutcome<null>),
  /** Which messages of this group the system announces; null: as the settings say. */
  announceGroup: inGroup({ announced: v.nullable(announced) }, done),
  /** This user has said where their friends are. If an invitation could not reach them there, the group is opened anew so that it does. */
  placeFriends: inGroup({ friends }, formOutcome<null>),
  /** Opens the group anew so that other computers reach it, from now on at every start. */
  listenEverywhere: inGroup({}, formOutcome<null>),
  /** Opens the group anew so that people elsewhere reach it, or no longer do, from now on at every start. */
  reachAnywhere: inGroup({ isOn: v.boolean() }, formOutcome<null>),
  /** Why others are not reached, and whether they reach this computer. It takes a few seconds. */
  testWays: inGroup({}, orNone<Finding>),
  /** Goes on without members who never come back, or comes along with somebody who has done so. The group is opened anew. */
  goOn: inGroup({ how: v.picklist(['alone', 'along']) }, formOutcome<null>),
};

/** Read state of a group; handled by main/peer/groups/read-state.ts. */
export const READ_STATE_REQUESTS = {
  /** Somebody has seen everything up to this number, and all that waits; with a topic, only its messages. */
  markRead: inGroup({ seq: place, topic: v.optional(topic) }, done),
  /** The conversation has only the rows of this topic from now on, or with null all of them. */
  showTopic: inGroup({ topic: v.nullable(topic) }, done),
  muteTopic: inGroup({ topic, isMuted: v.boolean() }, done),
};

/** What this user says in an open group: main/peer/node/commands/message-commands.ts answers. */
export const SPEECH_REQUESTS = {
  /** Gives the group another name, for everybody. */
  nameGroup: inGroup({ name: line }, outcome<MessageId>),
  /** Gives this app's user another name in the group, for everybody. */
  nameSelf: inGroup({ name: line }, outcome<MessageId>),
  /** Says here what was said in another group. The names in it call nobody. */
  forwardText: inGroup({ text }, outcome<MessageId>),
  /** Sends a list; the text is its question. */
  sendList: inGroup(
    {
      text,
      look: v.picklist(LOOKS),
      isSingle: v.boolean(),
      options: listOf(v.strictObject(newOption), OPTIONS_MAX),
      topic: v.optional(topic),
    },
    outcome<MessageId>,
  ),
  /** Gives one of this user's messages another text, for everybody. */
  editMessage: inGroup({ message, text }, outcome<MessageId>),
  /** Adds a preview for a link to one of this user's messages. */
  addLinkPreview: inGroup({ message, preview: linkPreview }, outcome<MessageId>),
  /** Puts an emoji below a message, or takes it back. */
  react: inGroup({ message, emoji: line, isOn: v.boolean() }, outcome<MessageId>),
  /** Deletes one of this user's messages for everybody. */
  deleteMessage: inGroup({ message }, outcome<MessageId>),
  /** Hides a message for everybody, or shows it again; admins can. */
  hideMessage: inGroup({ message, isHidden: v.boolean() }, outcome<MessageId>),
};

/** What this user does with a list in an open group: main/peer/node/commands/list-commands.ts answers. */
export const LIST_REQUESTS = {
  /** Puts this user on an option, or takes them off. */
  pick: inGroup({ message, option, isOn: v.boolean() }, outcome<MessageId>),
  /** Gives one of this user's lists one more option. */
  addOption: inGroup({ message, ...newOption }, outcome<MessageId>),
  /** Closes a list for everybody; its author and admins can. */
  closeList: inGroup({ message }, outcome<MessageId>),
};

/** What this user does with the topics of an open group: main/peer/node/commands/topic-commands.ts answers. */
export const TOPIC_REQUESTS = {
  /** The topic with this name. If the group has none, this opens it. */
  openTopic: inGroup({ name: line }, outcome<TopicId>),
  /** Admins can do these two, and the member who has opened the topic. */
  renameTopic: inGroup({ topic, name: line }, outcome<MessageId>),
  closeTopic: inGroup({ topic, isClosed: v.boolean() }, outcome<MessageId>),
  /** Moves a message to a topic, or with null out of all; its author and admins can. */
  moveMessage: inGroup({ message, topic: v.nullable(topic) }, outcome<MessageId>),
};

/** What this user does about who belongs to an open group: main/peer/node/commands/membership-commands.ts answers. */
export const BELONGING_REQUESTS = {
  /** Takes back an invite; its maker and admins can. */
  revokeInvite: inGroup({ invite: key }, outcome<MessageId>),
  /** Makes a code that one person can join with, by the address of this computer. */
  makeCode: inGroup({}, outcome<JoinCode>),
  /**
   * Removes somebody for good; admins can. With `endsInvites` it takes back all open invites, because a member may have
   * any of them; else only the one that they came with.
   */
  removeMember: inGroup({ who: key, endsInvites: v.optional(v.boolean()) }, outcome<MessageId>),
  /** Makes somebody an admin, or takes that back; admins can. */
  appoint: inGroup({ who: key, isAdmin: v.boolean() }, outcome<MessageId>),
};

/** Invites for others, and what this user looks up in an open group: main/peer/groups/user-commands.ts answers. */
export const PARTICIPANT_REQUESTS = {
  makeInvite: inGroup(
    { until: integer(0, TIME_MAX), uses: integer(0, INVITE_USES_MAX) },
    outcome<InviteView>,
  ),
  /** Everybody's invites with which somebody can still join, the oldest first; null while the group is not open. */
  getInvites: inGroup({}, orNull<readonly InviteView[]>),
  /** What people compare to be sure of each other; null while the group is not open. */
  getGroupCode: inGroup({}, orNull<GroupCode>),
  /**
   * These digits were the same on another screen: everybody who is a member now is noted as compared. The keys of all who
   * are; null if the group's code is another one by now.
   */
  noteCompared: inGroup({ digits: listOf(line, 6) }, orNull<readonly PeerKey[]>),
  /** Final rows from a place on; with a topic, its rows by their places in it. */
  loadRows: inGroup({ from: place, limit: integer(1, 500), topic: v.optional(topic) }, orNone<Row>),
  /** The newest final lists that are not closed, the newest first. */
  getLists: inGroup({ limit: integer(1, 100) }, orNone<Row>),
  /** Rows of messages; nothing for those that are not final. */
  findMessages: inGroup({ messages: listOf(message, 100) }, orNone<Row>),
  /** Null for a message that is not final. */
  getDetails: inGroup({ message }, orNull<MessageDetails>),
  /** What took the numbers from one to another, between two rows; null while the group is not open. */
  getGap: inGroup({ from: place, to: place }, orNull<Gap>),
  /**
   * The newest messages with what was typed (shared/view/search-text.ts); with `before` only those above that place.
   * `#1042` finds what has this number, `2026-12-01` what was said first on that day.
   */
  search: inGroup(
    { typed: line, before: v.nullable(place), limit: integer(1, 200) },
    (): Found => ({ hits: [], isComplete: true }),
  ),
  /** The place of what has this number, else of what comes next: not every number has a row. */
  findPlace: inGroup({ seq: place, topic: v.optional(topic) }, (): Place => 1),
};

/** Files that this user sends in an open group, and those that came: main/peer/groups/group-files.ts answers. */
export const FILE_REQUESTS = {
  /** Begins to take in a file of this size. One that was begun before and not sent is dropped. */
  beginFile: inGroup({ size: integer(0, Number.MAX_SAFE_INTEGER) }, outcome<null>),
  /** The next bytes of it. The page hands them over: it never names a path. */
  addToFile: inGroup({ bytes: bytes(PIECE_BYTES) }, outcome<null>),
  /** Nobody wants to send it any more. */
  dropFile: inGroup({}, done),
  /** Says something with the file that was taken in, as an answer to the message `re` if that is not null. */
  sendFile: inGroup(
    { ...fileFacts, text, re: v.nullable(message), topic: v.optional(topic) },
    outcome<MessageId>,
  ),
  /** How much of a message's file is here; null if it has none. */
  getFile: inGroup({ message }, orNull<FileState>),
  /** Fetches a message's file from whoever has it, or stops with that. */
  fetchFile: inGroup({ message, isOn: v.boolean() }, done),
  /** This user has played the sound of a message. Nobody else learns it. */
  hearFile: inGroup({ message }, done),
  /**
   * Takes a message's file off this computer until somebody wants it again. False if nobody else who is here has it, or only
   * newcomers: then it goes only with `evenLast`.
   */
  freeFile: inGroup({ message, evenLast: v.boolean() }, (): boolean => true),
};

/** Sending and drafts; handled by main/peer/groups/window/composer-state.ts. */
export const COMPOSER_REQUESTS = {
  /** Says something, as an answer to the message `re` if that is not null. */
  sendMessage: inGroup(
    { text, re: v.nullable(message), topic: v.optional(topic) },
    outcome<MessageId>,
  ),
  /** Says something as soon as the group has let this user in. */
  sendEarly: inGroup({ text }, done),
  /** Deletes such a message before it is sent; the first one has the index 0. */
  deleteEarly: inGroup({ index: v.pipe(v.number(), v.safeInteger(), v.minValue(0)) }, done),
  /** Each topic has its own draft, and so has the view of all topics. */
  saveDraft: inGroup({ text, topic: v.optional(topic) }, done),
  saveAim: inGroup({ aim: v.nullable(aim), topic: v.optional(topic) }, done),
  /** Puts the caption of files that were not sent above a draft that is no longer on screen. */
  returnToDraft: inGroup({ text, topic: v.optional(topic) }, done),
};

/** What a window looks at: main/peer/groups/window/window-session.ts answers. */
export const VIEWER_REQUESTS = {
  getApp: ask({}, always<AppView>),
  /** Shows a group's conversation, or with null the first card. No group is left by that. */
  selectGroup: ask({ group: v.nullable(group) }, done),
  /** Null for a group that this app is no longer in. */
  getSnapshot: inGroup({}, always<Snapshot | null>),
  /** Says in another group what was sent in one, with its file. */
  forwardFile: ask({ from: group, message, to: group, text }, outcome<MessageId>),
  startGroup: ask({ ...identity, groupName: line }, formOutcome<null>),
  joinGroup: ask({ ...identity, seed: line, invite: link, code: line }, formOutcome<null>),
  /** Ends the search for a group that has not answered yet, and goes back to the first card. */
  cancelJoin: inGroup({}, done),
  /** Shows the first card with this group's own invite filled in. */
  joinAgain: inGroup({}, done),
  /** Says goodbye for good: the group's data and keys are removed from this machine. */
  leaveGroup: inGroup({}, done),
  readInvite: ask({ link }, formOutcome<Invitation>),
  /** Others in the same network see the group for a while and can ask to join, or no longer. */
  showNearby: inGroup({ isOn: v.boolean() }, done),
  /** Asks to join a group in the same network, as somebody with this name; with null gives that up. */
  askNearby: ask({ id: v.nullable(line), name: line }, done),
  /** Looks for groups in the same network, where that waits until somebody wants it. */
  searchNearby: ask({}, done),
  /** Lets somebody in who has asked, or sends them away. */
  answerAsker: ask({ asker: place, isWelcome: v.boolean() }, done),
};

/** For the computer that the app runs on, so not for a page that is open elsewhere: main/app/system-requests.ts answers. */
export const COMPUTER_REQUESTS = {
  /** Asks where to, and saves the whole conversation there. The path; null if somebody thought better of it. */
  exportConversation: inGroup(
    { form: v.picklist(['page', 'text', 'json']) },
    outcome<string | null>,
  ),
  /** Asks where to, and saves the file of a message there. The path; null if somebody thought better of it. */
  saveFile: inGroup({ message }, outcome<string | null>),
  /** Whether the file of a message is a picture of several frames. */
  isAnimated: inGroup({ message }, (): boolean => false),
  /** Has another program open a copy of the file of a message, to which nobody can write. */
  openFile: inGroup({ message }, outcome<null>),
  /** Starts to drag such a copy out of the window, if the mouse button is still down when the copy is made. */
  dragFile: inGroup({ message }, outcome<null>),
  /** Stores the description of a file that waits in a draft, or a newer one. False if the disk refuses. */
  keepDraftFile: inGroup(draftFile, (): boolean => false),
  /** Appends the next bytes of it. False if they are too many, or the disk is nearly full. */
  addToDraftFile: inGroup({ key: place, bytes: bytes(PIECE_BYTES) }, (): boolean => false),
  /** A piece of it, from this offset on. */
  readDraftFile: inGroup(
    { key: place, at: integer(0, Number.MAX_SAFE_INTEGER) },
    orNull<Uint8Array>,
  ),
  dropDraftFile: inGroup({ key: place }, done),
  /** Those of all groups, the oldest first. */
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
  showExported: ask({}, done),
  saveSettings: ask(settings.entries, done),
  /** Starts the newer version of the app that is here, or opens the page that has it. */
  takeUpdate: ask({}, done),
  /** How much the files of all groups take. */
  getFileRoom: ask({}, orNull<FileRoom>),
  /** Whether this desktop shows icons of apps whose window is closed. */
  hasTray: ask({}, orNull<boolean>),
  /** True once others can paste it. */
  copyText: ask({ text: v.pipe(v.string(), v.maxLength(COPIED_LENGTH_MAX)) }, (): boolean => false),
  /** Opens a window that shows the protocol of an open group at work. */
  watchProtocol: inGroup({ message: v.nullable(message) }, done),
  /** Opens a window with a few real peers that people can play with. */
  openLab: ask({}, done),
  /**
   * Opens an http(s) or mailto link in the system's browser, after main has checked it. An invitation is for the app itself:
   * its group comes on screen, or the first card with the link in it.
   */
  openLink: ask({ url: link }, done),
  /**
   * Asks a site how its page looks in a preview, once for each click and only if the settings say so. Null if the page
   * does not tell, or must not be asked.
   */
  lookAtPage: ask({ url: link }, orNull<PageLook>),
};

export const REQUESTS = {
  ...GROUP_REQUESTS,
  ...READ_STATE_REQUESTS,
  ...SPEECH_REQUESTS,
  ...LIST_REQUESTS,
  ...TOPIC_REQUESTS,
  ...BELONGING_REQUESTS,
  ...PARTICIPANT_REQUESTS,
  ...FILE_REQUESTS,
  ...COMPOSER_REQUESTS,
  ...VIEWER_REQUESTS,
  ...COMPUTER_REQUESTS,
};

export type Requests = typeof REQUESTS;
export type RequestName = keyof Requests;
export const REQUEST_NAMES = Object.keys(REQUESTS) as readonly RequestName[];

export type Args<Name extends RequestName> =
  Requests[Name] extends Request<infer Value, unknown> ? Value : never;
export type Answer<Name extends RequestName> = ReturnType<Requests[Name]['unanswered']>;

/** The methods that answer the requests of a table. Expected failures are part of the answer; they throw only for bugs. */
export type Answers<Table extends Partial<Requests>> = {
  readonly [Name in keyof Table & RequestName]: (
    args: Args<Name>,
  ) => Answer<Name> | Promise<Answer<Name>>;
};

/** Arguments as a group gets them: it knows which one it is. */
export type Asked<Name extends RequestName> = Omit<Args<Name>, 'group'>;

type AnswersInGroup<Table> = {
  readonly [Name in keyof Table & RequestName]: (
    args: Asked<Name>,
  ) => Answer<Name> | Promise<Answer<Name>>;
};

export type GroupAnswers = AnswersInGroup<typeof GROUP_REQUESTS>;
export type ReadStateAnswers = AnswersInGroup<typeof READ_STATE_REQUESTS>;
export type SpeechAnswers = AnswersInGroup<typeof SPEECH_REQUESTS>;
export type ListAnswers = AnswersInGroup<typeof LIST_REQUESTS>;
export type TopicAnswers = AnswersInGroup<typeof TOPIC_REQUESTS>;
export type BelongingAnswers = AnswersInGroup<typeof BELONGING_REQUESTS>;
export type FileAnswers = AnswersInGroup<typeof FILE_REQUESTS>;
export type ParticipantAnswers = AnswersInGroup<typeof PARTICIPANT_REQUESTS>;

/** What the preload exposes as `window.lockstep`: a function for each request, and what happens. */
export type LockstepBridge = {
  readonly [Name in RequestName]: (args: Args<Name>) => Promise<Answer<Name>>;
} & {
  /** Calls the listener for each event; the returned function ends that. */
  readonly hear: (listener: (event: PageEvent) => void) => () => void;
};

/** The channel of events. */
export const EVENTS = 'events';

/** The checked arguments of a request, or one line that says which field is wrong and how. */
export function checkArgs(name: RequestName, args: unknown): Result<object, string> {
  const decoded = v.safeParse(REQUESTS[name].args, args, { abortEarly: true });
  if (decoded.success) return ok(decoded.output);
  const [issue] = decoded.issues;
  const path = v.getDotPath(issue);
  return err(`${name}${path === null ? '' : `.${path}`}: ${issue.message}`);
}
