/** Draws a voice message's waveform as a small image of bars, which is sent with the message. */
import { THUMBNAIL_BYTES_MAX } from '../../../../shared/files/attachment.ts';
import { encodeWebp } from '../../../store/files/encode-webp.ts';
import { NO_THUMBNAIL } from '../../../store/files/thumbnail.ts';

const BARS = 64;
/** Bar pitch and bar width, pixels. */
const STEP = 4;
const BAR = 2;
const HEIGHT = 32;
/** Floor for normalisation, so that a quiet recording looks quiet. */
const QUIET = 0.05;

/** The peak level of each of `bars` equal segments, 0 to 1. */
export function waveformBarsOf(levels: readonly number[], bars: number): readonly number[] {
  const loudest = levels.reduce((most, level) => Math.max(most, level), QUIET);
  return Array.from({ length: bars }, (_, bar) => {
    const from = Math.floor((bar * levels.length) / bars);
    const to = Math.max(from + 1, Math.floor(((bar + 1) * levels.length) / bars));
    return Math.max(0, ...levels.slice(from, to)) / loudest;
  });
}

export async function drawWaveform(levels: readonly number[]): Promise<Uint8Array> {
  const canvas = new OffscreenCanvas(BARS * STEP, HEIGHT);
  const context = canvas.getContext('2d');
  for (const [index, level] of waveformBarsOf(levels, BARS).entries()) {
    const height = Math.max(BAR, 2 * Math.round((level * HEIGHT) / 2));
    context?.fillRect(index * STEP, (HEIGHT - height) / 2, BAR, height);
  }
  const bytes = await encodeWebp(canvas, 1);
  return bytes === null || bytes.length > THUMBNAIL_BYTES_MAX ? NO_THUMBNAIL : bytes;
}
