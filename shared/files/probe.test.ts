import { probe } from './probe.ts';
import {
  box,
  gif,
  heif,
  JPEG_SEGMENTS,
  le32,
  movie,
  png,
  segment,
  sourceOf,
  tiff,
  track,
  webp,
} from './testing/samples.ts';
import { expect, test } from 'vitest';

const profile = segment(0xe2, 'ICC_PROFILE\0'.padEnd(65_000)).repeat(20);
const bmp = (height: number) => `BM${'\0'.repeat(12)}${le32(40)}${le32(40)}${le32(height)}`;
const matroska = (...codecs: string[]) =>
  `\x1a\x45\xdf\xa3${codecs.map((codec) => `\x86\x86${codec}`).join('')}\x1f\x43\xb6\x75\x86\x86V_`;

test.each([
  ['a turned JPEG', JPEG_SEGMENTS.join(''), 'picture 30 × 40'],
  ['a large colour profile', JPEG_SEGMENTS.toSpliced(3, 0, profile).join(''), 'picture 30 × 40'],
  ['stray bytes', JPEG_SEGMENTS.toSpliced(3, 0, 'junk').join(''), 'picture 30 × 40'],
  ['a turned PNG', png(), 'picture 30 × 40'],
  ['a turned AVIF', heif('avif'), 'picture 30 × 40'],
  ['WebP', webp(), 'picture 40 × 30'],
  ['GIF', gif(), 'picture 40 × 30'],
  ['BMP', bmp(30), 'picture 40 × 30'],
  ['BMP from the top', bmp(-30), 'picture 40 × 30'],
  ['a picture too high for a record', bmp(70_000), 'file 0 × 0'],
  ['a text', 'BMW and other cars of this year', 'file 0 × 0'],
  ['HEIC', heif(), 'file 0 × 0'],
  ['TIFF', tiff(), 'file 0 × 0'],
  ['a video whose first track is sound', movie([track('soun'), track('vide')]), 'video 30 × 40'],
  ['a video that is cut off', box('ftyp', 'isom'), 'video 0 × 0'],
  ['MP4 with sound alone', movie([track('soun')]), 'sound 0 × 0'],
  ['Matroska with HEVC', matroska('A_OPUS', 'V_MPEGH/ISO/HEVC'), 'video 0 × 0'],
  ['WebM with sound alone', matroska('A_OPUS'), 'sound 0 × 0'],
  ['Ogg with Theora', 'OggS\0\x80theora', 'video 0 × 0'],
])('probes the media kind and size from the headers: %s', async (_, file, expected) => {
  const { height, media, width } = await probe(sourceOf(file));
  expect(`${media} ${width} × ${height}`).toBe(expected);
});
