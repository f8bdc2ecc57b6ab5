/**
 * The declaration of every record type: its number, who may write it, how peers treat it, and the layout of its content. The type of its
 * value, its encoder, its decoder, its payload and its fuzz input follow from that. A peer stores and forwards types that it does not know.
 */
import { CALL_OUTCOMES, type CallSummary, RING_CUTS } from '../calls/call-summary.ts';
import { isValidReducedPicture } from '../files/attachment.ts';
import { FILE_CHUNK_BYTES } from '../files/chunks.ts';
import type { SignedTerms } from '../invites/terms.ts';
import type { MessageId } from '../model.ts';
import { UNNAMED_PROTOCOL } from '../protocol-number.ts';
import { decodeWhole } from '../protocol/wire/byte-reader.ts';
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { HASH_BYTES } from '../protocol/wire/entry-codec.ts';
import { SIGNATURE_BYTES } from '../protocol/wire/key.ts';
import { must } from '../util/assert.ts';
import { isEmoji, type Text } from './contents.ts';
import {
  declarationOf,
  define,
  type Permission,
  type RecordType,
  type Trait,
} from './declaration.ts';
import { FILE_SERVERS_MAX, isFileServerUrl, MAILED_FILE_BYTES_MAX } from './file-servers.ts';
import { MEMBER_COLOURS } from './group-info-limits.ts';
import {
  bytes,
  flag,
  key,
  last,
  type Layout,
  list,
  map,
  merge,
  oneOf,
  orNull,
  range,
  struct,
  text,
  u8,
  u16,
  u32,
  u53,
  variants,
  where,
} from './layouts/combinators.ts';
import {
  groupId,
  inviteKey,
  memberName,
  messageId,
  name,
  partHashes,
  peerKey,
  personKey,
  signature,
  topicId,
} from './layouts/fields.ts';
import { description, infoChange, picture } from './layouts/group-info.ts';
import {
  lastOccurrence,
  listOption,
  newList,
  optionNumber,
  scheduleChange,
  seriesChange,
} from './layouts/lists.ts';
import {
  admissionLayout,
  mailKeysLayout,
  weeklyBoxLayout,
  memberWithoutAddress,
  recordedInvite,
  sealedSubscription,
} from './layouts/members.ts';
import {
  attachment,
  linkPreview,
  placement,
  placementInThread,
  reply,
  words,
} from './layouts/texts.ts';
import { isLifetime } from './lifetime.ts';
import { openListOf, type OptionPick } from './list.ts';
import { isRelayUrl, RELAYS_MAX } from './mailbox.ts';
import { EVENT_TIME_MAX } from './schedule.ts';

/** Undefined for an unknown or erased type. */
export function permissionOf(type: number | undefined): Permission | undefined {
  return declarationOf(type)?.permission;
}

export function hasTrait(type: number | undefined, trait: Trait): boolean {
  return declarationOf(type)?.traits?.includes(trait) === true;
}

/** Whether a record of this type decides who belongs to the group, or needs an admin. */
export function isDecision(type: number): boolean {
  const needsRight = permissionOf(type) === 'admin' || permissionOf(type) === 'admin-or-direct';
  return needsRight || hasTrait(type, 'membership') || type === BROWSER_POLICY;
}

function layoutOf<Value>(type: RecordType<Value>): Layout<Value> {
  return must(declarationOf(type), 'the record type is declared').layout as Layout<Value>;
}

const writer = new ByteWriter();

/** The content of a record with this value. */
export function encodeValue<Value>(type: RecordType<Value>, value: NoInfer<Value>): Uint8Array {
  writer.reset();
  layoutOf(type).write(writer, value);
  return writer.take();
}

/** Null if the content is malformed. */
export function decodeValue<Value>(type: RecordType<Value>, content: Uint8Array): Value | null {
  return decodeWhole(content, (r) => layoutOf(type).read(r));
}

