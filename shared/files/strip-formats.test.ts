/** For every format, a location is either stripped or reported to the sender. */
import { type ByteSource, latin1Bytes } from './bytes.ts';
import { STRIPPED_BYTES_MAX, stripMetadata } from './strip-metadata.ts';
import { PLACE } from './testing/photo.ts';
import {
  box,
  gif,
  heif,
  JPEG_SEGMENTS,
  LOCATED,
  movie,
  PIXELS,
  png,
  segment,
  strip,
  tiff,
  track,
  u16,
  u32,
} from './testing/samples.ts';
import { expect, test } from 'vitest';

const jpeg = JPEG_SEGMENTS.join('');

test.each(Object.entries(LOCATED))(
  '%s loses its location and keeps its pixels',
  async (_, file) => {
    expect(file).toContain(PLACE);
    const { metadata, sent } = await strip(file);
    expect(metadata).toBe('stripped');
    expect(sent).not.toContain(PLACE);
    expect(sent).toContain(PIXELS);
    expect(await strip(sent)).toEqual({ metadata, sent });
  },
);

test.each([
  ['TIFF', tiff()],
  ['HEIC', heif()],
  ['MP4', movie([track('vide'), track('meta'), box('udta', box('©xyz', PLACE))], PLACE)],
])('%s keeps its offsets', async (_, file) => {
  const { sent } = await strip(file);
  expect([sent.length, sent.indexOf(PIXELS)]).toEqual([file.length, file.indexOf(PIXELS)]);
});

test.each(Object.entries(LOCATED))(
  '%s, cut off anywhere, is stripped or reported',
  async (_, file) => {
    for (let length = 0; length < file.length; length++) {
      const { metadata, sent } = await strip(file.slice(0, length));
      if (sent.includes(PLACE)) expect(metadata, `at ${length}`).toBe('kept');
    }
  },
);

test('a JPEG file with stray bytes between any segments is stripped like a whole one', async () => {
  const whole = await strip(jpeg);
  for (const stray of ['\0', 'junk', '\xff\0', '\xff\xff', '\0\xff\xc4\x7f']) {
    for (let at = 1; at < JPEG_SEGMENTS.length - 1; at++) {
      expect(await strip(JPEG_SEGMENTS.toSpliced(at, 0, stray).join(''))).toEqual(whole);
    }
  }
});

test('a JPEG file without its end is stripped, and gets one', async () => {
  for (const missing of [1, 2])
    expect(await strip(jpeg.slice(0, -missing))).toEqual(await strip(jpeg));
});

test.each(['JPEG', 'PNG', 'WebP'])(
  '%s with bytes missing anywhere is stripped or reported',
  async (name) => {
    const file = LOCATED[name] as string;
    // Past the signature, without which it is no picture.
    for (let at = 12; at < file.length; at++) {
      for (const missing of [1, 7, 60]) {
        const { metadata, sent } = await strip(file.slice(0, at) + file.slice(at + missing));
        if (sent.includes(PLACE)) expect(metadata, `${missing} at ${at}`).toBe('kept');
      }
    }
  },
);

test('a GIF file with stray zeros keeps every frame, and one cut in its frame keeps the rest', async () => {
  expect(await strip(gif(3).replaceAll('!\xf9', '\0!\xf9'))).toEqual(await strip(gif(3)));
  const { metadata, sent } = await strip(gif(1).slice(0, gif(1).indexOf(PIXELS) + 3));
  expect([metadata, sent.endsWith(PIXELS.slice(0, 3))]).toEqual(['stripped', true]);
});

test('a thumbnail exposed by a wrong segment length does not replace the photo', async () => {
  const thumbnail = JPEG_SEGMENTS.slice(5).join('');
  const file = `\xff\xd8${segment(0xe1, 'Exif\0\0')}rest${thumbnail}${jpeg.slice(2)}`;
  expect(await strip(file)).toEqual({ metadata: 'kept', sent: file });
});

test('an animation keeps its frames and its loop, and a song its title', async () => {
  const { sent } = await strip(gif(3));
  expect([sent.split(PIXELS).length - 1, sent.includes('NETSCAPE2.0')]).toEqual([3, true]);
  expect((await strip(png(['acTL', u32(2, 0)]))).sent).toContain('acTL');
  const song = movie([track('soun'), box('udta', box('meta', box('©nam', 'Velocity')))]);
  expect((await strip(song)).sent).toBe(song);
});

