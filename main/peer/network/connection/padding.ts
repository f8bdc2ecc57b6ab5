/** Pads writes to a few fixed sizes, so that a network observer can't infer the length of a message. */
import {
  fillSubprotocolFrame,
  SUBPROTOCOL,
  SUBPROTOCOL_HEADER_BYTES,
  subprotocolFrame,
} from './subprotocol.ts';

/** All lengths are multiples of this. */
const STEP_BYTES = 128;

const NOTHING = new Uint8Array(0);

/** The padding frame for a write of `bytes`; null if it needs none. */
export function paddingFor(bytes: number): Uint8Array | null {
  const length = paddingBytes(bytes);
  if (length === 0) return null;
  return subprotocolFrame(SUBPROTOCOL.padding, new Uint8Array(length - SUBPROTOCOL_HEADER_BYTES));
}

/**
 * A subprotocol's frame and its padding in one buffer, which saves a copy for each of a file's thousands of frames. `reusable`
 * is reused if it has the right length.
 */
export function paddedFrame(
  subprotocol: number,
  content: Uint8Array,
  reusable: Uint8Array | null,
): Uint8Array {
  const length = SUBPROTOCOL_HEADER_BYTES + content.length;
  const padding = paddingBytes(length);
  const total = length + padding;
  const buffer = reusable?.length === total ? reusable : new Uint8Array(total);
  fillSubprotocolFrame(buffer.subarray(0, length), subprotocol, content);
  if (padding > 0) fillSubprotocolFrame(buffer.subarray(length), SUBPROTOCOL.padding, NOTHING);
  return buffer;
}

/**
 * The length of the padding frame for a write of `bytes`. Steps grow with the length, so padding adds at most an eighth
 * to a long text, and a thirtieth to a file chunk.
 */
function paddingBytes(bytes: number): number {
  const doublings = Math.floor(Math.log2(bytes));
  const step = Math.max(STEP_BYTES, 2 ** (doublings - Math.ceil(Math.log2(doublings + 1))));
  const missing = -bytes & (step - 1);
  return missing > 0 && missing < SUBPROTOCOL_HEADER_BYTES ? missing + step : missing;
}
