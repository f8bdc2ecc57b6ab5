/**
 * The decoded payload of a record. It has this shape from the log to the renderer; only the JSON interface maps it to other
 * fields (main/export/entry-fields.ts). Decoding is strict, so that all peers treat a malformed record alike.
 */
import type { ReducedPicture } from '../files/attachment.ts';
import {
  type DeviceOrPersonKey,
  type Edit,
  firstDeviceOf,
  type Hiding,
  type InviteKey,
  type MessageId,
  type PeerKey,
  type PersonKey,
  personKeyFrom,
  type Reaction,
  type TopicId,
} from '../model.ts';
import type { Message } from '../protocol/types.ts';
import { decodeUtf8 } from '../protocol/wire/utf8.ts';
import { type CallSummary, decodeCallSummary } from '../calls/call-summary.ts';
import { type SignedTerms } from '../invites/terms.ts';
import {
  decodeEdit,
  type AppAnnouncement,
  decodeFeatures,
  decodeFile,
  decodeHiding,
  decodeLinkPreview,
  decodeList,
  decodeReaction,
  decodeReducedPicture,
  decodeText,
  memberNameIn,
  nameIn,
  type Text,
} from './contents.ts';
import { deletionTargetOf } from './device-deletion.ts';
import { adminDeletionIn, deletingAdminIn } from './erasure.ts';
import {
  type BlobPointer,
  decodeBlobPointer,
  decodeFileServerChoice,
  type FileServerChoice,
} from './file-servers.ts';
import {
  decodeInfoChange,
  decodePicture,
  type InfoChange,
  type PictureFile,
} from './group-info.ts';
import {
  type BrowserPolicy,
  decodeBrowserPolicy,
  decodeLearner,
  type LearnerStatement,
} from './learner.ts';
import type { AddedLinkPreview } from './link-preview.ts';
import {
  type AddedOption,
  type Closing,
  decodeClosing,
  decodeOption,
  decodePick,
  decodeSeatNotice,
  type OptionPick,
  type SeatNotice,
} from './list.ts';
import {
  type CheckpointRecord,
  decodeCheckpointRecord,
  decodeMailKeys,
  decodeRelayChoice,
  type MailKeys,
  type RelayChoice,
} from './mailbox.ts';
import {
  type Admission,
  type Appointment,
  decodeAdmission,
  decodeAppointment,
  decodeInvite,
  decodeKey,
  type RecordedInvite,
} from './membership.ts';
import { decodeReach, type ReachChoice } from './reach.ts';
import * as types from './record-types.ts';
import {
  decodeRecord,
  isAmendment,
  isControlRecord,
  isErased,
  recordTypeOf,
  textIn,
} from './record.ts';
import { decodeScheduleChange, type ScheduleChange } from './schedule.ts';
import {
  decodeTopicAssignment,
  decodeMove,
  decodeTopicAction,
  type TopicAssignment,
  type Move,
  type TopicAction,
} from './topic.ts';

/** A message with its payload decoded, and its author resolved to a person. */
export interface DecodedMessage {
  readonly id: MessageId;
  /** The person, not the device that signed. */
  readonly author: PersonKey;
  /** The signing device, if it is not the person's first. */
  readonly device?: PeerKey;
  /** The record's timestamp, usually from the author's hybrid clock (record/hybrid-clock.ts); milliseconds since 1970. */
  readonly sentAt: number;
  readonly payload: Payload;
  /** Position assigned by a provisional leader, from 1; null while it has none. */
  readonly provisionalSeq: number | null;
  /** The author's previous record; null for the first one. */
  readonly after?: MessageId | null;
  /** Earlier records of its author are missing, so it is kept outside the log until they arrive. */
  readonly isDetached?: true;
}

