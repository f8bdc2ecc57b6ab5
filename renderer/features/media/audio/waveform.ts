/** How loud a voice message is from its beginning to its end, as a small picture of bars. It goes with the message. */
import { PREVIEW_BYTES_MAX } from '../../../../shared/record/attachment.ts';

const BARS = 64;
/** Pixels from one bar to the next, and those that are drawn. */
const STEP = 4;
const BAR = 2;
const HEIGHT = 32;
/** What is never louder than this looks quiet. */
const QUIET = 0.05;

/** The loudest moment of each share of the recording, from 0 to 1. */
export function barsOf(levels: readonly number[], bars: number): readonly number[] {
  const loudest = levels.reduce((most, level) => Math.max(most, level), QUIET);
  return Array.from({ length: bars }, (_, bar) => {
    const from = Math.floor((bar * levels.length) / bars);
    const to = Math.max(from + 1, Math.floor(((bar + 1) * levels.length) / bars));
    return Math.max(0, ...levels.slice(from, to)) / loudest;
  });
}

export async function waveOf(levels: readonly number[]): Promise<Uint8Array> {
  const canvas = new OffscreenCanvas(BARS * STEP, HEIGHT);
  const context = canvas.getContext('2d');
  for (const [index, level] of barsOf(levels, BARS).entries()) {
    const height = Math.max(BAR, 2 * Math.round((level * HEIGHT) / 2));
    context?.fillRect(index * STEP, (HEIGHT - height) / 2, BAR, height);
  }
  // This quality keeps every pixel as it is.
  const picture = await canvas.convertToBlob({ type: 'image/webp', quality: 1 });
  const bytes = new Uint8Array(await picture.arrayBuffer());
  return bytes.length > PREVIEW_BYTES_MAX ? new Uint8Array(0) : bytes;
}
