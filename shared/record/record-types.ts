/** Every record type, with who may write it and how peers treat it. A peer stores and forwards types that it does not know. */
import { assert } from '../util/assert.ts';

/** Whose records of a type have an effect. */
type Permission =
  | 'member'
  | 'admin'
  /** An admin's, or either person's in a direct chat, which has no admin. */
  | 'admin-or-direct'
  /** It depends on the content, and is decided where the record is applied, as in roster.ts. */
  | 'custom';

type Trait =
  /** It is deleted together with the message that it amends. */
  | 'deleted-with-message'
  /** The roster applies it (roster/roster-state.ts). */
  | 'membership'
  /** The app writes it automatically, so quitting before it is posted to the mailbox shows no warning. */
  | 'bookkeeping'
  /** Timestamped with the wall clock, because the time is compared with invite expiries and any member can advance the hybrid clock. */
  | 'wall-time'
  /** A peer without the history needs the record: `catch-up` while it catches up, `welcome` after it has joined by mail (context.ts). */
  | 'catch-up'
  | 'welcome';

const definitions = new Map<
  number | undefined,
  { readonly permission: Permission; readonly traits: readonly Trait[] }
>();

function define<const Type extends number>(
  type: Type,
  permission: Permission,
  traits: readonly Trait[] = [],
): Type {
  assert(!definitions.has(type), 'each record type has its own number');
  definitions.set(type, { permission, traits });
  return type;
}

/** Undefined for an unknown or erased type. */
export function permissionOf(type: number | undefined): Permission | undefined {
  return definitions.get(type)?.permission;
}

export function hasTrait(type: number | undefined, trait: Trait): boolean {
  return definitions.get(type)?.traits.includes(trait) === true;
}

// Types 1 to 63 are user content, which authors can delete.

/** A plain text in UTF-8. */
export const TEXT = define(1, 'member');
/** A text that is a reply or has mentions (contents.ts). */
export const TEXT_WITH_REFERENCES = define(2, 'member');
/** A file, with or without a text (attachment.ts). */
export const FILE = define(3, 'member');
/** A question with options that people can pick (list.ts). */
export const LIST = define(4, 'member');
/**
 * Asks the apps that read no protocol number in letters for an update. It has no content and no effect here; those apps show an unknown
 * message as a row that calls for a newer Lockstep.
 */
export const UPDATE_NOTICE = define(5, 'member', ['bookkeeping']);

// Types 32 to 63 are *amendments*, most of which change an earlier message. They get no row of their own, even in a version that does
// not know them.

/** Replaces the text of a message of the same author. */
export const EDIT = define(32, 'member', ['deleted-with-message']);
/** An emoji reaction, by any member. */
export const REACTION = define(33, 'member');
/** A preview for a link in a text of the same author (link-preview.ts). */
export const LINK_PREVIEW = define(34, 'member', ['deleted-with-message']);
/** Adds an option to a list of the same author. */
export const LIST_OPTION = define(35, 'member', ['deleted-with-message']);
/** The author's next record belongs to a topic (topic.ts). */
export const TOPIC_ASSIGNMENT = define(36, 'member');
/** Moves a message of the same author to another topic. */
export const TOPIC_MOVE = define(37, 'member');
/** Bytes that are sealed for some devices, and opaque to all others (main/peer/notes/). */
export const NOTE = define(38, 'member');
/** A screen-sized copy of the picture in a message of the same author (attachment.ts). */
export const REDUCED_PICTURE = define(39, 'member', ['deleted-with-message']);
/** Makes a list of the same author an event, or moves or cancels that event (schedule.ts). */
export const SCHEDULE = define(40, 'member', ['deleted-with-message']);
/** Who asks in the author's next record, an APPROVAL_REQUEST (../application.ts). */
export const APPLICATION = define(41, 'member');

// Types 64 to 127 are *control records*: every peer interprets them, headless ones too. They cannot be deleted, because members who
// join later need them.

/** The id of an earlier record of the same author, which all peers erase. */
export const DELETION = define(64, 'member');
/** Holds the group's new name. */
export const GROUP_NAME = define(65, 'member', ['catch-up', 'welcome']);
/** Holds the author's new name. */
export const MEMBER_NAME = define(66, 'member', ['catch-up', 'welcome']);
/** The author's device has left the group; only a later MEMBER_NAME record by that device undoes this. No content. */
export const DEPARTURE = define(67, 'member', ['welcome']);
/** The author creates an invite (membership.ts). */
export const INVITE = define(68, 'custom', ['membership']);
/** The author admits a joining peer that has presented an invite. */
export const ADMISSION = define(69, 'custom', ['membership', 'wall-time', 'catch-up', 'welcome']);
/** Revokes an invite. */
export const REVOCATION = define(70, 'custom', ['membership', 'wall-time']);
/** Removes a member. */
export const REMOVAL = define(71, 'custom', ['membership', 'wall-time', 'catch-up', 'welcome']);
/** Grants or revokes admin rights. */
export const APPOINTMENT = define(72, 'custom', ['membership', 'catch-up', 'welcome']);
/** Announces the protocol number and the limitations of the author's app (contents.ts). */
export const FEATURES = define(73, 'member', ['bookkeeping']);
/** An admin hides or unhides a message. Its bytes stay. */
export const HIDING = define(74, 'admin');
/** An admin deletes another person's message with its additions. Peers erase them once this record is final (erasure.ts). */
export const ADMIN_DELETION = define(110, 'admin');
/**
 * The author picks a list option, or withdraws the pick. It is a control record so that it cannot be deleted, which
 * would change the result of a closed list.
 */