export type Payload =
  | ({
      readonly kind: 'text';
      /** The signature is invalid, or the key that made it is retired and may be stolen. */
      readonly mayBeForged?: true;
    } & Text)
  /** Replaces the text of an earlier message, if both have the same author. */
  | ({ readonly kind: 'edit' } & Edit)
  | ({ readonly kind: 'reaction' } & Reaction)
  /** A preview for a link in an earlier message, if both have the same author. */
  | ({ readonly kind: 'link-preview' } & AddedLinkPreview)
  /** Stands in for the picture of an earlier message, if both have the same author. */
  | ({ readonly kind: 'reduced-picture' } & ReducedPicture)
  | ({ readonly kind: 'pick' } & OptionPick)
  /** Adds an option to a list, if both have the same author. */
  | ({ readonly kind: 'option' } & AddedOption)
  /** Closes a list of the same author, or, with `asAdmin`, any list. */
  | ({ readonly kind: 'closing'; readonly asAdmin: boolean } & Closing)
  /** Schedules a list of the same author, or, with `asAdmin`, changes any event. */
  | ({ readonly kind: 'schedule'; readonly asAdmin: boolean } & ScheduleChange)
  | ({ readonly kind: 'seat-notice' } & SeatNotice)
  | ({ readonly kind: 'call' } & CallSummary)
  | ({ readonly kind: 'topic-assignment' } & TopicAssignment)
  /** Moves a message of the same author to another topic, or any message if the author is an admin. */
  | ({ readonly kind: 'move'; readonly asAdmin: boolean } & Move)
  | ({ readonly kind: 'topic' } & TopicAction)
  /** A tombstone: the author or the admin `by` has deleted the message, and peers have erased its content. */
  | { readonly kind: 'erased'; readonly by?: DeviceOrPersonKey }
  /** Deletes the record `message`, if both have the same author, or, with `asAdmin`, any message. */
  | { readonly kind: 'deletion'; readonly message: MessageId; readonly asAdmin?: true }
  /** Hides or unhides an earlier message, if the author is an admin. */
  | ({ readonly kind: 'hiding' } & Hiding)
  /** Changes the pins, the description or the group's picture. `asAdmin` counts only if the author is an admin. */
  | { readonly kind: 'group-info'; readonly asAdmin: boolean; readonly change: InfoChange }
  /** Sets the author's picture; null removes it. */
  | { readonly kind: 'member-picture'; readonly picture: PictureFile | null }
  /** Renames the group. */
  | { readonly kind: 'group-name'; readonly name: string }
  /** Renames the author. */
  | { readonly kind: 'member-name'; readonly name: string }
  /** The author has left the group. It may return. */
  | { readonly kind: 'departure' }
  /** The author has created an invite. */
  | ({ readonly kind: 'invite' } & RecordedInvite)
  /** The author has admitted a joining peer. */
  | ({ readonly kind: 'admission' } & Admission)
  /** Revokes the invite with this key. */
  | { readonly kind: 'revocation'; readonly inviteKey: InviteKey }
  /** Removes a member from the group. */
  | { readonly kind: 'removal'; readonly who: PersonKey }
  /** `who` takes the place of the member whom the author's next record removes. */
  | { readonly kind: 'replacement'; readonly who: PersonKey }
  /** Ends the membership of one device. */
  | { readonly kind: 'retirement'; readonly who: PeerKey }
  | ({ readonly kind: 'appointment' } & Appointment)
  /** Announces the protocol number and the limitations of the author's app. */
  | ({ readonly kind: 'features' } & AppAnnouncement)
  /** Names the mailbox's relays, if the author is an admin. */
  | ({ readonly kind: 'mailbox' } & RelayChoice)
  /** Names the file servers, if the author is an admin. */
  | ({ readonly kind: 'file-servers' } & FileServerChoice)
  | ({ readonly kind: 'blob-pointer' } & BlobPointer)
  /** Says where the group works, if the author is an admin. */
  | ({ readonly kind: 'reach' } & ReachChoice)
  /** Null withdraws the author's keys. */
  | { readonly kind: 'mailbox-key'; readonly keys: MailKeys | null }
  | ({ readonly kind: 'checkpoint' } & CheckpointRecord)
  | ({ readonly kind: 'learner' } & LearnerStatement)
  /** Forbids or allows learners, if the author is an admin. */
  | ({ readonly kind: 'browsers' } & BrowserPolicy)
  /** A message that this version cannot decode. */
  | { readonly kind: 'unknown' }
  /**
   * An amendment or control record that the view ignores: unknown, malformed, erased, badly signed, or decoded elsewhere
   * (such as NOTE, PUSH, DIRECT and ALIAS).
   */
  | { readonly kind: 'opaque' };

/** The payloads of these kinds. */
export type PayloadOfKind<Kind extends Payload['kind']> = Extract<Payload, { readonly kind: Kind }>;

const UNKNOWN = { kind: 'unknown' } as const;
const OPAQUE = { kind: 'opaque' } as const;

/** Whether a message has its author's valid signature. */
export type SignatureCheck = (message: Message) => boolean;

