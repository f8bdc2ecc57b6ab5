/**
 * The records of approval invites. Such an invite admits nobody: its holder, the *applicant*, asks, and a member who hears that writes an
 * application (../../application.ts) and a request. Whoever may answer sees the request, and admits the applicant with an ordinary invite, or declines.
 *
 *     request       invite 32 · applicant 32 · rings 1
 *     answer        invite 32 · applicant 32 · is admitted 1
 */
import { truncateWithEllipsis } from '../../markup/truncate.ts';
import type { InviteKey, MessageId, PeerKey } from '../../model.ts';
import { type ByteReader, decodeWhole } from '../../protocol/wire/byte-reader.ts';
import { ByteWriter } from '../../protocol/wire/byte-writer.ts';
import { readText } from '../../protocol/wire/entry-codec.ts';
import { encodeUtf8 } from '../../protocol/wire/utf8.ts';
import { APPROVAL_ANSWER, APPROVAL_REQUEST } from '../record-types.ts';
import { decodeRecord, recordTypeOf } from '../record.ts';

/** A first message is cut to this many UTF-16 units. */
const FIRST_MESSAGE_LENGTH = 300;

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
