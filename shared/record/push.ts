/**
 * Encoding of the PUSH control record, with which a browser gives its push subscription to the members' computers.
 *
 *     fingerprint 32 · count 1 · recipient's key 32 … · envelope; empty to withdraw the author's subscription
 */
import type { PeerKey } from '../model.ts';
import { ByteReader } from '../protocol/wire/byte-reader.ts';
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { KEY_BYTES } from '../protocol/wire/key.ts';

export interface SealedSubscription {
  /** A keyed hash of subscription and recipients, hex. It tells the author whether the record is up to date. */
  readonly fingerprint: string;
  /** The computers that can open the envelope. They decide among themselves which one sends the push messages. */
  readonly recipients: readonly PeerKey[];
  readonly envelope: Uint8Array;
}

/** Null encodes a withdrawal. */
export function encodeSealedSubscription(sealed: SealedSubscription | null): Uint8Array {
  const w = new ByteWriter();
  if (sealed === null) return w.take();
  w.key(sealed.fingerprint);
  w.u8(sealed.recipients.length);
  for (const key of sealed.recipients) w.key(key);
  w.bytes(sealed.envelope);
  return w.take();
}

/** Null for a withdrawal. A malformed record counts as a withdrawal. */
export function decodeSealedSubscription(content: Uint8Array): SealedSubscription | null {
  const r = new ByteReader(content);
  const fingerprint = r.key();
  const recipients = Array.from({ length: r.count(r.u8(), KEY_BYTES) }, () => r.key());
  const envelope = Uint8Array.from(r.bytes(r.remaining));
  return r.error === null && envelope.length > 0 ? { fingerprint, recipients, envelope } : null;
}
