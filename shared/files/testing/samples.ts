/** Small files of each container, laid out as cameras do. Their pixels are placeholders: {@link PIXELS}. */
import { concatParts, type ByteSource, latin1At, latin1Bytes, readRange } from '../bytes.ts';
import { type StripOutcome, stripMetadata } from '../strip-metadata.ts';
import { PLACE } from './photo.ts';

export const PIXELS = 'the pixels';

/** Files are Latin-1 strings here, so that they can be joined and searched. */
export function sourceOf(file: string | Uint8Array): ByteSource {
  const bytes = typeof file === 'string' ? latin1Bytes(file) : file;
  return { size: bytes.length, read: async (from, length) => bytes.subarray(from, from + length) };
}

export async function strip(file: string): Promise<{ metadata: StripOutcome; sent: string }> {
  const { metadata, parts } = await stripMetadata(sourceOf(file));
  const sent = await readRange(concatParts(sourceOf(file), parts), 0, Infinity);
  return { metadata, sent: latin1At(sent, 0, sent.length) };
}

export const u16 = (value: number): string => String.fromCharCode((value >> 8) & 255, value & 255);
export const u32 = (...values: readonly number[]): string =>
  values.map((value) => u16(value >>> 16) + u16(value)).join('');
export const le32 = (value: number): string => u32(value).split('').toReversed().join('');
const zeros = (count: number): string => '\0'.repeat(count);

export function box(type: string, ...content: readonly string[]): string {
  return u32(8 + content.join('').length) + type + content.join('');
}

export function segment(marker: number, content: string): string {
  return `\xff${String.fromCharCode(marker)}${u16(content.length + 2)}${content}`;
}

const entry = (tag: number, type: number, count: number, value: number): string =>
  u16(tag) + u16(type) + u32(count, value);
const directory = (next: number, ...entries: readonly string[]): string =>
  u16(entries.length) + entries.join('') + u32(next);

/**
 * One page, rotated by 90°, with a location in its GPS directory and in XMP. `tag` is one extra tag in its directory.
 */
export function tiff(tag = 296): string {
  const [gpsAt, valuesAt] = [74, 92];
  const page = directory(
    0,
    entry(273, 4, 1, valuesAt + 2 * PLACE.length),
    entry(274, 3, 1, 6 << 16),
    entry(tag, 3, 1, 0),
    entry(700, 1, PLACE.length, valuesAt),
    entry(34853, 4, 1, gpsAt),
  );
  const gps = directory(0, entry(2, 2, PLACE.length, valuesAt + PLACE.length));
  return `MM\0*${u32(8)}${page}${gps}${PLACE}${PLACE}${PIXELS}`;
}

const EXIF = `Exif\0\0${tiff().replace(PIXELS, '')}`;

/** The segments of a photo of 40 × 30 pixels, rotated by 90°. */
export const JPEG_SEGMENTS: readonly string[] = [
  '\xff\xd8',
  segment(0xe0, `JFIF\0\x01\x01\0${u16(1)}${u16(1)}\0\0`),
  segment(0xe1, EXIF),
  segment(0xdb, zeros(65)),
  segment(0xe1, `http://ns.adobe.com/xap/1.0/\0exif:GPSLatitude ${PLACE}`),
  segment(0xc0, `\x08${u16(30)}${u16(40)}\x01\x01\x11\0`),
  segment(0xda, '\x01\x01\0\0\x3f\0') + PIXELS,
  '\xff\xd9',
];

export function png(...more: readonly (readonly [type: string, content: string])[]): string {
  const chunks = [
    ['IHDR', `${u32(40, 30)}\x08\x06\0\0\0`],
    ['eXIf', EXIF.slice(6)],
    ...more,
    ['IDAT', PIXELS],
    ['iTXt', PLACE],
    ['IEND', ''],
  ] as const;
  const laidOut = chunks.map(([type, content]) => u32(content.length) + type + content + u32(0));
  return `\x89PNG\r\n\x1a\n${laidOut.join('')}`;
}

export function webp(): string {
  const chunk = (type: string, content: string): string =>
    type + le32(content.length) + content + zeros(content.length % 2);
  const chunks =
    chunk('VP8X', `\x08\0\0\0\x27\0\0\x1d\0\0`) + chunk('VP8 ', PIXELS) + chunk('EXIF', EXIF);
  return `RIFF${le32(4 + chunks.length)}WEBP${chunks}`;
}

/** Begins like a WebP picture of this size, and is filled up with `filling`. */
export function webpOfSize(
  width: number,
  height: number,
  length: number,
  filling = '.',
): Uint8Array {
  const head = `RIFF${le32(length - 8)}WEBPVP8X${le32(10)}${zeros(4)}`;
  const size = le32(width - 1).slice(0, 3) + le32(height - 1).slice(0, 3);
  return Uint8Array.from((head + size).padEnd(length, filling), (letter) => letter.charCodeAt(0));
}

