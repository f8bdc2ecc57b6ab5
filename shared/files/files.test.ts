import { keyOf } from '../protocol/testing/entries.ts';
import { fileDigest, fileChunkLength, fileChunkCount, FILE_CHUNK_BYTES } from './chunks.ts';
import { decodeFileFrame, encodeFileFrame, type FileFrame } from './frames.ts';
import { canBeOpened, sanitizeFileName, isFileName } from './names.ts';
import { MIN_OTHER_REPLICAS, replicasBefore } from './replica-placement.ts';
import { sizeOfWebp } from './webp.ts';
import { expect, test } from 'vitest';

test.each([
  ['Hütte.jpg', 'Hütte.jpg'],
  ['..\\secret/a.txt', '..secreta.txt'],
  ['photo\u202egpj.exe', 'photogpj.exe'],
  ['\u0000\n', 'file'],
  [`${'ü'.repeat(200)}.jpeg`, `${'ü'.repeat(125)}.jpeg`],
  ['👩🏽‍💻'.repeat(40), '👩🏽‍💻'.repeat(17)],
])('sanitises the file name %j', (name, expected) => {
  const made = sanitizeFileName(name);
  expect(isFileName(made)).toBe(true);
  expect(made).toBe(expected);
});

test('documents can be opened, and programs can only be saved', () => {
  const names = ['a.PDF', 'photo.jpeg', 'table.xlsx', 'b.exe', 'c.pdf.lnk', 'd.sh', 'e', 'f.html'];
  expect(names.filter(canBeOpened)).toEqual(['a.PDF', 'photo.jpeg', 'table.xlsx']);
});

test('the last chunk is shorter, and an empty file has none', () => {
  expect([0, 1, FILE_CHUNK_BYTES, FILE_CHUNK_BYTES + 1].map(fileChunkCount)).toEqual([0, 1, 1, 2]);
  expect([0, 1].map((chunkIndex) => fileChunkLength(FILE_CHUNK_BYTES + 1, chunkIndex))).toEqual([
    FILE_CHUNK_BYTES,
    1,
  ]);
});

test('when all peers evict a file concurrently, two keep it, including its sender', () => {
  const everybody = [1, 2, 3, 4, 5].map(keyOf);
  const cases = [7, 8].flatMap((file) => [[], [1], [5]].map((by) => [keyOf(file), by] as const));
  for (const [digest, by] of cases) {
    const authors = new Set(by.map(keyOf));
    const staying = everybody.filter((self) => {
      const others = everybody.filter((key) => key !== self);
      return replicasBefore(mixed, digest, { authors, others, self }).length < MIN_OTHER_REPLICAS;
    });
    expect(staying).toHaveLength(2);
    expect(staying).toEqual(expect.arrayContaining([...authors]));
  }
});

/** A stand-in for SHA-256, which shared/ cannot import from Node. */
function mixed(bytes: Uint8Array): Uint8Array {
  return bytes.slice(0, 32).map((byte, i) => (byte * 31) ^ ((bytes[i + 32] ?? 0) * 17));
}

test('the file digest covers the size', () => {
  const same = (bytes: Uint8Array): Uint8Array => bytes.slice();
  const digests = new Uint8Array(32);
  expect(fileDigest(same, 1, digests)).not.toEqual(fileDigest(same, 2, digests));
});

test.each([
  ['VP8 ', [0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 64, 0, 48, 0], { width: 64, height: 48 }],
  ['VP8L', [0, 0, 0, 0, 0x2f, 63, 0xc0, 11, 0, 0, 0, 0, 0, 0], { width: 64, height: 48 }],
  ['VP8X', [0, 0, 0, 0, 0, 0, 0, 0, 63, 0, 0, 47, 0, 0], { width: 64, height: 48 }],
  ['VP8?', Array<number>(14).fill(1), null],
])('reads the size of %s', (chunk, rest, size) => {
  const head = new TextEncoder().encode(`RIFF0000WEBP${chunk}`);
  expect(sizeOfWebp(Uint8Array.from([...head, ...rest]))).toEqual(size);
});

test.each<[string, FileFrame]>([
  ['a question for nothing', { kind: 'want', digest: keyOf(1), chunkIndex: 0, from: 0, length: 0 }],
  ['more chunks than a file has', { kind: 'have', digest: keyOf(1), bitmap: new Uint8Array(513) }],
  [
    'more bytes than anybody asks for',
    { kind: 'part', digest: keyOf(1), chunkIndex: 0, from: 0, bytes: new Uint8Array(65_537) },
  ],
])('refuses %s', (_, frame) => {
  expect(decodeFileFrame(encodeFileFrame(frame).slice())).toBe(null);
});