/** The most additions in one ADMIN_DELETION, which each of their tombstones embeds. Further ones need further records. */
export const DELETED_ADDITIONS_MAX = 32;
/** The most admissions in one DEVICE_DELETION. Each takes 299 bytes and three signature checks. */
export const DEVICE_PATH_MAX = 32;
export const DHT_SECRET_BYTES = 32;
export const ALIAS_TAG_BYTES = 16;
/** A tag and a signature. */
export const ALIAS_BYTES = ALIAS_TAG_BYTES + SIGNATURE_BYTES;

export interface TextFields extends Text {
  /** The signature is invalid, or the key that made it is retired and may be stolen. */
  readonly mayBeForged?: true;
}

/** Deletes the record `message`, if both have the same author, or, with `asAdmin`, any message. */
export interface Deletion {
  readonly message: MessageId;
  readonly asAdmin?: true;
}

/** `asAdmin` says that the record has the admin's type. It counts only if the author is an admin. */
type WithRole<Value> = Value & { readonly asAdmin: boolean };

const asText = (value: Text): TextFields => value;
const inThread = (value: Text): TextFields => ({ ...value, isThreadOnly: true });
const asPick = (value: OptionPick): OptionPick => value;
const asDeletion = ({ message }: Deletion): Deletion => ({ message });
const byMember = <Value>(value: Value): WithRole<Value> => ({ ...value, asAdmin: false });
const byAdmin = <Value>(value: Value): WithRole<Value> => ({ ...value, asAdmin: true });

/** An invite or an admission whose terms belong to another record type is malformed. */
function purposeOf({ approvalBox, device }: SignedTerms): 'person' | 'device' | 'approval' {
  if (approvalBox !== undefined) return 'approval';
  return device === undefined ? 'person' : 'device';
}

/** A clock that was set back during a call gives a negative duration. */
const duration = map(
  u32,
  (read) => read,
  (seconds) => Math.max(0, seconds),
);
const move = struct({ message: messageId, topic: orNull(last(topicId)) });

// Types 1 to 63 are user content, which authors can delete.

/** A plain text in UTF-8. */
export const TEXT = define(1, 'member', {
  layout: struct({ text: text('rest') }),
  kind: 'text',
  fields: asText,
});
/** A text that is a reply or has mentions. Any other must be a {@link TEXT}. */
export const TEXT_WITH_REFERENCES = define(2, 'member', {
  layout: where(
    merge(reply, words),
    ({ mentions, replyTo }) => (replyTo ?? mentions) !== undefined,
  ),
  kind: 'text',
  fields: asText,
});
/** A file, with or without a text. */
export const FILE = define(3, 'member', {
  traits: ['file'],
  layout: merge(merge(reply, struct({ file: attachment })), words),
  kind: 'text',
  fields: asText,
});
/** A question with options that people can pick (list.ts). */
export const LIST = define(4, 'member', {
  traits: ['list'],
  layout: merge(struct({ list: newList }), words),
  kind: 'text',
  fields: (value) => asText({ ...value, list: openListOf(value.list) }),
});
/** Retired: it asked older apps for an update. Logs may hold it, so it stays declared, without a row and without a value to send. */
export const UPDATE_NOTICE = define(5, 'member', {
  traits: ['bookkeeping'],
  layout: struct({}) as Layout<never>,
});
/** Like {@link TEXT_WITH_REFERENCES}, {@link FILE} and {@link LIST}, for a message with a topic, a thread or a program. */
export const PLACED_TEXT = define(6, 'member', {
  traits: ['placed'],
  layout: merge(placement, words),
  kind: 'text',
  fields: asText,
});
export const PLACED_FILE = define(7, 'member', {
  traits: ['placed', 'file'],
  layout: merge(merge(placement, struct({ file: attachment })), words),
  kind: 'text',
  fields: asText,
});
export const PLACED_LIST = define(8, 'member', {
  traits: ['placed', 'list'],
  layout: merge(merge(placement, struct({ list: newList })), words),
  kind: 'text',
  fields: (value) => asText({ ...value, list: openListOf(value.list) }),
});
/** Like {@link PLACED_TEXT} and {@link PLACED_FILE}, for an answer that stays in its thread. */
export const THREAD_TEXT = define(9, 'member', {
  traits: ['placed', 'thread-only'],
  layout: merge(placementInThread, words),
  kind: 'text',
  fields: inThread,
});
export const THREAD_FILE = define(10, 'member', {
  traits: ['placed', 'thread-only', 'file'],
  layout: merge(merge(placementInThread, struct({ file: attachment })), words),
  kind: 'text',
  fields: inThread,
});