export function gif(frames = 1): string {
  const blocks = (content: string): string => `${String.fromCharCode(content.length)}${content}\0`;
  const frame = `!\xf9${blocks(zeros(4))},${zeros(4)}\x28\0\x1e\0\0\x02${blocks(PIXELS)}`;
  // XMP is not split into sub-blocks. Its trailer of descending byte values makes any sub-block reader land on the terminator.
  const ramp = Array.from({ length: 256 }, (_, i) => String.fromCharCode(255 - i)).join('');
  const xmp = `!\xff\vXMP DataXMP<x>${PLACE}</x>\x01${ramp}\0`;
  const loop = `!\xff\vNETSCAPE2.0${blocks('\x01\0\0')}`;
  return `GIF89a\x28\0\x1e\0\0\0\0${loop}${xmp}${frame.repeat(frames)}!\xfe${blocks(PLACE)};`;
}

/** A picture of 40 × 30 pixels, rotated by 90°. Its Exif data is in `mdat`, and its XMP in `idat`. */
export function heif(brand = 'heic'): string {
  const item = (id: number, type: string): string =>
    box('infe', u32(2 << 24), u16(id), u16(0), type, '\0');
  const extent = (id: number, method: number, from: number, length: number): string =>
    u16(id) + u16(method) + u16(0) + u16(1) + u32(from, length);
  const head = (dataAt: number): string =>
    box('ftyp', brand, u32(0), 'mif1', brand) +
    box(
      'meta',
      u32(0),
      box('iinf', u32(0), u16(3), item(1, 'hvc1'), item(2, 'Exif'), item(3, 'mime')),
      box('iprp', box('ipco', box('ispe', u32(0, 40, 30)), box('irot', '\x01'))),
      box(
        'iloc',
        `${u32(1 << 24)}\x44\0${u16(3)}`,
        extent(1, 0, dataAt + EXIF.length, PIXELS.length),
        extent(2, 0, dataAt, EXIF.length),
        extent(3, 1, 0, PLACE.length),
      ),
      box('idat', PLACE),
    );
  return head(head(0).length + 8) + box('mdat', EXIF, PIXELS);
}

const FTYP = box('ftyp', 'qt  ', u32(0), 'qt  ');

/**
 * A track of 40 × 30 pixels, rotated by 90°. Its one chunk of two samples is the start of {@link movie}'s media data.
 */
export function track(handler: string, ...more: readonly string[]): string {
  const matrix = u32(0, 1 << 16, 0, -1 << 16, 0, 0, 0, 0, 1 << 30);
  const tables = [
    box('stsc', u32(0, 1, 1, 2, 1)),
    box('stsz', u32(0, 0, 2, 4, PLACE.length - 4)),
    box('stco', u32(0, 1, FTYP.length + 8)),
  ];
  return box(
    'trak',
    box('tkhd', zeros(40), matrix, u32(40 << 16, 30 << 16)),
    box('mdia', box('hdlr', u32(0, 0), handler), box('minf', box('stbl', ...tables))),
    ...more,
  );
}

export function movie(children: readonly string[], samples = zeros(PLACE.length)): string {
  return FTYP + box('mdat', samples, PIXELS) + box('moov', box('mvhd', zeros(100)), ...children);
}

/** Files that contain {@link PLACE}, each as some camera or program writes it. */
export const LOCATED: Readonly<Record<string, string>> = {
  JPEG: JPEG_SEGMENTS.join(''),
  PNG: png(),
  WebP: webp(),
  GIF: gif(2),
  TIFF: tiff(),
  HEIC: heif(),
  AVIF: heif('avif'),
  'HEIC with a video after it': heif() + box('mpvd', PLACE),
  'MP4 of Android': movie([track('vide'), box('udta', box('©xyz', PLACE))]),
  'MP4 of 3GPP': movie([track('vide', box('udta', box('loci', PLACE), u32(0)))]),
  'MOV of an iPhone': movie([track('vide'), box('meta', box('ilst', PLACE))]),
  'MOV without ftyp': movie([track('vide'), box('udta', box('©xyz', PLACE))]).replace(
    'ftyp',
    'wide',
  ),
  'MP4 with XMP': movie([track('vide')]) + box('uuid', zeros(16), PLACE),
  'MP4 with an earlier moov in its padding': movie([track('vide')]) + box('free', PLACE),
  'MP4 with a 64-bit size': `${movie([track('vide')])}${u32(1)}uuid${u32(0, 16 + PLACE.length)}${PLACE}`,
  'MP4 of an action camera': movie([track('vide'), track('meta')], PLACE),
  'voice memo': movie([track('soun'), box('udta', box('©xyz', PLACE))]),
};
