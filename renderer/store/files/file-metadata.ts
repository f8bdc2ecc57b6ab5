/**
 * Prepares a file for sending: its content and the metadata for its record. Pictures get their displayed dimensions and
 * a thumbnail.
 */
import { type ByteSource, unlessMalformed } from '../../../shared/files/bytes.ts';
import { headerOfHeif, heifFormatOf } from '../../../shared/files/heif.ts';
import { sanitizeFileName } from '../../../shared/files/names.ts';
import { probe } from '../../../shared/files/probe.ts';
import { readSniffHead, sniffMedia } from '../../../shared/files/sniff.ts';
import {
  stripMetadata,
  type StripOutcome,
  STRIPPED_BYTES_MAX,
} from '../../../shared/files/strip-metadata.ts';
import { type Size, stripWebp, traitsOfWebp } from '../../../shared/files/webp.ts';
import { type Attachment, PIXELS_MAX } from '../../../shared/files/attachment.ts';
import { convertHeic } from './heic/convert-heic.ts';
import { probePlayableMedia } from './media-metadata.ts';
import { reEncodePicture } from './re-encode.ts';
import {
  createReducedPicture,
  createThumbnail,
  NO_THUMBNAIL,
  reducedBytesMax,
} from './thumbnail.ts';

export type AttachmentMetadata = Pick<
  Attachment,
  'height' | 'media' | 'name' | 'thumbnail' | 'width'
> & {
  /** Shown to the sender only, never stored in a record. Absent for the app's own recordings. */
  readonly metadata?: StripOutcome;
};

export function recordingMetadata(name: string, wave: Uint8Array): AttachmentMetadata {
  return { name, media: 'sound', width: 0, height: 0, thumbnail: wave };
}

/** A picture with more pixels is sent as a plain file: decoding it would exceed the renderer's memory budget. */
const DECODED_PIXELS_MAX = 100_000_000;
const LOSSY_QUALITY = 0.92;

interface Prepared {
  readonly body: Blob;
  readonly name: string;
  readonly metadata: StripOutcome;
}

/** Cache of re-encoded pictures, since converting one takes seconds. */
const converted = new WeakMap<File, Prepared>();

/** Cache of each file's latest reduced picture, which takes about a second to make. */
const reduced = new WeakMap<
  File,
  { readonly bytesMax: number; readonly picture: Promise<Uint8Array | null> }
>();

export async function probeAttachment(file: File): Promise<AttachmentMetadata> {
  const { body, metadata, name } = await prepare(file);
  const asPlainFile = { ...plainFileMetadata({ name }), metadata };
  const probed = await probe(sourceOf(body));
  if (probed.media === 'file') return asPlainFile;
  if (probed.media !== 'picture')
    return { ...asPlainFile, ...(await probePlayableMedia(body, probed)) };
  if (!isDecodable(probed)) return asPlainFile;
  try {
    // Applies the Exif orientation.
    const picture = await createImageBitmap(body);
    const { height, width } = picture;
    const thumbnail = await createThumbnail(picture);
    picture.close();
    if (Math.max(width, height) > PIXELS_MAX) return asPlainFile;
    return { ...asPlainFile, media: 'picture', width, height, thumbnail };
  } catch {
    // The picture is corrupt, but can still be sent as a plain file.
    return asPlainFile;
  }
}

/** The metadata for a plain file, which is not displayed inline. */
export function plainFileMetadata({ name }: Pick<File, 'name'>): AttachmentMetadata {
  return {
    name: sanitizeFileName(name),
    media: 'file',
    width: 0,
    height: 0,
    thumbnail: NO_THUMBNAIL,
  };
}

/** The bytes that {@link probeAttachment} describes. */
export async function bodyOf(file: File): Promise<Blob> {
  return (await prepare(file)).body;
}

/** A picture's pixels, upright; null for another kind of file, or too large a picture. Rejects if it is corrupt. */
export async function decodePictureFile(file: File): Promise<ImageBitmap | null> {
  const body = await bodyOf(file);
  const kind = sniffMedia(await readSniffHead(sourceOf(body)));
  return isDecodable(kind?.size) ? createImageBitmap(body) : null;
}