// Types 32 to 63 are *amendments*, most of which change an earlier message. They get no row of their own, even in a version that does
// not know them.

/** Replaces the text of a message of the same author. */
export const EDIT = define(32, 'member', {
  traits: ['deleted-with-message'],
  layout: merge(struct({ message: messageId }), words),
  kind: 'edit',
});
/** An emoji reaction, by any member. */
export const REACTION = define(33, 'member', {
  layout: struct({ message: messageId, isOn: flag, emoji: where(text('rest'), isEmoji) }),
  kind: 'reaction',
});
/** A preview for a link in a text of the same author (link-preview.ts). */
export const LINK_PREVIEW = define(34, 'member', {
  traits: ['deleted-with-message'],
  layout: struct({ message: messageId, preview: linkPreview }),
  kind: 'link-preview',
});
/** Adds an option to a list of the same author. */
export const LIST_OPTION = define(35, 'member', {
  traits: ['deleted-with-message'],
  layout: merge(struct({ message: messageId, option: optionNumber }), listOption),
  kind: 'option',
});
/** In stored logs: the author's next record belongs to a topic (topic.ts). */
export const TOPIC_ASSIGNMENT = define(36, 'member', {
  layout: struct({ topic: topicId }),
  kind: 'topic-assignment',
});
/** Moves a message of the same author to another topic, or with null out of its topic. */
export const TOPIC_MOVE = define(37, 'member', {
  layout: move,
  kind: 'move',
  fields: byMember,
});
/** Bytes that are sealed for some devices, and opaque to all others (main/peer/notes/). */
export const NOTE = define(38, 'member', { layout: bytes('rest') });
/** A screen-sized copy of the picture in a message of the same author (attachment.ts). */
export const REDUCED_PICTURE = define(39, 'member', {
  traits: ['deleted-with-message'],
  layout: struct({ message: messageId, picture: where(bytes('rest'), isValidReducedPicture) }),
  kind: 'reduced-picture',
});
/** Makes a list of the same author an event, or moves or cancels that event or one occurrence (schedule.ts). In stored logs it also makes a series, or ends it by number. */
export const SCHEDULE = define(40, 'member', {
  traits: ['deleted-with-message'],
  layout: scheduleChange,
  kind: 'schedule',
  fields: byMember,
});
/** Who asks in the author's next record, an APPROVAL_REQUEST. It holds a push subscription, so ../application.ts, in a later layer, encodes it. */
export const APPLICATION = define(41, 'member', {
  traits: ['deleted-by-admins'],
  layout: bytes('rest'),
});
/** Makes a list of the same author a series, or ends or cancels that series. */
export const SERIES = define(42, 'member', {
  traits: ['deleted-with-message'],
  layout: seriesChange,
  kind: 'schedule',
  fields: byMember,
});

// Types 62 and 63 hold the typed text of a decision about the group. They can be deleted, and each start replays them with the control records.

/** The text of a description. It takes effect with the group info record that adopts it. */
export const DESCRIPTION = define(62, 'member', {
  traits: ['deleted-by-admins'],
  layout: description,
  kind: 'description',
});
/** An admin moves or cancels another member's event. */
export const ADMIN_RESCHEDULE = define(63, 'admin', {
  traits: ['deleted-with-message'],
  layout: scheduleChange,
  kind: 'schedule',
  fields: byAdmin,
});

// Types 64 to 127 are *control records*: every peer interprets them, headless ones too. They cannot be deleted, because members who
// join later need them.

