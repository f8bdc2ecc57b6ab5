/** An invite's terms, as its link and its records (record/membership.ts) have them. The site reads them without loading any record. */
import type { DeviceInviteKind } from '../model.ts';
import type { ByteReader } from '../protocol/wire/byte-reader.ts';
import type { ByteWriter } from '../protocol/wire/byte-writer.ts';

export interface SignedTerms {
  /** Set if the joining peer becomes another device of the maker's person. */
  readonly device?: DeviceInviteKind;
  /** Set if its holder can only ask: the X25519 key for which requests are sealed, hex. */
  readonly approvalBox?: string;
  /** Expiry, milliseconds since 1970; 0 for never. */
  readonly until: number;
  /** How many people can join with it, at most `INVITE_USES_MAX`; 0 for any number. */
  readonly uses: number;
}

/** The wire value is the index plus 1. */
const DEVICE_KINDS: readonly DeviceInviteKind[] = ['link', 'recovery'];
const APPROVAL_KIND = 3;

export function writeInviteTerms(w: ByteWriter, terms: SignedTerms): void {
  const { approvalBox, device, until, uses } = terms;
  if (device !== undefined) w.u8(DEVICE_KINDS.indexOf(device) + 1);
  if (approvalBox !== undefined) w.u8(APPROVAL_KIND);
  w.u53(until);
  w.u16(uses);
  if (approvalBox !== undefined) w.key(approvalBox);
}

export function readInviteTerms(r: ByteReader): SignedTerms {
  const needsApproval = r.peek() === APPROVAL_KIND;
  const device = DEVICE_KINDS[r.peek() - 1];
  if (device !== undefined || needsApproval) r.u8();
  const terms = { ...(device && { device }), until: r.u53(), uses: r.u16() };
  return needsApproval ? { ...terms, approvalBox: r.key() } : terms;
}