/**
 * Decodes a message. If it is not trusted, as when its signature is invalid, a text is kept and flagged `mayBeForged`, and
 * a record that would have any other effect becomes `opaque`.
 */
export function verifiedPayloadOf(
  message: Message,
  isTrusted: (message: Message) => boolean,
): Payload {
  const payload = payloadOf(message.body);
  if (payload.kind === 'erased' || payload.kind === 'unknown' || isTrusted(message)) return payload;
  return payload.kind === 'text' ? { ...payload, mayBeForged: true } : OPAQUE;
}

/** A message in the form in which the peer reports it. For `isTrusted`, see {@link verifiedPayloadOf}. */
export function decodedMessageOf(
  message: Message,
  provisionalSeq: number | null,
  isTrusted: (message: Message) => boolean,
  personOf: (device: PeerKey) => PersonKey = personKeyFrom,
): DecodedMessage {
  const { after, author, id, sentAt } = message;
  const payload = verifiedPayloadOf(message, isTrusted);
  const person = personOf(author);
  const decoded = { id, author: person, after, sentAt, payload, provisionalSeq };
  return firstDeviceOf(person) === author ? decoded : { ...decoded, device: author };
}

/** Decodes a message body without checking its signature. */
export function payloadOf(bytes: Uint8Array): Payload {
  const payload = decodePayload(bytes);
  const isDecoded = payload.kind !== 'unknown' && payload.kind !== 'erased';
  return isDecoded || !(isControlRecord(bytes) || isAmendment(bytes)) ? payload : OPAQUE;
}

function decodePayload(bytes: Uint8Array): Payload {
  // Most records are plain texts, and need none of the views that `decodeRecord` makes.
  const plainText = textIn(bytes);
  if (plainText !== null) return decodeContent(types.TEXT, plainText);
  const record = decodeRecord(bytes);
  if (record === null) return UNKNOWN;
  if (isErased(bytes)) {
    const by = deletingAdminIn(bytes);
    return by === null ? { kind: 'erased' } : { kind: 'erased', by };
  }
  if (record.type === types.ADMIN_DELETION) {
    const message = adminDeletionIn(bytes)?.message;
    return message === undefined ? UNKNOWN : { kind: 'deletion', message, asAdmin: true };
  }
  if (record.type !== types.DELETION && record.type !== types.DEVICE_DELETION)
    return decodeContent(record.type, record.content);
  const message = deletionTargetOf(bytes);
  return message === null ? UNKNOWN : { kind: 'deletion', message };
}

/** Decodes the content of a record that is no deletion. */
export function decodeContent(type: number, content: Uint8Array): Payload {
  switch (type) {
    case types.TEXT: {
      const text = decodeUtf8(content);
      return text === null ? UNKNOWN : { kind: 'text', text };
    }
    case types.TEXT_WITH_REFERENCES:
      return withKind('text', decodeText(content));
    case types.FILE:
      return withKind('text', decodeFile(content));
    case types.LIST:
      return withKind('text', decodeList(content));
    case types.UPDATE_NOTICE:
      return OPAQUE;
    case types.EDIT:
      return withKind('edit', decodeEdit(content));
    case types.REACTION:
      return withKind('reaction', decodeReaction(content));
    case types.LINK_PREVIEW:
      return withKind('link-preview', decodeLinkPreview(content));
    case types.REDUCED_PICTURE:
      return withKind('reduced-picture', decodeReducedPicture(content));
    case types.HIDING:
      return withKind('hiding', decodeHiding(content));
    case types.LIST_PICK:
      return withKind('pick', decodePick(content));
    case types.LIST_OPTION:
      return withKind('option', decodeOption(content));
    case types.LIST_CLOSING:
    case types.ADMIN_LIST_CLOSING: {
      const closing = decodeClosing(content);
      return withKind(
        'closing',
        closing && { ...closing, asAdmin: type === types.ADMIN_LIST_CLOSING },
      );
    }
    case types.SCHEDULE:
    case types.ADMIN_SCHEDULE: {
      const change = decodeScheduleChange(content);
      return withKind('schedule', change && { ...change, asAdmin: type === types.ADMIN_SCHEDULE });
    }
    case types.SEAT_NOTICE:
      return withKind('seat-notice', decodeSeatNotice(content));
    case types.TOPIC_ASSIGNMENT:
      return withKind('topic-assignment', decodeTopicAssignment(content));
    case types.TOPIC_MOVE:
    case types.ADMIN_TOPIC_MOVE: {
      const move = decodeMove(content);
      return withKind('move', move && { ...move, asAdmin: type === types.ADMIN_TOPIC_MOVE });
    }
    case types.TOPIC:
      return withKind('topic', decodeTopicAction(content));
    default:
      return decodeGroupRecord(type, content);
  }
}