/** The id of an earlier record of the same author, which all peers erase. */
export const DELETION = define(64, 'member', {
  layout: struct({ message: messageId }),
  kind: 'deletion',
  fields: asDeletion,
});
/** Holds the group's new name. */
export const GROUP_NAME = define(65, 'member', {
  traits: ['catch-up', 'welcome'],
  layout: struct({ name }),
  kind: 'group-name',
});
/** Holds the author's new name. */
export const MEMBER_NAME = define(66, 'member', {
  traits: ['catch-up', 'welcome'],
  layout: struct({ name: memberName }),
  kind: 'member-name',
});
/** The author's device has left the group; only a later MEMBER_NAME record by that device undoes this. No content. */
export const DEPARTURE = define(67, 'member', {
  traits: ['welcome'],
  layout: struct({}),
  kind: 'departure',
});
/** The author creates an invite (membership.ts). */
export const INVITE = define(68, 'custom', {
  traits: ['membership'],
  layout: where(recordedInvite, (invite) => purposeOf(invite) === 'person'),
  kind: 'invite',
});
/** The author admits a joining peer that has presented an invite. */
export const ADMISSION = define(69, 'custom', {
  traits: ['membership', 'wall-time', 'catch-up', 'welcome'],
  layout: where(admissionLayout, ({ invite }) => purposeOf(invite) === 'person'),
  kind: 'admission',
});
/** Revokes an invite. */
export const REVOCATION = define(70, 'custom', {
  traits: ['membership', 'wall-time'],
  layout: struct({ inviteKey }),
  kind: 'revocation',
});
/** Removes a member. */
export const REMOVAL = define(71, 'custom', {
  traits: ['membership', 'wall-time', 'catch-up', 'welcome'],
  layout: struct({ who: personKey }),
  kind: 'removal',
});
/** Grants or revokes admin rights. */
export const APPOINTMENT = define(72, 'custom', {
  traits: ['membership', 'catch-up', 'welcome'],
  layout: struct({ who: personKey, isAdmin: flag }),
  kind: 'appointment',
});
/** Announces the protocol number and the limitations of the author's app. */
export const FEATURES = define(73, 'member', {
  traits: ['bookkeeping'],
  layout: struct({
    features: u32,
    protocol: map(
      last(u16),
      (read) => read ?? UNNAMED_PROTOCOL,
      (protocol) => protocol,
    ),
  }),
  kind: 'features',
});
/** An admin hides or unhides a message. Its bytes stay. */
export const HIDING = define(74, 'admin', {
  layout: struct({ message: messageId, isHidden: flag }),
  kind: 'hiding',
});
/** An admin deletes another person's message with its additions. Peers erase them once this record is final (erasure.ts). */
export const ADMIN_DELETION = define(110, 'admin', {
  layout: struct({
    message: messageId,
    by: peerKey,
    /** The message's edits, link previews and the like. Their tombstones don't say to which message they belonged. */
    additions: list('rest', messageId, { max: DELETED_ADDITIONS_MAX }),
  }),
  kind: 'deletion',
  fields: ({ message }): Deletion => ({ message, asAdmin: true }),
});
/**
 * The author picks a list option, or withdraws the pick. It is a control record so that it cannot be deleted, which
 * would change the result of a closed list.
 */
