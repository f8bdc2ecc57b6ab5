/**
 * An applicant's withdrawal of their join request. The applicant signs the invite's key, so that any member can record the withdrawal,
 * and none can forge it.
 */
import type { InviteKey } from '../../model.ts';
import { ByteWriter } from '../../protocol/wire/byte-writer.ts';
import { encodeUtf8 } from '../../protocol/wire/utf8.ts';
import type { Verify } from '../membership.ts';
import { APPROVAL_WITHDRAWAL } from '../record-types.ts';
import { valueIn } from '../record.ts';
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

/** Null for other records, and if malformed. */
export function withdrawalIn(body: Uint8Array): Withdrawal | null {
  const withdrawal = valueIn(APPROVAL_WITHDRAWAL, body);
  return withdrawal && { kind: 'approval-withdrawal', ...withdrawal };
}
