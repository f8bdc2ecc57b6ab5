/**
 * An applicant's withdrawal of their join request. The applicant signs the invite's key, so that any member can record the withdrawal,
 * and none can forge it.
 *
 *     a withdrawal   invite 32 · applicant 32 · signature 64
 */
import type { InviteKey } from '../../model.ts';
import { decodeWhole } from '../../protocol/wire/byte-reader.ts';
import { ByteWriter } from '../../protocol/wire/byte-writer.ts';
import { encodeUtf8 } from '../../protocol/wire/utf8.ts';
import type { Verify } from '../membership.ts';
import { APPROVAL_WITHDRAWAL } from '../record-types.ts';
import { decodeRecord, recordTypeOf, SIGNATURE_BYTES } from '../record.ts';
import type { ApprovalSubject } from './approvals.ts';

export interface Withdrawal extends ApprovalSubject {
  readonly kind: 'approval-withdrawal';
  readonly signature: Uint8Array;
}

export function withdrawalSignedBytes(invite: InviteKey): Uint8Array {
  const w = new ByteWriter();
  w.bytes(encodeUtf8('lockstep withdrawal\0'));
  w.key(invite);
  return w.take();
}

export function isSignedByApplicant(
  { applicant, invite, signature }: Omit<Withdrawal, 'kind'>,
  verify: Verify,
): boolean {
  return verify(applicant, withdrawalSignedBytes(invite), signature);
}

export function encodeWithdrawal({
  applicant,
  invite,
  signature,
}: Omit<Withdrawal, 'kind'>): Uint8Array {
  const w = new ByteWriter();
  w.key(invite);
  w.key(applicant);
  w.bytes(signature);
  return w.take();
}

/** Null for other records, and if malformed. */
export function withdrawalIn(body: Uint8Array): Withdrawal | null {
  const record = recordTypeOf(body) === APPROVAL_WITHDRAWAL ? decodeRecord(body) : null;
  if (record === null) return null;
  return decodeWhole(record.content, (r): Withdrawal => ({
    kind: 'approval-withdrawal',
    invite: r.key(),
    applicant: r.key(),
    signature: r.bytes(SIGNATURE_BYTES),
  }));
}
