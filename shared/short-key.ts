/** A device's short key: the first 32 bits of its key, by which letters and push claims name it. */
import type { PeerKey } from './model.ts';

/** Short keys serve only bookkeeping, such as "left for". The envelope decides who can read a letter. */
export function shortKeyOf(key: PeerKey): number {
  return Number.parseInt(key.slice(0, 8), 16);
}