export const LIST_PICK = define(75, 'member', {
  layout: struct({
    message: messageId,
    option: optionNumber,
    isOn: flag,
    occurrence: lastOccurrence,
  }),
  kind: 'pick',
  fields: asPick,
});
/** The author picks an option without a limit for all occurrences of a series from a time on, or ends that. */
export const STANDING_PICK = define(111, 'member', {
  layout: struct({
    message: messageId,
    option: optionNumber,
    isOn: flag,
    since: range(u53, 0, EVENT_TIME_MAX - 1),
  }),
  kind: 'pick',
  fields: asPick,
});
/** Closes a list of the same author. */
export const LIST_CLOSING = define(76, 'member', {
  layout: struct({ message: messageId }),
  kind: 'closing',
  fields: byMember,
});
/** An admin closes another member's list. */
export const ADMIN_LIST_CLOSING = define(77, 'admin', {
  layout: struct({ message: messageId }),
  kind: 'closing',
  fields: byAdmin,
});
/** An admin moves another member's message to another topic. */
export const ADMIN_TOPIC_MOVE = define(78, 'admin', {
  layout: move,
  kind: 'move',
  fields: byAdmin,
});
/** Opens, renames, closes or reopens a topic, or makes a closed one an announcement topic. */
export const TOPIC = define(79, 'member', {
  traits: ['catch-up', 'welcome'],
  layout: merge(
    struct({ topic: topicId }),
    variants('verb', {
      open: struct({ name }),
      rename: struct({ name }),
      close: struct({}),
      reopen: struct({}),
      announce: struct({}),
    }),
  ),
  kind: 'topic',
});
/** An admin names the group's mailbox relays (mailbox.ts). */
export const MAILBOX = define(80, 'admin-or-direct', {
  traits: ['welcome'],
  layout: struct({ relays: list(u8, where(text(u8), isRelayUrl), { max: RELAYS_MAX }) }),
  kind: 'mailbox',
});
/** Publishes or withdraws a device's mail keys. */
export const MAILBOX_KEY = define(81, 'member', {
  traits: ['bookkeeping', 'welcome'],
  layout: struct({ keys: orNull(last(merge(mailKeysLayout, weeklyBoxLayout))) }),
  kind: 'mailbox-key',
});
/** A voter's checkpoint up to a voter set that adds a voter. It lets peers that get the log only by mail trust the new voter. */
export const CHECKPOINT = define(82, 'custom', {
  traits: ['bookkeeping'],
  layout: struct({ seq: u53, hash: bytes(HASH_BYTES) }),
  kind: 'checkpoint',
});
/** Says whether a member is a learner, and binds its id (learner-directory.ts). */
export const LEARNER = define(83, 'custom', {
  traits: ['bookkeeping'],
  layout: struct({ member: memberWithoutAddress, isLearner: flag }),
  kind: 'learner',
});
/** An admin forbids or allows learners. */
export const BROWSER_POLICY = define(84, 'custom', {
  layout: struct({ isAllowed: flag }),
  kind: 'browsers',
});
/** Publishes or withdraws a browser's push subscription, sealed for the members' computers. */
export const PUSH = define(85, 'member', {
  traits: ['bookkeeping'],
  layout: struct({ sealed: orNull(last(sealedSubscription)) }),
});
/** Like {@link INVITE}, for another device of the author's person. Only a recorded recovery invite stays valid after its maker is retired. */
export const DEVICE_INVITE = define(86, 'custom', {
  traits: ['membership', 'catch-up', 'welcome'],
  layout: where(recordedInvite, (invite) => purposeOf(invite) === 'device'),
  kind: 'invite',
});
/** Like {@link ADMISSION}, with a {@link DEVICE_INVITE}. The new device has countersigned it. */
export const DEVICE_ADMISSION = define(87, 'custom', {
  traits: ['membership', 'catch-up', 'welcome'],
  layout: where(admissionLayout, ({ invite }) => purposeOf(invite) === 'device'),
  kind: 'admission',
});
/** Ends the membership of one device. Its person stays. */
export const RETIREMENT = define(88, 'custom', {
  traits: ['membership', 'wall-time', 'catch-up', 'welcome'],
  layout: struct({ who: peerKey }),
  kind: 'retirement',
});
/** Deletes a record that another device of the author's person has written (device-deletion.ts). */
export const DEVICE_DELETION = define(89, 'member', {
  layout: struct({
    message: messageId,
    by: peerKey,
    path: list(
      u8,
      where(admissionLayout, ({ invite }) => purposeOf(invite) === 'device'),
      { min: 1, max: DEVICE_PATH_MAX },
    ),
  }),
  kind: 'deletion',
  fields: asDeletion,
});
/** An applicant has withdrawn their request, and has signed that (roster/withdrawal.ts). */
export const APPROVAL_WITHDRAWAL = define(90, 'custom', {
  traits: ['membership'],
  layout: struct({ invite: inviteKey, applicant: peerKey, signature }),
});
/** An admin ends or cancels another member's series. The record can't be erased, so it has no place. */
export const ADMIN_SERIES_END = define(91, 'admin', {
  layout: where(seriesChange, ({ schedule }) => schedule.place === ''),
  kind: 'schedule',
  fields: byAdmin,
});
/** The founder makes the group a direct chat: two people, and no admin (direct.ts). */
export const DIRECT = define(92, 'custom', {
  traits: ['membership'],
  layout: struct({
    /** The only invite with which a second person can join, once. */
    inviteKey,
    /** The group in which the founder has picked the addressee. */
    group: groupId,
    person: personKey,
    /** The chat's title until the addressee has joined. */
    name: memberName,
  }),
});
/** In a direct chat, proves who one of its two persons is in another group (main/peer/keys/alias.ts). */
export const ALIAS = define(93, 'custom', { layout: bytes(ALIAS_BYTES) });
/** Pins a message, describes the group, or sets its picture (group-info.ts). */
export const GROUP_INFO = define(94, 'member', {
  layout: infoChange,
  kind: 'group-info',
  fields: (change) => byMember({ change }),
});
/** Like {@link GROUP_INFO}, by an admin. It takes effect even if the group info is restricted to admins. */
export const ADMIN_GROUP_INFO = define(95, 'admin', {
  layout: infoChange,
  kind: 'group-info',
  fields: (change) => byAdmin({ change }),
});
/** Sets the author's picture; null removes it. */
export const MEMBER_PICTURE = define(96, 'member', {
  layout: struct({ picture }),
  kind: 'member-picture',
});
/** An admin names the group's file servers (file-servers.ts). */
export const FILE_SERVERS = define(97, 'admin-or-direct', {
  traits: ['welcome'],
  layout: struct({
    servers: where(
      list(u8, where(text(u8), isFileServerUrl), { max: FILE_SERVERS_MAX }),
      (servers) => new Set(servers).size === servers.length,
    ),
  }),
  kind: 'file-servers',
});
/**
 * Names the sealed blob that holds a message's file. The record remains after the message is deleted, so the author can
 * still tell what to delete on the file servers.
 */
