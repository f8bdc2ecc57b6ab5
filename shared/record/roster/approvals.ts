/**
 * The records of approval invites. Such an invite admits nobody: its holder, the *applicant*, asks, and a member who hears that writes an
 * application (../../application.ts) and a request. Whoever may answer sees the request, and admits the applicant with an ordinary invite, or declines.
 * While only admins let people in, the other members' direct invites work that way too.
 */
import { beginningOf } from '../../markup/spoilers.ts';
import { truncateWithEllipsis } from '../../markup/truncate.ts';
import type { InviteKey, MessageId, PeerKey } from '../../model.ts';
import type { ByteReader } from '../../protocol/wire/byte-reader.ts';
import type { ByteWriter } from '../../protocol/wire/byte-writer.ts';
import { readText } from '../../protocol/wire/entry-codec.ts';
import { encodeUtf8 } from '../../protocol/wire/utf8.ts';
import type { ValueOf } from '../declaration.ts';
import { APPROVAL_ANSWER, APPROVAL_REQUEST } from '../record-types.ts';
import { valueIn } from '../record.ts';

/** A first message is cut to this many UTF-16 units. */
const FIRST_MESSAGE_LENGTH = 300;

export interface ApprovalSubject {
  readonly invite: InviteKey;
  readonly applicant: PeerKey;
}

export type ApprovalRequest = ValueOf<typeof APPROVAL_REQUEST> & {
  readonly kind: 'approval-request';
};

export type ApprovalRecord =
  | ApprovalRequest
  | (ValueOf<typeof APPROVAL_ANSWER> & { readonly kind: 'approval-answer' });

/** One applicant's request with one invite. */
export interface ApprovalState extends ApprovalSubject {
  /** When a member first recorded it. */
  readonly askedAt: number;
  /** The oldest first. Each later one adds something, such as the first message. */
  readonly applications: readonly MessageId[];
  /** If an admission crosses a refusal or a withdrawal, `admitted` stands: the applicant may have the history by then. */
  readonly answer: 'admitted' | 'declined' | 'withdrawn' | null;
}

export function approvalKeyOf({ applicant, invite }: ApprovalSubject): string {
  return invite + applicant;
}

/** Null for other records, and if malformed. */
export function approvalRecordIn(body: Uint8Array): ApprovalRecord | null {
  const request = valueIn(APPROVAL_REQUEST, body);
  if (request !== null) return { kind: 'approval-request', ...request };
  const answer = valueIn(APPROVAL_ANSWER, body);
  return answer && { kind: 'approval-answer', ...answer };
}

/** Cuts a long text. */
export function writeFirstMessage(w: ByteWriter, text: string): void {
  const bytes = encodeUtf8(
    truncateWithEllipsis(beginningOf(text, FIRST_MESSAGE_LENGTH + 1), FIRST_MESSAGE_LENGTH),
  );
  w.u16(bytes.length);
  w.bytes(bytes);
}

export function readFirstMessage(r: ByteReader): string {
  return readText(r, r.u16(), 3 * (FIRST_MESSAGE_LENGTH + 1));
}
