/** The proof that a member sends to a removed peer, and its codec. */
import type { Message } from '../../../shared/protocol/types.ts';
import { ByteReader } from '../../../shared/protocol/wire/byte-reader.ts';
import { ByteWriter } from '../../../shared/protocol/wire/byte-writer.ts';
import { readMessages, writeMessages } from '../../../shared/protocol/wire/entry-codec.ts';

/** The maximum number of vouchers in the evidence of a removal. */
export const VOUCHERS_MAX = 32;

export interface ExclusionEvidence {
  /** The signed removal or retirement. */
  readonly message: Message;
  /** The admissions and appointments that a shorter log needs to accept it (`Roster.exclusionProofFor`). */
  readonly vouchers?: readonly Message[];
  /** Whether the sender has committed it. */
  readonly isFinal: boolean;
}

export function encodeExclusionEvidence(evidence: ExclusionEvidence): Uint8Array {
  const { isFinal, message, vouchers = [] } = evidence;
  const w = new ByteWriter();
  writeMessages(w, [message, ...vouchers]);
  if (isFinal) w.u8(1);
  return w.take();
}

/** Null if the bytes are malformed. */
export function decodeExclusionEvidence(bytes: Uint8Array): ExclusionEvidence | null {
  const r = new ByteReader(bytes);
  const [message, ...vouchers] = readMessages(r);
  if (r.error !== null || message === undefined || vouchers.length > VOUCHERS_MAX) return null;
  return { message, isFinal: r.remaining > 0, ...(vouchers.length > 0 && { vouchers }) };
}
