/** How long the writes of a link are, so that nobody who watches the line reads the length of a text off them. */
import { FEATURE } from '../../../../shared/features.ts';
import { FEATURE_HEADER_BYTES, featureFrame, fillFeatureFrame } from './handshake.ts';

/** All lengths are multiples of this. */
const STEP_BYTES = 128;

const NOTHING = new Uint8Array(0);

/** The frame that fills a write of `bytes` up to one of few lengths; null where none is needed. */
export function paddingFor(bytes: number): Uint8Array | null {
  const length = paddingBytes(bytes);
  if (length === 0) return null;
  return featureFrame(FEATURE.padding, new Uint8Array(length - FEATURE_HEADER_BYTES));
}

/**
 * A frame of a feature and the padding behind it, in one piece of memory: a file has thousands of frames, and each copy costs
 * time. `earlier` is memory that may be used again.
 */
export function paddedFrame(
  feature: number,
  content: Uint8Array,
  earlier: Uint8Array | null,
): Uint8Array {
  const length = FEATURE_HEADER_BYTES + content.length;
  const padding = paddingBytes(length);
  const whole = length + padding;
  const memory = earlier?.length === whole ? earlier : new Uint8Array(whole);
  fillFeatureFrame(memory.subarray(0, length), feature, content);
  if (padding > 0) fillFeatureFrame(memory.subarray(length), FEATURE.padding, NOTHING);
  return memory;
}

/**
 * The length of the frame that fills a write of `bytes`. The longer a write, the larger the steps, so padding adds an eighth
 * to a text of a few screens, and a thirtieth to a piece of a file.
 */
function paddingBytes(bytes: number): number {
  const doublings = Math.floor(Math.log2(bytes));
  const step = Math.max(STEP_BYTES, 2 ** (doublings - Math.ceil(Math.log2(doublings + 1))));
  const missing = -bytes & (step - 1);
  return missing > 0 && missing < FEATURE_HEADER_BYTES ? missing + step : missing;
}
