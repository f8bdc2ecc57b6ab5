/**
 * A file that is attached to a text, as the record has it. Its bytes go from peer to peer beside the log.
 *
 *     size 8 · digest 32 · media 1 · width 2 · height 2 · name 1+n · preview 2+n
 */
import { isFileName } from '../files/names.ts';
import { FILE_BYTES_MAX } from '../files/pieces.ts';
import { sizeOfWebp } from '../files/webp.ts';
import type { ByteReader } from '../protocol/wire/byte-reader.ts';
import type { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { decodeUtf8, encodeUtf8 } from '../protocol/wire/utf8.ts';

/** By their numbers in the record. It is what the sender says; what is shown follows from the bytes. */
export const MEDIA = ['file', 'picture', 'sound', 'video'] as const;

export type Media = (typeof MEDIA)[number];

export interface Attachment {
  /** By which the file is known, hex: see `files/pieces.ts`. */
  readonly digest: string;
  readonly size: number;
  readonly media: Media;
  /** Of pictures and videos as they are shown; 0 where that is not known. So a row has its height at once. */
  readonly width: number;
  readonly height: number;
  readonly name: string;
  /** A small WebP picture; empty if there is none. */
  readonly preview: Uint8Array;
}

/** Pixels on either side that a record can tell. */
export const PIXELS_MAX = 65_535;

/** Bytes of a preview at most: 10,000 pictures add 40 MB to the log. */
export const PREVIEW_BYTES_MAX = 4096;
/** Pixels of a preview on either side at most. */
export const PREVIEW_PIXELS_MAX = 256;

/** Whether it was recorded to be sent. The preview of such a sound shows how loud it is from beginning to end. */
export function isVoice({ media, preview }: Pick<Attachment, 'media' | 'preview'>): boolean {
  return media === 'sound' && preview.length > 0;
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
  w.u16(file.preview.length);
  w.bytes(file.preview);
}

/** Fails the reader if there is none, or one that no app writes. */
export function readAttachment(r: ByteReader): Attachment {
  const [size, digest, media] = [r.u53(), r.key(), MEDIA[r.u8()]];
  const [width, height] = [r.u16(), r.u16()];
  const name = decodeUtf8(r.bytes(r.u8())) ?? '';
  const preview = r.bytes(r.u16());
  if (size > FILE_BYTES_MAX) r.fail('file too large');
  if (media === undefined) r.fail('unknown media');
  if (!isFileName(name)) r.fail('bad name of a file');
  if (!isPreview(preview)) r.fail('bad preview');
  return { digest, size, media: media ?? 'file', width, height, name, preview: preview.slice() };
}

/** Whether a record can have these bytes as its preview. */
export function isPreview(bytes: Uint8Array): boolean {
  if (bytes.length === 0) return true;
  const size = sizeOfWebp(bytes);
  const isSmall = size !== null && Math.max(size.width, size.height) <= PREVIEW_PIXELS_MAX;
  return isSmall && Math.min(size.width, size.height) > 0 && bytes.length <= PREVIEW_BYTES_MAX;
}
