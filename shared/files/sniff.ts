/**
 * MIME sniffing: detects a file's type from its first bytes, ignoring its name. Covers only what Chromium can show or
 * play.
 */
import { brandsOf } from './boxes.ts';
import { type ByteSource, hasSignature, readRange, unlessMalformed, viewOf } from './bytes.ts';
import { isGif, sizeOfGif } from './gif.ts';
import { headerOfHeif, heifFormatOf } from './heif.ts';
import { headerOfJpeg, isJpeg } from './jpeg.ts';
import { isPng } from './png.ts';
import { type Size, sizeOfWebp } from './webp.ts';

/** Enough leading bytes for {@link sniffMedia} in nearly every file. */
export const HEAD_BYTES = 256 * 1024;

/** A larger picture could exhaust the renderer's memory, so it is drawn only on request. */
export const DRAWN_PIXELS_MAX = 50_000_000;

export interface SniffedMedia {
  /** The MIME type. */
  readonly type: string;
  /** Pixels of a picture as they are stored, before any rotation; null for sound and video. */
  readonly size: Size | null;
}

/** Magic bytes of audio and video formats: offset, signature and MIME type. */
const PLAYABLE_FORMATS: readonly (readonly [at: number, signature: string, type: string])[] = [
  [4, 'ftypM4A', 'audio/mp4'],
  [4, 'ftyp', 'video/mp4'],
  [0, '\x1a\x45\xdf\xa3', 'video/webm'],
  [0, 'OggS', 'audio/ogg'],
  [0, 'fLaC', 'audio/flac'],
  [0, 'ID3', 'audio/mpeg'],
  // Headerless audio streams, recognised by their frame sync bits.
  [0, '\xff\xfb', 'audio/mpeg'],
  [0, '\xff\xfa', 'audio/mpeg'],
  [0, '\xff\xf3', 'audio/mpeg'],
  [0, '\xff\xf2', 'audio/mpeg'],
  [0, '\xff\xf1', 'audio/aac'],
  [0, '\xff\xf9', 'audio/aac'],
  [8, 'WAVE', 'audio/wav'],
];

/** Detects a picture, sound or video. Null for files that may only be saved, such as programs, HTML and SVG. */
export function sniffMedia(head: Uint8Array): SniffedMedia | null {
  const picture = unlessMalformed(() => pictureIn(head));
  if (picture !== null) return picture;
  // HEIF and Canon raw pictures use the MP4 container, but Chromium cannot play them.
  if (heifFormatOf(head) !== null || brandsOf(head)[0] === 'crx ') return null;
  const format = PLAYABLE_FORMATS.find(([at, signature]) => hasSignature(head, at, signature));
  return format === undefined ? null : { type: format[2], size: null };
}

/** In a JPEG file, up to 16 MB of ICC profile, and depth maps too, may precede the frame header with the picture's size. */
const JPEG_HEAD_BYTES_MAX = 64 * 1024 * 1024;

/** Reads as many leading bytes as {@link sniffMedia} needs for this file. */
export async function readSniffHead(source: ByteSource): Promise<Uint8Array> {
  for (let length = HEAD_BYTES; ; length *= 4) {
    const head = await readRange(source, 0, length);
    const isAll = length >= Math.min(source.size, JPEG_HEAD_BYTES_MAX);
    if (isAll || !isJpeg(head) || headerOfJpeg(head) !== null) return head;
  }
}

function pictureIn(head: Uint8Array): SniffedMedia | null {
  const view = viewOf(head);
  const picture = (format: string, size: Size | null | undefined): SniffedMedia | null =>
    size ? { type: `image/${format}`, size } : null;
  if (isPng(head)) return picture('png', { width: view.getUint32(16), height: view.getUint32(20) });
  if (isGif(head)) return picture('gif', sizeOfGif(view));
  if (isJpeg(head)) return picture('jpeg', headerOfJpeg(head)?.size);
  if (heifFormatOf(head) === 'avif') return picture('avif', headerOfHeif(head)?.size);
  if (hasSignature(head, 0, 'BM')) return picture('bmp', sizeOfBmp(view));
  return picture('webp', sizeOfWebp(head));
}

/** The length of the DIB header identifies the BMP version, and distinguishes a bitmap from a text file that begins with "BM". */
function sizeOfBmp(view: DataView): Size | null {
  const length = view.getUint32(14, true);
  if (length === 12) return { width: view.getUint16(18, true), height: view.getUint16(20, true) };
  if (![16, 40, 52, 56, 64, 108, 124].includes(length)) return null;
  // A negative height means that the rows are stored from the top.
  return { width: view.getUint32(18, true), height: Math.abs(view.getInt32(22, true)) };
}
