/**
 * Reduces an animated picture to its first frame, without decoding, so that it costs no more to display than a still
 * one.
 */

import { brandsOf } from './boxes.ts';
import { latin1At, latin1Bytes, type FilePart, viewOf } from './bytes.ts';
import { endOfFirstFrame, GIF_END } from './gif.ts';

/**
 * The parts that make up the still picture. Null if the picture is not animated, or is damaged; `more` if the first
 * frame extends past `head`.
 */
export function firstFrameOf(
  type: string,
  head: Uint8Array,
  size: number,
): readonly FilePart[] | 'more' | null {
  const view = viewOf(head);
  try {
    if (type === 'image/gif') return partsOfGif(view);
    if (type === 'image/avif') return partsOfAvif(head, size);
    if (type === 'image/png') return partsOfPng(view, size);
    return type === 'image/webp' ? partsOfWebp(view) : null;
  } catch (error) {
    if (error instanceof RangeError) return 'more';
    throw error;
  }
}

function partsOfGif(view: DataView): readonly FilePart[] | null {
  const end = endOfFirstFrame(view);
  return end === null ? null : [[0, end], Uint8Array.of(GIF_END)];
}

/** Replaces the image-sequence brand `avis` with `avif`. A decoder then shows the still image that the file has beside its frames. */
function partsOfAvif(head: Uint8Array, size: number): readonly FilePart[] | null {
  if (!brandsOf(head).includes('avis')) return null;
  const ftyp = latin1At(head, 0, Math.min(256, viewOf(head).getUint32(0)));
  return [latin1Bytes(ftyp.replaceAll('avis', 'avif')), [ftyp.length, size]];
}

const PNG_ACTL = 0x61_63_54_4c;
const PNG_IDAT = 0x49_44_41_54;

/** Cuts out the `acTL` chunk, which marks a PNG as animated; decoders then show a still image. Null if there is no such chunk. */
function partsOfPng(view: DataView, size: number): readonly FilePart[] | null {
  let at = 8;
  for (;;) {
    const end = at + 12 + view.getUint32(at);
    const name = view.getUint32(at + 4);
    if (name === PNG_IDAT) return null;
    if (name === PNG_ACTL) {
      return [
        [0, at],
        [end, size],
      ];
    }
    at = end;
  }
}

const VP8X = 0x56_50_38_58;
const ANMF = 0x41_4e_4d_46;
const VP8 = 0x56_50_38_20;
const WEBP_ANIMATION_FLAG = 0x02;
const WEBP_ALPHA_FLAG = 0x10;
/** A frame's header: position, size and duration. */
const FRAME_HEAD = 16;

function partsOfWebp(view: DataView): readonly FilePart[] | null {
  if (view.getUint32(12) !== VP8X || (view.getUint8(20) & WEBP_ANIMATION_FLAG) === 0) return null;
  let at = 12;
  while (view.getUint32(at) !== ANMF) at += 8 + paddedLength(view.getUint32(at + 4, true));
  const from = at + 8 + FRAME_HEAD;
  const to = at + 8 + view.getUint32(at + 4, true);
  const head = new Uint8Array(30);
  const w = viewOf(head);
  head.set(latin1Bytes('RIFF\0\0\0\0WEBPVP8X'));
  w.setUint32(4, head.length - 8 + to - from, true);
  w.setUint32(16, 10, true);
  // Only a plain VP8 frame has no alpha channel.
  w.setUint8(20, view.getUint32(from) === VP8 ? 0 : WEBP_ALPHA_FLAG);
  for (let i = 0; i < 6; i += 1) w.setUint8(24 + i, view.getUint8(at + 14 + i));
  return [head, [from, to]];
}

function paddedLength(length: number): number {
  return length + (length % 2);
}