export const LIST_PICK = define(75, 'member');
/** Closes a list of the same author. */
export const LIST_CLOSING = define(76, 'member');
/** An admin closes another member's list. */
export const ADMIN_LIST_CLOSING = define(77, 'admin');
/** An admin moves another member's message to another topic. */
export const ADMIN_TOPIC_MOVE = define(78, 'admin');
/** Opens, renames, closes or reopens a topic, or makes a closed one an announcement topic. */
export const TOPIC = define(79, 'member', ['catch-up', 'welcome']);
/** An admin names the group's mailbox relays (mailbox.ts). */
export const MAILBOX = define(80, 'admin-or-direct', ['welcome']);
/** Publishes or withdraws a device's mail keys. */
export const MAILBOX_KEY = define(81, 'member', ['bookkeeping', 'welcome']);
/** A voter's checkpoint up to a voter set that adds a voter. It lets peers that get the log only by mail trust the new voter. */
export const CHECKPOINT = define(82, 'custom', ['bookkeeping']);
/** Says whether a member is a learner, and binds its id (learner.ts). */
export const LEARNER = define(83, 'custom', ['bookkeeping']);
/** An admin forbids or allows learners. */
export const BROWSER_POLICY = define(84, 'custom');
/** Publishes or withdraws a browser's push subscription, sealed (push.ts). */
export const PUSH = define(85, 'member', ['bookkeeping']);
/** Like {@link INVITE}, for another device of the author's person. Only a recorded recovery invite stays valid after its maker is retired. */
export const DEVICE_INVITE = define(86, 'custom', ['membership', 'catch-up', 'welcome']);
/** Like {@link ADMISSION}, with a {@link DEVICE_INVITE}. The new device has countersigned it. */
export const DEVICE_ADMISSION = define(87, 'custom', ['membership', 'catch-up', 'welcome']);
/** Ends the membership of one device. Its person stays. */
export const RETIREMENT = define(88, 'custom', ['membership', 'wall-time', 'catch-up', 'welcome']);
/** Deletes a record that another device of the author's person has written (device-deletion.ts). */
export const DEVICE_DELETION = define(89, 'member');
// Types 90 and 91 are free: no version has used them.
/** The founder makes the group a direct chat: two people, and no admin (direct.ts). */
export const DIRECT = define(92, 'custom', ['membership']);
/** In a direct chat, proves who one of its two persons is in another group. */
export const ALIAS = define(93, 'custom');
/** Pins a message, describes the group, or sets its picture (group-info.ts). */
export const GROUP_INFO = define(94, 'member');
/** Like {@link GROUP_INFO}, by an admin. It takes effect even if the group info is restricted to admins. */
export const ADMIN_GROUP_INFO = define(95, 'admin');
/** Sets or removes the author's picture. */
export const MEMBER_PICTURE = define(96, 'member');
/** An admin names the group's file servers (file-servers.ts). */
export const FILE_SERVERS = define(97, 'admin-or-direct', ['welcome']);
/**
 * Names the sealed blob that holds a message's file. The record remains after the message is deleted, so the author can
 * still tell what to delete on the file servers.
 */
export const BLOB_POINTER = define(98, 'member');
/** A sole voter that leaves has given up its vote, and names the device that takes over (handover.ts). */
export const HANDOVER = define(99, 'custom');
/** An admin moves or cancels another member's event. */
export const ADMIN_SCHEDULE = define(100, 'admin');
/** A voter tells a person who has moved up to a seat. It has a row and causes a push, but changes no list. */
export const SEAT_NOTICE = define(101, 'custom', ['bookkeeping']);
/** The author's next record, a removal, ends the earlier membership of the person with this key. It grants nothing: the removal reads differently, and closes direct chats. */
export const REPLACEMENT = define(102, 'admin');
/** The secret from which the members' DHT keys are derived once a device is out (roster/dht-secret.ts). */
export const DHT_SECRET = define(112, 'custom', ['bookkeeping']);
/** Links the author's device to its keys in other groups (device-proof.ts). */
export const DEVICE_PROOF = define(103, 'member', ['bookkeeping']);
/** The author says that they are the person with this key, who has lost their devices. Alone it has no effect (roster/inheritances.ts). */
export const HEIR_CLAIM = define(104, 'custom');
/** Like {@link REPLACEMENT}. The person with this key also inherits the name and the seats, if they have claimed them. */
export const INHERITANCE = define(105, 'admin');
/** An admin says where the group works: in one network only, or from anywhere (reach.ts). */
export const REACH = define(106, 'admin', ['welcome']);
/** An invite that admits nobody by itself, a request with it, and the answer to that (roster/approvals.ts). */
export const APPROVAL_INVITE = define(107, 'custom', ['membership']);
export const APPROVAL_REQUEST = define(108, 'custom', ['membership']);
export const APPROVAL_ANSWER = define(109, 'custom', ['membership']);
/** How a call went (shared/calls/call-summary.ts). Several devices may write it for one call, and the first record counts. */
export const CALL = define(118, 'member', ['bookkeeping']);
/** A phone is reminded of an event (../reminders.ts). */
export const REMINDER = define(119, 'member', ['bookkeeping']);
/** No member writes this type. It marks the placeholder of a damaged entry (../holes/holes.ts). */
export const HOLE = define(127, 'custom');
