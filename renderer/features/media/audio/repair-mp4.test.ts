import { expect, test } from 'vitest';
import { latin1At, latin1Bytes } from '../../../../shared/files/bytes.ts';
import { box, u32 } from '../../../../shared/files/testing/samples.ts';
import { repairMp4 } from './repair-mp4.ts';

const FTYP = box('ftyp', 'mp42');
const [MOOF, MDAT] = [box('moof', box('mfhd', u32(0, 1))), box('mdat', 'sound')];

/** With 1,800 ticks a second. */
function moov(ticks: number): string {
  const mvex = box('mvex', box('mehd', u32(1 << 24, 0, ticks)));
  return box('moov', box('mvhd', u32(0, 0, 0, 1_800, 0)), mvex);
}

async function repaired(file: string): Promise<string> {
  const bytes = await (await repairMp4(new Blob([latin1Bytes(file)]), 2.5)).arrayBuffer();
  return latin1At(new Uint8Array(bytes), 0, bytes.byteLength);
}

test('a recording of WebKitGTK gets its duration, and loses its repeated boxes', async () => {
  expect(await repaired(FTYP + FTYP + moov(0) + MOOF + MOOF + MDAT)).toBe(
    FTYP + moov(4_500) + MOOF + MDAT,
  );
});

test.each([
  ['with a duration', FTYP + moov(77) + MOOF + MDAT],
  ['without fragments', FTYP + box('moov', box('mvhd', u32(0, 0, 0, 1_800, 0))) + MDAT],
  ['in Ogg', 'OggS and then some pages'],
])('a recording %s stays as it is', async (_, file) => {
  expect(await repaired(file)).toBe(file);
});
