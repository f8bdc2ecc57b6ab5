import { mkdtempSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { has } from '../platform/testing/needs.ts';
import { FILE_BYTES_MAX } from '../../shared/files/chunks.ts';
import { PLACE, photoOf } from '../../shared/files/testing/photo.ts';
import { LOCATED, PIXELS, tiff } from '../../shared/files/testing/samples.ts';
import type { Peer } from '../peer/assembly/peer.ts';
import { sendFileAt } from './files.ts';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'lockstep-cli-files-'));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

/** Sends a file with these bytes and returns what the fake peer received. */
async function send(bytes: Uint8Array | string, options = {}) {
  const path = join(folder, 'IMG_1.JPG');
  writeFileSync(path, bytes, 'latin1');
  const pieces: Uint8Array[] = [];
  const steps: unknown[] = [];
  const intake = {
    add: async (piece: Uint8Array) => pieces.push(piece) > 0,
    drop: async () => steps.push('dropped'),
    end: async () => 'digest',
  };
  const files = { hasRoom: async () => true, startImport: async () => intake };
  const peer = {
    outbox: { rejectsCommands: false },
    files,
    messages: { sendFile: (file: unknown) => ({ ok: true, value: steps.push(file) }) },
  };
  const said = { text: '', onWarning: () => steps.push('warned'), ...options };
  const outcome = await sendFileAt(peer as unknown as Peer, path, said);
  return { outcome, steps, bytes: Buffer.concat(pieces) };
}

const sent = async (bytes: Uint8Array): Promise<Buffer> => (await send(bytes)).bytes;

test("a photo's record has its dimensions, so that the app can display it", async () => {
  const { steps } = await send(photoOf(4_000, 3_000, 20), { isUnchanged: true });
  expect(steps).toMatchObject([{ media: 'picture', width: 4_000, height: 3_000 }]);
});

test.each(Object.entries(LOCATED))(
  'strips the location from %s unless it is sent unchanged',
  async (_, file) => {
    const { bytes, steps } = await send(file, { isStrict: true });
    expect([bytes.includes(PLACE), bytes.includes(PIXELS)]).toEqual([false, true]);
    expect(steps).toMatchObject([{ digest: 'digest' }]);
    expect((await send(file, { isUnchanged: true })).bytes.toString('latin1')).toBe(file);
  },
);

test('a file that keeps its location is sent with a warning, or rejected in strict mode', async () => {
  const raw = tiff(50706);
  expect((await send(raw)).steps).toMatchObject(['warned', { media: 'file' }]);
  expect(await send(raw, { isStrict: true })).toMatchObject({
    outcome: {
      ok: false,
      error: { reason: 'location-kept', message: expect.stringContaining('where it was taken') },
    },
    steps: ['dropped'],
  });
});

test('strips the location from a photo that spans several chunks', async () => {
  for (const photo of [photoOf(4_000, 3_000), photoOf(4_000, 3_000, 20)]) {
    const bytes = await sent(photo);
    expect(bytes.includes(PLACE)).toBe(false);
    expect(bytes.subarray(0, 2)).toEqual(Buffer.of(0xff, 0xd8));
  }
});

test('sends other files unchanged', async () => {
  const bytes = Buffer.concat([Buffer.alloc(1024 * 1024, 1), photoOf(40, 30)]);
  expect((await sent(bytes)).equals(bytes)).toBe(true);
});

test('a failed copy is reported as an error and does not end the process', async () => {
  const path = join(folder, 'file');
  writeFileSync(path, 'photo');
  const take = (): Promise<never> => Promise.reject(new Error('EROFS'));
  const peer = {
    outbox: { rejectsCommands: false },
    files: { hasRoom: () => Promise.resolve(true), take },
  } as unknown as Peer;
  const sent = await sendFileAt(peer, path, { text: '' });
  expect(sent).toMatchObject({ ok: false, error: { code: 'BAD_COMMAND' } });
});

// Windows would allocate all of it.
test.runIf(has('Linux or macOS'))('rejects an oversized file before copying it', async () => {
  const path = join(folder, 'file');
  writeFileSync(path, '');
  truncateSync(path, FILE_BYTES_MAX + 1);
  const take = vi.fn(() => Promise.resolve(null));
  const peer = {
    outbox: { rejectsCommands: false },
    files: { hasRoom: () => Promise.resolve(true), take },
  } as unknown as Peer;
  const sent = await sendFileAt(peer, path, { text: '' });
  expect(sent).toMatchObject({
    ok: false,
    error: { reason: 'too-large', message: expect.stringContaining('4 GB') },
  });
  expect(take).not.toHaveBeenCalled();
});

test.each([
  ['before it looks for room', { hasRoom: async () => null, startImport: async () => null }],
  ['before the import', { hasRoom: async () => true, startImport: async () => null }],
])('a peer that closes %s answers that the file can be sent again', async (_, files) => {
  const path = join(folder, 'report.txt');
  writeFileSync(path, 'x');
  const peer = { outbox: { rejectsCommands: true }, files };
  expect(await sendFileAt(peer, path, { text: '' })).toMatchObject({
    error: { code: 'NOT_READY' },
  });
});

test.each([
  ['missing.txt', 'read-failed'],
  ['report.txt', 'write-failed'],
])('a peer that takes no commands still names the fault with %s', async (name, reason) => {
  writeFileSync(join(folder, 'report.txt'), 'x');
  const peer = { outbox: { rejectsCommands: true }, files: { hasRoom: async () => false } };
  expect(await sendFileAt(peer, join(folder, name), { text: '' })).toMatchObject({
    error: { code: 'BAD_COMMAND', reason },
  });
});
