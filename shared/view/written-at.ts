/** When something was written, for whoever reads it: the author's clock may be wrong. Pure. */
import type { PeerKey } from '../model.ts';

/** What is known of clocks. */
export interface Clocks {
  /** The right time now, milliseconds since 1970. */
  readonly now: number;
  /** How far clocks are ahead of it, milliseconds; 0 for those that agree with it. */
  readonly ahead: Readonly<Record<PeerKey, number>>;
}

/** Everybody's clock may be right. */
export const NO_CLOCKS: Clocks = { now: Infinity, ahead: {} };

/** Somebody's time takes a while to arrive, so a corrected time may be too late by up to this much, milliseconds. */
const UNSURE_MS = 60_000;

/** Milliseconds since 1970 by a right clock, as far as the author's is known. */
export function writtenAt(
  { author, sentAt }: { readonly author: PeerKey; readonly sentAt: number },
  { ahead, now }: Clocks,
): number {
  const at = sentAt - (ahead[author] ?? 0);
  // Nothing is written in the future: the author has set the clock since.
  return at > now + UNSURE_MS ? sentAt : at;
}
