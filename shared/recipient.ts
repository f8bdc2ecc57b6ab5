/** The short form by which letters and push claims name a device. */
import type { PeerKey } from './model.ts';

/**
 * A letter lists its recipients by a prefix of their keys. The list only serves bookkeeping, such as the indicator "left for"; the
 * envelope decides who can read the letter.
 */
const RECIPIENT_BYTES = 4;

export function recipientOf(key: PeerKey): number {
  return Number.parseInt(key.slice(0, 2 * RECIPIENT_BYTES), 16);
}
