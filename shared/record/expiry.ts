/**
 * Messages that disappear. The author signs the *expiry*, the moment from which every peer erases the record, into its header (record.ts).
 * The tombstone of an expired record is its chained part alone, so it proves itself without a deletion. Pure.
 */
import type { Sha256 } from '../protocol/wire/entry-codec.ts';
import { chainedLength, chainedPart, expiryOf, isErased } from './record.ts';

/** When a record's content is to be erased; Infinity if it stays, or is erased already. */
export function dueTimeOf(body: Uint8Array): number {
  return isErased(body) ? Infinity : (expiryOf(body) ?? Infinity);
}

/** The tombstone of a record that is due. */
export function expiredForm(sha256: Sha256, body: Uint8Array): Uint8Array {
  return Uint8Array.from(chainedPart(sha256, body));
}

/** Whether this is the tombstone of an expired record, and not of a deleted one. */
export function isExpiredForm(body: Uint8Array): boolean {
  return isErased(body) && expiryOf(body) !== null && body.length === chainedLength(body);
}

/** Whether a record was erased before its expiry, as by a device whose clock is ahead of `now`. */
export function isPremature(body: Uint8Array, now: number): boolean {
  return isExpiredForm(body) && (expiryOf(body) ?? 0) > now;
}