/** The records about the group and its members. */
function decodeGroupRecord(type: number, content: Uint8Array): Payload {
  // Only the device types link a device, and only one type needs approval. An INVITE or an ADMISSION that says so is malformed.
  const matchesType = ({ approvalBox, device }: SignedTerms): boolean =>
    (device !== undefined) === (type === types.DEVICE_INVITE || type === types.DEVICE_ADMISSION) &&
    (approvalBox !== undefined) === (type === types.APPROVAL_INVITE);
  switch (type) {
    case types.INVITE:
    case types.APPROVAL_INVITE:
    case types.DEVICE_INVITE: {
      const invite = decodeInvite(content);
      return withKind('invite', invite && matchesType(invite) ? invite : null);
    }
    case types.ADMISSION:
    case types.DEVICE_ADMISSION: {
      const admission = decodeAdmission(content);
      return withKind('admission', admission && matchesType(admission.invite) ? admission : null);
    }
    case types.REVOCATION: {
      const inviteKey = decodeKey(content);
      return inviteKey === null ? UNKNOWN : { kind: 'revocation', inviteKey };
    }
    case types.REMOVAL:
    case types.RETIREMENT: {
      const who = decodeKey(content);
      return who === null
        ? UNKNOWN
        : { kind: type === types.REMOVAL ? 'removal' : 'retirement', who };
    }
    case types.REPLACEMENT:
    case types.INHERITANCE: {
      const who = decodeKey(content);
      return who === null ? UNKNOWN : { kind: 'replacement', who };
    }
    case types.APPOINTMENT:
      return withKind('appointment', decodeAppointment(content));
    case types.GROUP_NAME:
    case types.MEMBER_NAME: {
      const name = type === types.GROUP_NAME ? nameIn(content) : memberNameIn(content);
      if (name === null) return UNKNOWN;
      return { kind: type === types.GROUP_NAME ? 'group-name' : 'member-name', name };
    }
    case types.DEPARTURE:
      return content.length === 0 ? { kind: 'departure' } : UNKNOWN;
    case types.GROUP_INFO:
    case types.ADMIN_GROUP_INFO: {
      const change = decodeInfoChange(content);
      return withKind('group-info', change && { asAdmin: type === types.ADMIN_GROUP_INFO, change });
    }
    case types.MEMBER_PICTURE:
      return withKind('member-picture', decodePicture(content));
    case types.FEATURES:
      return withKind('features', decodeFeatures(content));
    case types.MAILBOX:
      return withKind('mailbox', decodeRelayChoice(content));
    case types.FILE_SERVERS:
      return withKind('file-servers', decodeFileServerChoice(content));
    case types.CALL:
      return withKind('call', decodeCallSummary(content));
    case types.REACH:
      return withKind('reach', decodeReach(content));
    case types.BLOB_POINTER:
      return withKind('blob-pointer', decodeBlobPointer(content));
    case types.MAILBOX_KEY:
      return withKind('mailbox-key', decodeMailKeys(content));
    case types.LEARNER:
      return withKind('learner', decodeLearner(content));
    case types.BROWSER_POLICY:
      return withKind('browsers', decodeBrowserPolicy(content));
    case types.CHECKPOINT:
      return withKind('checkpoint', decodeCheckpointRecord(content));
    default:
      return UNKNOWN;
  }
}

/** The topic that a topic assignment assigns to its author's next record; null for other record types. */
export function assignedTopicIn(body: Uint8Array): TopicId | null {
  const payload = recordTypeOf(body) === types.TOPIC_ASSIGNMENT ? payloadOf(body) : null;
  return payload?.kind === 'topic-assignment' ? payload.topic : null;
}

/** Tags decoded content with its kind; malformed content (null) is `unknown`. */
function withKind<Kind extends string, Content extends object>(
  kind: Kind,
  content: Content | null,
): ({ readonly kind: Kind } & Content) | typeof UNKNOWN {
  return content === null ? UNKNOWN : { kind, ...content };
}
