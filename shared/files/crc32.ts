/** The CRC-32 of PNG and ZIP. */
import { lazy } from '../util/lazy.ts';

const table = lazy(() =>
  Int32Array.from({ length: 256 }, (_, byte) => {
    let sum = byte;
    for (let bit = 0; bit < 8; bit++) sum = (sum >>> 1) ^ (sum & 1 ? 0xed_b8_83_20 : 0);
    return sum;
  }),
);

/** `before` is the CRC of the preceding bytes. */
export function crc32(bytes: Uint8Array, before = 0): number {
  const sums = table();
  let sum = ~before;
  // An iterator takes twice as long.
  for (let at = 0; at < bytes.length; at++)
    sum = (sum >>> 8) ^ (sums[(sum ^ (bytes[at] as number)) & 0xff] as number);
  return ~sum >>> 0;
}
