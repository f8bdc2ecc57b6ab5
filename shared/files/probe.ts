/**
 * Probes a file's media kind and size from its headers. Nothing is decoded, so it works for codecs that this computer
 * lacks.
 */
import { type Attachment, PIXELS_MAX } from './attachment.ts';
import { brandsOf, isBoxed, loadBox, topBoxesOf } from './boxes.ts';
import { type ByteSource, indexOfLatin1, latin1At, unlessMalformed } from './bytes.ts';
import { swapsDimensions } from './exif.ts';
import { headerOfHeif } from './heif.ts';
import { headerOfJpeg } from './jpeg.ts';
import { videoSizeOf } from './movie.ts';
import { orientationOfPng } from './png.ts';
import { readSniffHead, sniffMedia } from './sniff.ts';
import type { Size } from './webp.ts';

export type ProbedMedia = Pick<Attachment, 'height' | 'media' | 'width'>;

const NO_SIZE = { width: 0, height: 0 } as const;

export async function probe(source: ByteSource): Promise<ProbedMedia> {
  const head = await readSniffHead(source);
  const kind = sniffMedia(head);
  if (kind === null) return { media: 'file', ...NO_SIZE };
  if (kind.size !== null) {
    const { height, width } = kind.size;
    if (!fitsRecord(kind.size)) return { media: 'file', ...NO_SIZE };
    const shown = isTurned(kind.type, head) ? { width: height, height: width } : kind.size;
    return { media: 'picture', ...shown };
  }
  if (isBoxed(head)) return probeMovie(source, head);
  if (kind.type === 'video/webm') {
    const isSound = hasMatroskaCodec(head, 'A_') && !hasMatroskaCodec(head, 'V_');
    return { media: isSound ? 'sound' : 'video', ...NO_SIZE };
  }
  const isTheora =
    kind.type === 'audio/ogg' && indexOfLatin1(head.subarray(0, 4096), '\x80theora') >= 0;
  return { media: isTheora ? 'video' : 'sound', ...NO_SIZE };
}

function fitsRecord({ height, width }: Size): boolean {
  return Math.min(width, height) > 0 && Math.max(width, height) <= PIXELS_MAX;
}

/** Whether Chromium swaps the picture's width and height. Chromium ignores the orientation of WebP. */
function isTurned(type: string, head: Uint8Array): boolean {
  if (type === 'image/jpeg') return swapsDimensions(headerOfJpeg(head)?.orientation ?? null);
  if (type === 'image/png') return swapsDimensions(orientationOfPng(head));
  return type === 'image/avif' && headerOfHeif(head)?.isTurned === true;
}

async function probeMovie(source: ByteSource, head: Uint8Array): Promise<ProbedMedia> {
  // An audiobook may have the pictures of its chapters in a video track.
  if (/^M4[ABP]/.test(brandsOf(head)[0] ?? '')) return { media: 'sound', ...NO_SIZE };
  const box = (await topBoxesOf(source)).find(({ type }) => type === 'moov');
  const moov = box === undefined ? null : await loadBox(source, box);
  const read = moov && unlessMalformed(() => ({ size: videoSizeOf(moov) }));
  if (read === null) return { media: 'video', ...NO_SIZE };
  return read.size === null ? { media: 'sound', ...NO_SIZE } : { media: 'video', ...read.size };
}

const CODEC_ID = 0x86;

/** Whether a track's codec, such as `V_VP9` or `A_OPUS`, begins like this. The tracks are listed before the first cluster. */
function hasMatroskaCodec(head: Uint8Array, prefix: string): boolean {
  const cluster = indexOfLatin1(head, '\x1f\x43\xb6\x75');
  const tracks = cluster < 0 ? head : head.subarray(0, cluster);
  for (let at = tracks.indexOf(CODEC_ID); at >= 0; at = tracks.indexOf(CODEC_ID, at + 1)) {
    // An EBML length has a variable width: one byte, plus one for each leading zero bit.
    const lengthBytes = Math.clz32(tracks[at + 1] ?? 0) - 23;
    if (latin1At(tracks, at + 1 + lengthBytes, 2) === prefix) return true;
  }
  return false;
}