test.each([
  ['a raw file', tiff(50706)],
  ['a GeoTIFF', tiff(34735)],
  ['a raw file of Fujifilm', `FUJIFILMCCD-RAW ${PLACE}`],
  ['JPEG XL', box('JXL ', '\r\n\x87\n') + box('brob', PLACE)],
  ['a photo after a foreign header', `header${jpeg}`],
  ['Matroska with a location tag', `\x1a\x45\xdf\xa3${'\0'.repeat(300_000)}LOCATION${PLACE}`],
  ['a drone’s video with subtitles', movie([track('vide'), track('sbtl')], PLACE)],
  ['a fragmented video with timed metadata', movie([track('meta'), box('mvex')], PLACE)],
  ['a dashcam’s video', movie([track('vide'), box('gps ')], PLACE)],
  ['a video with a vendor’s trailer', `${movie([track('vide')])}\0\0\0\x02${PLACE}`],
])('%s is reported', async (_, file) => {
  const { metadata, sent } = await strip(file);
  expect([metadata, sent.length]).toEqual(['kept', file.length]);
});

test.each(['', PLACE, 'The free software', 'BM is a car', '\xff\xd8 by chance'])(
  'another file stays as it is: %j',
  async (file) => {
    expect(await strip(file)).toEqual({ metadata: 'none', sent: file });
  },
);

/** A file of zeros between these ends, which counts the bytes that are read. */
function sparse(head: string, size: number, tail = ''): ByteSource & { bytesRead: number } {
  const source = {
    size,
    bytesRead: 0,
    read: async (from: number, length: number) => {
      const tailAt = size - tail.length;
      const count = from < tailAt ? Math.min(length, tailAt - from) : length;
      source.bytesRead += count;
      if (from >= tailAt) return latin1Bytes(tail.slice(from - tailAt, from - tailAt + count));
      return latin1Bytes(head.slice(from, from + count).padEnd(count, '\0'));
    },
  };
  return source;
}

test('less than a megabyte is read of a 4 GB video', async () => {
  const [ftyp, moov] = [box('ftyp', 'isom'), box('moov', track('vide'), box('meta', PLACE))];
  const video = sparse(`${ftyp}${u32(4e9)}mdat`, ftyp.length + 4e9 + moov.length, moov);
  expect((await stripMetadata(video)).metadata).toBe('stripped');
  expect(video.bytesRead).toBeLessThan(1e6);
});

test.each([
  ['picture', sparse(jpeg, STRIPPED_BYTES_MAX + 1)],
  ['moov box', sparse(`${box('ftyp', 'isom')}${u32(0)}moov`, 4e9)],
  ['padding', sparse(`${movie([track('vide')])}${u32(0)}free`, 4e9)],
])('a %s too large for memory is reported unread', async (_, file) => {
  expect((await stripMetadata(file)).metadata).toBe('kept');
  expect(file.bytesRead).toBeLessThan(1e6);
});

test('gives up on a TIFF file whose values all overlap', async () => {
  const xmp = u16(700) + u16(1) + u32(100_000, 8);
  const file = `MM\0*${u32(8)}${u16(10_000)}${xmp.repeat(10_000)}${u32(0)}`;
  expect((await strip(file)).metadata).toBe('kept');
});

const utf16 = (text: string): string => text.replaceAll(/./gs, '$&\0');

test.each([
  ['Motion JPEG', movie([track('vide')], jpeg)],
  [
    'a sound with a photo as its cover',
    movie([track('soun'), box('udta', box('meta', `Exif\0\0MM\0*${PLACE}`))]),
  ],
  ['Ogg', `OggS\0\x02....LOCATION=${PLACE}`],
  ['FLAC', `fLaC\0\0\0\x22location=${PLACE}`],
  ['MP3', `ID3\x04\0\0TXXX\x03location\0${PLACE}`],
  ['FLV', `FLV\x01\x05onMetaData\0\x08location${PLACE}`],
  ['WMV', `0&\xb2u\x8ef\xcf\x11${utf16(`location\0${PLACE}`)}`],
])('the sender of %s with a location is warned', async (_, file) => {
  expect((await strip(file)).metadata).toBe('kept');
});

test('a text that mentions a location, and an audio file without one, cause no warning', async () => {
  for (const file of ['Our location is the lake.', 'OggS\0\x02....TITLE=Lake']) {
    expect((await strip(file)).metadata).toBe('none');
  }
});
