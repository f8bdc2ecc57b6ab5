/**
 * Encoding of a file attachment in a record. The file's bytes are transferred between peers outside the log.
 *
 * `size 8 · digest 32 · media 1 · width 2 · height 2 · name 1+n · thumbnail 2+n`
 */
import type { MessageId } from '../model.ts';
import type { ByteReader } from '../protocol/wire/byte-reader.ts';
import type { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { decodeUtf8, encodeUtf8 } from '../protocol/wire/utf8.ts';
import { FILE_BYTES_MAX } from './chunks.ts';
import { isFileName } from './names.ts';
import { sizeOfWebp } from './webp.ts';

/** Indexed by the media byte. This is only the sender's claim; the file's content decides how it is displayed. */
export const MEDIA = ['file', 'picture', 'sound', 'video'] as const;

export type Media = (typeof MEDIA)[number];

export interface Attachment {
  /** The file digest, hex: see `files/chunks.ts`. */
  readonly digest: string;
  readonly size: number;
  readonly media: Media;
  /** Display size of a picture or video; 0 if unknown. Lets a row reserve its height before the file arrives. */
  readonly width: number;
  readonly height: number;
  readonly name: string;
  /** WebP; empty if there is none. */
  readonly thumbnail: Uint8Array;
}

/** The largest width or height that a record can encode. */
export const PIXELS_MAX = 65_535;

/** Thumbnail size limit: 10,000 pictures add at most 40 MB to the log. */
export const THUMBNAIL_BYTES_MAX = 4096;
/** The largest width or height of a thumbnail. */
export const THUMBNAIL_PIXELS_MAX = 256;

/** A copy of a message's picture that is readable on a phone. Unlike the file it is in the log, and so travels by mail. */
export interface ReducedPicture {
  readonly message: MessageId;
  /** WebP. */
  readonly picture: Uint8Array;
}

/** Small enough that a reduced picture, its message and the thumbnail fit one envelope in a group of ordinary size. */
export const REDUCED_BYTES_MAX = 24 * 1024;
/** The largest width or height of a reduced picture. */
export const REDUCED_PIXELS_MAX = 1024;

/** Whether this is a voice message. Its thumbnail is a waveform. */
export function isVoice({ media, thumbnail }: Pick<Attachment, 'media' | 'thumbnail'>): boolean {
  return media === 'sound' && thumbnail.length > 0;
}

export function writeAttachment(w: ByteWriter, file: Attachment): void {
  const name = encodeUtf8(file.name);
  w.u53(file.size);
  w.key(file.digest);
  w.u8(MEDIA.indexOf(file.media));
  w.u16(file.width);
  w.u16(file.height);
  w.u8(name.length);
  w.bytes(name);
  w.u16(file.thumbnail.length);
  w.bytes(file.thumbnail);
}

/** Fails the reader on a truncated or invalid attachment. */
export function readAttachment(r: ByteReader): Attachment {
  const size = r.u53();
  const digest = r.key();
  const media = MEDIA[r.u8()];
  const width = r.u16();
  const height = r.u16();
  const name = decodeUtf8(r.bytes(r.u8())) ?? '';
  const thumbnail = r.bytes(r.u16());
  if (size > FILE_BYTES_MAX) r.fail('file too large');
  if (media === undefined) r.fail('unknown media');
  if (!isFileName(name)) r.fail('invalid file name');
  if (!isValidThumbnail(thumbnail)) r.fail('bad thumbnail');
  return {
    digest,
    size,
    media: media ?? 'file',
    width,
    height,
    name,
    thumbnail: thumbnail.slice(),
  };
}

/** Whether these bytes are valid as a thumbnail in a record. */
export function isValidThumbnail(bytes: Uint8Array): boolean {
  return bytes.length === 0 || isWebpWithin(bytes, THUMBNAIL_PIXELS_MAX, THUMBNAIL_BYTES_MAX);
}

export function isValidReducedPicture(bytes: Uint8Array): boolean {
  return isWebpWithin(bytes, REDUCED_PIXELS_MAX, REDUCED_BYTES_MAX);
}

function isWebpWithin(bytes: Uint8Array, pixelsMax: number, bytesMax: number): boolean {
  const size = sizeOfWebp(bytes);
  const isSmall = size !== null && Math.max(size.width, size.height) <= pixelsMax;
  return isSmall && Math.min(size.width, size.height) > 0 && bytes.length <= bytesMax;
}
