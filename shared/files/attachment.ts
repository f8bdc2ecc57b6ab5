/** A file attachment as a record describes it. The file's bytes are transferred between peers outside the log. */
import type { MessageId } from '../model.ts';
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