export const BLOB_POINTER = define(98, 'member', {
  layout: struct({
    /** The message with the file, or the record that sets a picture. */
    target: messageId,
    parts: partHashes(MAILED_FILE_BYTES_MAX / FILE_CHUNK_BYTES),
  }),
  kind: 'blob-pointer',
});
/** A sole voter that leaves has given up its vote, and names the device that takes over (handover.ts). */
export const HANDOVER = define(99, 'custom', {
  layout: struct({
    /** The fork whose vote is given up. */
    groupId,
    /** The author's last final message. The successor needs the log up to here. */
    seq: u53,
    successor: peerKey,
  }),
});
/** Like {@link ADMIN_RESCHEDULE}, in stored logs. Its place can't be erased. */
export const ADMIN_SCHEDULE = define(100, 'admin', {
  layout: scheduleChange,
  kind: 'schedule',
  fields: byAdmin,
});
/** A voter tells a person who has moved up to a seat. It has a row and causes a push, but changes no list. */
export const SEAT_NOTICE = define(101, 'custom', {
  traits: ['bookkeeping'],
  layout: struct({ message: messageId, who: personKey, occurrence: lastOccurrence }),
  kind: 'seat-notice',
});
/** The author's next record, a removal, ends the earlier membership of the person with this key. It grants nothing: the removal reads differently, and closes direct chats. */
export const REPLACEMENT = define(102, 'admin', {
  layout: struct({ who: personKey }),
  kind: 'replacement',
});
/** The secret from which the members' DHT keys are derived once a device is out (roster/dht-secret.ts). */
export const DHT_SECRET = define(112, 'custom', {
  traits: ['bookkeeping'],
  layout: struct({
    /** The last exit in the author's final log. */
    after: messageId,
    secret: bytes(DHT_SECRET_BYTES),
  }),
});
/** Links the author's device to its keys in other groups (device-proof.ts). */
export const DEVICE_PROOF = define(103, 'member', {
  traits: ['bookkeeping'],
  layout: struct({
    id: key,
    /** By the device id, of the author's key and the group's origin. */
    signature,
    /** The colour that the author's person has in their other groups. */
    colour: range(u8, 0, MEMBER_COLOURS - 1),
  }),
});
/** The author says that they are the person with this key, who has lost their devices. Alone it has no effect (roster/inheritances.ts). */
export const HEIR_CLAIM = define(104, 'custom', { layout: struct({ who: personKey }) });
/** Like {@link REPLACEMENT}. The person with this key also inherits the name and the seats, if they have claimed them. */
export const INHERITANCE = define(105, 'admin', {
  layout: struct({ who: personKey }),
  kind: 'replacement',
});
/** An admin says where the group works: in one network only, or from anywhere (reach.ts). */
export const REACH = define(106, 'admin', {
  traits: ['welcome'],
  layout: struct({ isAnywhere: flag }),
  kind: 'reach',
});
/** Sets the lifetime of the messages that members write from now on, or with 0 lets them stay (expiry.ts). */
export const LIFETIME = define(114, 'admin-or-direct', {
  traits: ['catch-up', 'welcome'],
  layout: struct({ seconds: where(u32, isLifetime) }),
  kind: 'lifetime',
});
/** An invite that admits nobody by itself, a request with it, and the answer to that (roster/approvals.ts). */
export const APPROVAL_INVITE = define(107, 'custom', {
  traits: ['membership'],
  layout: where(recordedInvite, (invite) => purposeOf(invite) === 'approval'),
  kind: 'invite',
});
export const APPROVAL_REQUEST = define(108, 'custom', {
  traits: ['membership'],
  layout: struct({
    invite: inviteKey,
    applicant: peerKey,
    /** The phones of those who may answer are to be notified. */
    rings: flag,
  }),
});
export const APPROVAL_ANSWER = define(109, 'custom', {
  traits: ['membership'],
  layout: struct({ invite: inviteKey, applicant: peerKey, isAdmitted: flag }),
});
/** An admin says whether only admins let people in (roster/roster-state.ts). */
export const INVITE_RESTRICTION = define(113, 'admin', {
  traits: ['membership', 'catch-up', 'welcome'],
  layout: struct({ isOn: flag }),
  kind: 'invite-restriction',
});
/** How a call went (shared/calls/call-summary.ts). Several devices may write it for one call, and the first record counts. */
export const CALL = define(118, 'member', {
  traits: ['bookkeeping'],
  layout: struct({ call: u53, outcome: oneOf(CALL_OUTCOMES), seconds: duration }),
  kind: 'call',
  fields: (summary): CallSummary => summary,
});
/** The caller writes it in place of a CALL if a chat of two has stopped ringing early. */
export const CUT_RING = define(126, 'member', {
  traits: ['bookkeeping'],
  layout: struct({ call: u53, reason: oneOf(RING_CUTS) }),
  kind: 'call',
  fields: (cut): CallSummary => ({ ...cut, outcome: 'missed', seconds: 0 }),
});
/** A phone is reminded of an event (../reminders.ts). */
export const REMINDER = define(119, 'member', {
  traits: ['bookkeeping'],
  layout: struct({
    message: messageId,
    start: range(u53, 0, EVENT_TIME_MAX - 1),
    isAllDay: flag,
    device: peerKey,
  }),
});
/** No member writes this type. It marks the placeholder of a damaged entry (../holes/holes.ts). */
export const HOLE = define(127, 'custom', { layout: struct({}) as Layout<never> });
