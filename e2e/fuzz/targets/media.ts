/** Fuzzes the image and video parsers. None may throw, hang, or produce much more output than input. */
import { firstFrameFile } from '../../../main/peer/files/first-frame.ts';
import { concatParts, latin1Bytes, readRange } from '../../../shared/files/bytes.ts';
import { probe } from '../../../shared/files/probe.ts';
import { sniffMedia } from '../../../shared/files/sniff.ts';
import { stripMetadata } from '../../../shared/files/strip-metadata.ts';
import { heif, LOCATED, png, sourceOf, u32 } from '../../../shared/files/testing/samples.ts';
import { PICTURE_PIXELS_MAX } from '../../../shared/record/group-info-limits.ts';
import { pictureTypeOf } from '../../../shared/group-info/picture-format.ts';
import { PIXELS_MAX } from '../../../shared/files/attachment.ts';
import { assertInvariant, type FuzzInput, type FuzzTarget } from '../fuzz-target.ts';
import { mutatedInputs } from '../mutate.ts';

const others = [
  heif('avis'),
  png(['acTL', u32(2, 0)]),
  `BM${'\0'.repeat(12)}(\0\0\0\x04\0\0\0\x03\0\0\0`,
  '\x1a\x45\xdf\xa3\x86\x86A_OPUS\x86\x85V_VP9\x1f\x43\xb6\x75',
];
const valid = [...Object.values(LOCATED), ...others].map((file) => [latin1Bytes(file)]);
const words = 'moov trak mvex udta meta uuid free co64 iloc idat infe Exif ANMF IEND'.split(' ');

/** What stripping may add: the end of a truncated picture, and its orientation. */
const GROWTH_BYTES_MAX = 64;

export function media(): FuzzTarget {
  return {
    draw: mutatedInputs({ valid, words }),
    check: checkFile,
    shortRuns: 10_000,
    limitMs: 100,
  };
}

async function checkFile([bytes = new Uint8Array(0)]: FuzzInput): Promise<void> {
  const before = Buffer.from(bytes);
  const source = sourceOf(bytes);
  const { metadata, parts } = await stripMetadata(source);
  const stripped = concatParts(source, parts);
  assertInvariant(stripped.size <= bytes.length + GROWTH_BYTES_MAX, 'stripping has grown the file');
  const sent = await readRange(stripped, 0, stripped.size);
  assertInvariant(sent.length === stripped.size, 'a part lies outside of the file');
  assertInvariant(before.equals(bytes), 'the original was changed');
  assertInvariant(
    metadata !== 'none' || before.equals(sent),
    'a file of another format was changed',
  );
  for (const file of [source, stripped]) {
    const { height, width } = await probe(file);
    assertInvariant(Math.min(width, height) >= 0, 'a side is negative');
    assertInvariant(Math.max(width, height) <= PIXELS_MAX, 'no record can have this size');
  }
  const side = Math.max(...Object.values(sniffMedia(bytes)?.size ?? { width: Infinity }));
  assertInvariant(
    pictureTypeOf(bytes) === null || side <= PICTURE_PIXELS_MAX,
    'a large picture passes as an avatar',
  );
  const still = await firstFrameFile(source, sniffMedia(bytes)?.type ?? '');
  await readRange(still, 0, bytes.length + GROWTH_BYTES_MAX);
}
