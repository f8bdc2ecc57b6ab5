/** Corrects a message's timestamp for its author's clock skew. Pure. */
import { type DeviceOrPersonKey, type PeerKey, signerOf } from '../model.ts';

/** A message, as an entry or decoded. */
export interface TimestampedMessage {
  readonly author: DeviceOrPersonKey;
  readonly device?: PeerKey;
  readonly sentAt: number;
}

/** The reference time, and the peers' offsets from it. */
export interface Clocks {
  /** The current reference time, milliseconds since 1970. */
  readonly now: number;
  /** By device key: how far its clock is ahead, milliseconds; 0 for those that agree. */
  readonly ahead: Readonly<Record<string, number>>;
}

/** No known offsets: every timestamp is taken as it is. */
export const NO_CLOCKS: Clocks = { now: Infinity, ahead: {} };

/** Clock samples are delayed in transit, so a corrected time may be late by up to this much. */
const SKEW_ERROR_MS = 60_000;

/** The corrected time, milliseconds since 1970. Uncorrected if the author's offset is unknown. */
export function correctedTimeOf(message: TimestampedMessage, { ahead, now }: Clocks): number {
  const { sentAt } = message;
  const offset = ahead[signerOf(message)];
  if (offset === undefined) return sentAt;
  const at = sentAt - offset;
  // A result in the future means that the offset is outdated: the author's wall clock was adjusted after the
  // measurement, or the author's hybrid clock has advanced to a faster peer's time.
  return at > now + SKEW_ERROR_MS ? Math.min(sentAt, now) : at;
}
