/**
 * The records of approval invites. Such an invite admits nobody: its holder, the *applicant*, asks, and a member who hears that writes an
 * application and a request. Whoever may answer sees the request, and admits the applicant with an ordinary invite, or declines.
 *
 *     application   member, without an address · is a learner 1 · length 2 · first message · has mail keys 1 · mail keys
 *                   · subscriptions · has greetings 1 · greetings
 *     request       invite 32 · applicant 32 · rings 1
 *     answer        invite 32 · applicant 32 · is admitted 1
 *
 * The application is the record before its request. It is a record of its own so that it can be deleted once the request has ended.
 */
import { truncateWithEllipsis } from '../../markup/truncate.ts';
import type { InviteKey, MessageId, PeerInfo, PeerKey } from '../../model.ts';
import type { Message } from '../../protocol/types.ts';
import { type ByteReader, decodeWhole } from '../../protocol/wire/byte-reader.ts';
import { ByteWriter } from '../../protocol/wire/byte-writer.ts';
import {
  readMember,
  readMessages,
  readText,
  writeMember,
  writeMessages,
} from '../../protocol/wire/entry-codec.ts';
import { encodeUtf8 } from '../../protocol/wire/utf8.ts';
import {
  readSubscriptions,
  type SignedSubscription,
  writeSubscriptions,
} from '../../push/section.ts';
import { type MailKeys, readMailKeys, writeMailKeys } from '../mailbox.ts';
import { APPLICATION, APPROVAL_ANSWER, APPROVAL_REQUEST } from '../record-types.ts';
import { decodeRecord, recordTypeOf } from '../record.ts';

/** A first message is cut to this many UTF-16 units. */
const FIRST_MESSAGE_LENGTH = 300;

/** Who asks, and all that a member needs to admit them while they are offline. */
export interface Application {
  readonly member: PeerInfo;
  readonly isLearner: boolean;
  /** Empty until the applicant writes. */
  readonly firstMessage: string;
  /** These three come only with a join request by mail. */
  readonly keys?: MailKeys | undefined;
  readonly signed?: SignedSubscription | undefined;
  readonly greetings: readonly Message[];
}

export interface ApprovalSubject {
  readonly invite: InviteKey;
  readonly applicant: PeerKey;
}

export interface ApprovalRequest extends ApprovalSubject {
  readonly kind: 'approval-request';
  /** The phones of those who may answer are to be notified. */
  readonly rings: boolean;
}

export type ApprovalRecord =
  | ApprovalRequest
  | (ApprovalSubject & { readonly kind: 'approval-answer'; readonly isAdmitted: boolean });

/** One applicant's request with one invite. */
export interface ApprovalState extends ApprovalSubject {
  /** When a member first recorded it. */
  readonly askedAt: number;
  /** The oldest first. Each later one adds something, such as the first message. */
  readonly applications: readonly MessageId[];
  /** Of two answers that cross, `admitted` stands: the applicant may have the history by then. */
  readonly answer: 'admitted' | 'declined' | null;
}

export function approvalKeyOf({ applicant, invite }: ApprovalSubject): string {
  return invite + applicant;
}

export function encodeApprovalRecord(record: ApprovalRecord): Uint8Array {
  const w = new ByteWriter();
  w.key(record.invite);
  w.key(record.applicant);
  w.u8(Number(record.kind === 'approval-request' ? record.rings : record.isAdmitted));
  return w.take();
}

/** Null for other records, and if malformed. */
export function approvalRecordIn(body: Uint8Array): ApprovalRecord | null {
  const type = recordTypeOf(body);
  if (type !== APPROVAL_REQUEST && type !== APPROVAL_ANSWER) return null;
  return decodeWhole(decodeRecord(body)?.content ?? new Uint8Array(0), (r): ApprovalRecord => {
    const subject = { invite: r.key(), applicant: r.key() };
    return type === APPROVAL_REQUEST
      ? { kind: 'approval-request', ...subject, rings: r.flag() }
      : { kind: 'approval-answer', ...subject, isAdmitted: r.flag() };
  });
}

/** Cuts a long text. */
export function writeFirstMessage(w: ByteWriter, text: string): void {
  const bytes = encodeUtf8(truncateWithEllipsis(text, FIRST_MESSAGE_LENGTH));
  w.u16(bytes.length);
  w.bytes(bytes);
}

export function readFirstMessage(r: ByteReader): string {
  return readText(r, r.u16(), 3 * (FIRST_MESSAGE_LENGTH + 1));
}

export function encodeApplication(application: Application): Uint8Array {
  const { firstMessage, greetings, isLearner, keys, member, signed } = application;
  const w = new ByteWriter();
  writeMember(w, { ...member, address: '' });
  w.u8(Number(isLearner));
  writeFirstMessage(w, firstMessage);
  w.u8(Number(keys !== undefined));
  if (keys !== undefined) writeMailKeys(w, keys);
  writeSubscriptions(w, signed === undefined ? [] : [signed]);
  w.u8(Number(greetings.length > 0));
  if (greetings.length > 0) writeMessages(w, greetings);
  return w.take();
}

/** Null for other records, and if erased or malformed. */
export function applicationIn(body: Uint8Array): Application | null {
  const record = decodeRecord(body);
  if (record?.type !== APPLICATION) return null;
  return decodeWhole(record.content, (r) => ({
    member: readMember(r),
    isLearner: r.flag(),
    firstMessage: readFirstMessage(r),
    keys: r.flag() ? readMailKeys(r) : undefined,
    signed: readSubscriptions(r)[0],
    greetings: r.flag() ? readMessages(r) : [],
  }));
}
