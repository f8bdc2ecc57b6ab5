import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { deriveKey } from '../user/recovery/recovery-file.ts';
import { openBackup, sealBackup } from './backup-format.ts';
import { bytesOf, decoded, encoded, streamOf } from './testing/streams.ts';

const MIB = 2 ** 20;
const HEADER = 69;
const FRAME = 5 + MIB + 1024;
const salt = Buffer.alloc(16, 7);
const keyFor = async (): Promise<Uint8Array> => new Uint8Array(32);
const seal = (plaintext: Buffer) => bytesOf(sealBackup(streamOf(plaintext), salt, keyFor));
const open = (file: Buffer) => bytesOf(openBackup(streamOf(file), keyFor));
const file = await seal(Buffer.alloc(2 * MIB + 1));
const flipped = (at: number, bits = 1): Buffer =>
  Buffer.from(file).fill(file[at]! ^ bits, at, at + 1);

test('the test vector of version 1', async () => {
  const plaintext = encoded([
    ['lockstep.json', Buffer.from('{}')],
    ['groups/a/lockstep.db', Buffer.alloc(MIB, 1)],
  ]);
  const words = 'lake fish boat summer tent moon'.split(' ');
  const sealed = await bytesOf(sealBackup(plaintext, salt, () => deriveKey(words, salt)));
  // Computed from the format's description, with node:crypto alone.
  expect(createHash('sha256').update(sealed).digest('hex')).toBe(
    'f5de7c54d053d5542e6d74c85c5090933ff63e32f897ad4dfa25eb96ec306da7',
  );
});

test.each([0, MIB - 1, MIB, MIB + 1])('%i bytes survive a round trip', async (size) => {
  const plaintext = Buffer.alloc(size, 'abcdefg');
  expect((await open(await seal(plaintext))).equals(plaintext)).toBe(true);
});

test.each([
  ['another file', 'no-backup', () => Buffer.from('%PDF')],
  ['a higher version', 'newer', () => flipped(16, 2)],
  ['half a header', 'cut', () => file.subarray(0, 30)],
  ['a missing last frame', 'cut', () => file.subarray(0, HEADER + 2 * FRAME)],
  ['a missing last byte', 'cut', () => file.subarray(0, -1)],
  ['a flipped salt', 'damaged', () => flipped(20)],
  ['a flipped content', 'damaged', () => flipped(1000)],
  ['a forged end', 'damaged', () => flipped(HEADER).subarray(0, HEADER + FRAME)],
  [
    'a skipped frame',
    'damaged',
    () => Buffer.concat([file.subarray(0, HEADER), file.subarray(HEADER + FRAME)]),
  ],
  ['an appended byte', 'damaged', () => Buffer.concat([file, Buffer.of(0)])],
])('%s is reported as %s', async (_, problem, make) => {
  await expect(open(make())).rejects.toMatchObject({ problem });
});

test.each([
  ...['', '/lockstep.json', '../lockstep.json', 'browser/Preferences', 'lockstep.json\n'],
  ...['groups/a/../../../x', 'groups/a/..\\x', 'groups/a/x:y', 'groups/a/NUL.txt'],
  ...['groups/a', 'groups/a//x', 'groups/backup.restored/lockstep.json'],
])('the path %j is refused', async (path) => {
  await expect(decoded(encoded([[path, Buffer.of(1)]]))).rejects.toThrow('damaged');
});
