/** Stripping keeps a picture's pixels, colours and rotation, and removes its location. */
import { stripPicture } from './strip-metadata.ts';
import { expect, test } from 'vitest';

const bytes = (signs: string): number[] => Array.from(signs, (sign) => sign.charCodeAt(0));
const SECRET = 'GPS 46.5 N';

/** Exif data with an orientation and a location, in either byte order. */
function exif(rotation: number, isLittle: boolean): number[] {
  const u16 = (value: number) => (isLittle ? [value, value >> 8] : [value >> 8, value & 255]);
  const u32 = (value: number) => (isLittle ? [...u16(value), 0, 0] : [0, 0, ...u16(value)]);
  const camera = [...u16(0x010f), ...u16(2), ...u32(SECRET.length), ...u32(38)];
  const turned = [...u16(0x0112), ...u16(3), ...u32(1), ...u16(rotation), 0, 0];
  const order = bytes(isLittle ? 'II' : 'MM');
  const tags = [...u16(2), ...camera, ...turned, ...u32(0)];
  return [...order, ...u16(42), ...u32(8), ...tags, ...bytes(SECRET)];
}

function jpegPart(mark: number, content: readonly number[]): number[] {
  return [0xff, mark, (content.length + 2) >> 8, (content.length + 2) & 255, ...content];
}

const colours = jpegPart(0xe2, bytes('ICC_PROFILE\0 colours'));
const pixels = [
  ...jpegPart(0xdb, [1, 2, 3]),
  ...jpegPart(0xda, [1, 1]),
  ...[7, 0xff, 0, 8, 0xff, 0xd0, 9],
  // A second scan.
  ...jpegPart(0xda, [2, 2]),
  ...[5, 0xff, 0xd9],
];

function jpeg(rotation: number, isLittle = false): Uint8Array {
  const first = jpegPart(0xe0, [...bytes('JFIF\0'), 1, 1, 0, 0, 1, 0, 1, 0, 0]);
  return Uint8Array.from([
    ...[0xff, 0xd8, ...first],
    ...jpegPart(0xe1, [...bytes('Exif\0\0'), ...exif(rotation, isLittle)]),
    ...jpegPart(0xe1, bytes(`http://ns.adobe.com/xap/1.0/\0${SECRET}`)),
    ...jpegPart(0xed, bytes(`Photoshop 3.0\0${SECRET}`)),
    ...jpegPart(0xfe, bytes(SECRET)),
    ...[...colours, ...pixels],
    // A video, which some phones append to a photo.
    ...bytes(`ftyp ${SECRET}`),
  ]);
}

const text = (picture: Uint8Array | null): string => String.fromCharCode(...(picture ?? []));

test.each([2, 3, 4, 5, 6, 7, 8])(
  'a JPEG picture keeps rotation %i in either byte order',
  (rotation) => {
    for (const isLittle of [true, false]) {
      const after = text(stripPicture(jpeg(rotation, isLittle)));
      expect(after).toContain(
        `Exif\0\0MM\0*\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0${String.fromCharCode(rotation)}`,
      );
      expect(after).not.toContain(SECRET);
    }
  },
);

test('a JPEG picture keeps its pixels and colours, and loses trailing data', () => {
  const after = text(stripPicture(jpeg(1)));
  expect(after).not.toContain('Exif');
  expect(after).not.toContain(SECRET);
  expect(after.endsWith(String.fromCharCode(...colours, ...pixels))).toBe(true);
});

function pngPart(type: string, content: readonly number[], sum = [1, 2, 3, 4]): number[] {
  return [0, 0, 0, content.length, ...bytes(type), ...content, ...sum];
}

test('a PNG picture keeps its pixels, colours and rotation', () => {
  const kept = [...pngPart('IHDR', [1]), ...pngPart('iCCP', [2])];
  const end = [...pngPart('IDAT', [3]), ...pngPart('IEND', [])];
  const head = [0x89, ...bytes('PNG\r\n\x1a\n')];
  const told = [...pngPart('eXIf', exif(6, true)), ...pngPart('tEXt', bytes(SECRET))];
  const after = stripPicture(
    Uint8Array.from([...head, ...kept, ...told, ...end, ...bytes(SECRET)]),
  );
  const turned = [77, 77, 0, 42, 0, 0, 0, 8, 0, 1, 1, 18, 0, 3, 0, 0, 0, 1, 0, 6, 0, 0, 0, 0, 0, 0];
  // The expected CRC is zlib's.
  const expected = [...head, ...kept, ...pngPart('eXIf', turned, [214, 103, 75, 105]), ...end];
  expect(after).toEqual(Uint8Array.from(expected));
});

function webpPart(type: string, content: readonly number[]): number[] {
  const padding = content.length % 2 === 0 ? [] : [0];
  return [...bytes(type), content.length, 0, 0, 0, ...content, ...padding];
}

test('a WebP picture keeps its pixels and rotation, and clears the flags of removed chunks', () => {
  const extended = (flags: number) => webpPart('VP8X', [flags, 0, 0, 0, 1, 0, 0, 1, 0, 0]);
  const webp = (...parts: readonly number[]) =>
    Uint8Array.from([...bytes('RIFF'), parts.length + 4, 0, 0, 0, ...bytes('WEBP'), ...parts]);
  const image = webpPart('VP8 ', [1, 2, 3]);
  const told = webpPart('XMP ', bytes(SECRET));
  expect(stripPicture(webp(...extended(0x2c), ...image, ...told))).toEqual(
    webp(...extended(0x20), ...image),
  );
  const turned = stripPicture(
    webp(...extended(0x0c), ...image, ...webpPart('EXIF', exif(8, false))),
  );
  expect(turned?.[20]).toBe(0x08);
  expect(text(turned)).toContain('EXIF');
  expect(text(turned)).not.toContain(SECRET);
});

test('a picture truncated before its pixels, or another file type, is not reported as stripped', () => {
  const whole = jpeg(1);
  const end = text(whole).indexOf('\xff\xda');
  for (let length = 0; length < end; length++) {
    expect(stripPicture(whole.subarray(0, length))).toBeNull();
  }
  expect(stripPicture(Uint8Array.from(bytes('%PDF-1.7 of 2026')))).toBeNull();
});