/**
 * The reduced picture for one of `count` pictures that are sent together. Null if it has none or making it fails: the
 * message matters more.
 */
export function reducedPictureOf(file: File, count: number): Promise<Uint8Array | null> {
  const bytesMax = reducedBytesMax(count);
  const cached = reduced.get(file);
  if (cached?.bytesMax === bytesMax) return cached.picture;
  const picture = reduce(file, count).catch(() => null);
  reduced.set(file, { bytesMax, picture });
  return picture;
}

async function reduce(file: File, count: number): Promise<Uint8Array | null> {
  const picture = await decodePictureFile(file);
  return picture && createReducedPicture(picture, count).finally(() => picture.close());
}

async function prepare(file: File): Promise<Prepared> {
  const cached = converted.get(file);
  if (cached !== undefined) return cached;
  const { metadata, parts } = await stripMetadata(sourceOf(file));
  if (metadata === 'none') return { body: file, name: file.name, metadata };
  const body = new Blob(
    parts.map((part) => (part instanceof Uint8Array ? (part as BlobPart) : file.slice(...part))),
  );
  const picture = await convert(body, metadata).catch(() => null);
  if (picture === null) return { body, name: file.name, metadata };
  const prepared = { body: picture, name: nameFor(file, picture), metadata: 'stripped' } as const;
  converted.set(file, prepared);
  return prepared;
}

/**
 * Re-encodes a picture that members could not view correctly, or whose metadata could not be stripped. Null for all
 * others.
 */
async function convert(body: Blob, metadata: StripOutcome): Promise<Blob | null> {
  if (body.size > STRIPPED_BYTES_MAX) return null;
  const head = await readSniffHead(sourceOf(body));
  if (heifFormatOf(head) === 'heic') {
    return isDecodable(unlessMalformed(() => headerOfHeif(head))?.size) ? convertHeic(body) : null;
  }
  const kind = sniffMedia(head);
  if (kind === null || !isDecodable(kind.size)) return null;
  if (kind.type === 'image/webp' && metadata === 'stripped') return uprightWebp(body);
  if (metadata === 'stripped' || kind.type === 'image/gif') return null;
  const type = kind.type === 'image/jpeg' ? kind.type : 'image/png';
  return reEncodePicture(body, { type, quality: LOSSY_QUALITY });
}

/**
 * Applies a WebP picture's orientation, which Chromium ignores. Animations are left unchanged: a canvas has one frame.
 */
async function uprightWebp(webp: Blob): Promise<Blob | null> {
  const bytes = new Uint8Array(await webp.arrayBuffer());
  const { isAnimated, isLossless, orientation } = traitsOfWebp(bytes);
  // Strip the Exif data first, so that a Chromium that does honour it cannot rotate the picture twice.
  const stored = orientation === null || isAnimated ? null : stripWebp(bytes, null);
  if (stored === null) return null;
  const encoding = { type: 'image/webp', quality: isLossless ? 1 : LOSSY_QUALITY };
  return reEncodePicture(new Blob([stored as BlobPart]), encoding, orientation ?? 1);
}

function isDecodable(size: Size | null | undefined): boolean {
  return size !== null && size !== undefined && size.width * size.height <= DECODED_PIXELS_MAX;
}

/** Matches the extension to the content type, since other programs rely on it. */
function nameFor({ name }: File, { type }: Blob): string {
  const extension = type === 'image/jpeg' ? 'jpg' : type.replace('image/', '');
  const hasExtension = name.toLowerCase().replace(/jpeg$/, 'jpg').endsWith(`.${extension}`);
  return hasExtension ? name : `${name.replace(/\.[a-z]{3,4}$/i, '')}.${extension}`;
}

function sourceOf(blob: Blob): ByteSource {
  return {
    size: blob.size,
    read: async (from, length) =>
      new Uint8Array(await blob.slice(from, from + length).arrayBuffer()),
  };
}
