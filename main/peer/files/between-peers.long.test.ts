/** File sharing between several peers, connected in memory. */
import { FILE_CHUNK_BYTES } from '../../../shared/files/chunks.ts';
import { decodeFileFrame, type FileFrame, MANIFEST_INDEX } from '../../../shared/files/frames.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { epoch, keyOf, memberOf, messageOf } from '../../../shared/protocol/testing/entries.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import { encodeValue, FILE } from '../../../shared/record/record-types.ts';
import { encodeRecord } from '../../../shared/record/record.ts';
import { streamChunks } from './complete-file.ts';
import { DiskQuota } from './disk-quota.ts';
import { FileSharing } from './file-sharing.ts';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { appendFileSync, truncateSync, writeFileSync } from 'node:fs';
import * as disk from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';

vi.mock('node:fs/promises', { spy: true });

/** The id of the peer that is a learner. */
const LEARNER = 99;
/** A second device of peer 1's user. */
const OWN_DEVICE = 77;
const patient = { timeout: 20_000 };
let root = '';
let log: Message[] = [];
let signaturesChecked = 0;
let frames: { from: number; frame: FileFrame }[] = [];
/** Frames that match this predicate are dropped. */
let isLost: (from: number, frame: FileFrame) => boolean = () => false;
const online = new Map<number, FileSharing>();

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'lockstep-sharing-'));
  [log, frames, isLost] = [[], [], () => false];
});

afterEach(async () => {
  for (const id of online.keys()) await stop(id);
  rmSync(root, { recursive: true, maxRetries: 3 });
});

function filesOf(id: number, quota?: DiskQuota, life = { isClosingOrFailed: false }): FileSharing {
  const sendFrame = (to: number, _: number, content: Uint8Array): void => {
    const copy = Uint8Array.from(content);
    const frame = decodeFileFrame(copy) as FileFrame;
    frames.push({ from: id, frame });
    if (!isLost(id, frame)) setImmediate(() => online.get(to)?.handleFrame(id, copy));
  };
  const links = {
    sendFrame,
    sendFrameAndWait: async (to: number, subprotocol: number, content: Uint8Array) => {
      sendFrame(to, subprotocol, content);
      return true;
    },
    ping: () => Promise.resolve(1),
  };
  const data = join(root, String(id));
  mkdirSync(data, { recursive: true });
  return new FileSharing({
    guard: (work) => void work(),
    isLongTimeVoter: () => true,
    connections: () => links,
    isClosingOrFailed: () => life.isClosingOrFailed,
    isLearner: (key: string) => key === keyOf(LEARNER),
    isSelfPerson: (key: string) => id === 1 && key === keyOf(OWN_DEVICE),
    self: keyOf(id),
    hasValidSignature: () => ++signaturesChecked > 0,
    options: { data, quota, logger: { warn: () => undefined } },
    emit: () => undefined,
    onPicture: () => undefined,
  } as never);
}

function link(id: number, files: FileSharing): void {
  const linked = (one: number) => ({ ...memberOf(one), promised: epoch(0, 0), nonce: 0 });
  for (const [other, theirs] of online) {
    files.onConnected(linked(other));
    theirs.onConnected(linked(id));
  }
  online.set(id, files);
}

/** Starts a peer with these stored messages, and connects it to all running peers. */
async function start(id: number, stored = log, quota?: DiskQuota): Promise<FileSharing> {
  const files = filesOf(id, quota);
  await files.load([stored]);
  link(id, files);
  return files;
}

async function stop(id: number): Promise<void> {
  const files = online.get(id);
  online.delete(id);
  for (const other of online.values()) other.onDisconnected(id);
  await files?.close();
}

function record(author: number, digest: string, size: number): Message {
  const file = { digest, size, name: 'a', media: 'file', width: 0, height: 0 } as const;
  const content = encodeValue(FILE, { file: { ...file, thumbnail: new Uint8Array(0) }, text: '' });
  const proof = { leafIndex: 0, path: new Uint8Array(0), signature: new Uint8Array(64) };
  const body = encodeRecord({ type: FILE, salt: new Uint8Array(16), content }, proof);
  const message = { ...messageOf(log.length + 1, author), sentAt: Date.now(), body };
  log.push(message);
  for (const files of online.values()) files.apply(message);
  return message;
}

async function send(author: number, size: number) {
  const bytes = Buffer.alloc(size, `${log.length} `);
  const intake = await online.get(author)?.startImport();
  await intake?.add(bytes);
  const digest = (await intake?.end()) ?? '';
  const pathAt = (peer: number): string => join(root, String(peer), 'files.noindex', digest);
  return { id: record(author, digest, size).id, bytes, digest, pathAt };
}

function isWhole(files: FileSharing, id: string): boolean {
  const state = files.stateOf(id);
  return state !== null && state.localBytes === state.size;
}

async function arrived(files: FileSharing, id: string): Promise<void> {
  await vi.waitFor(() => expect(isWhole(files, id)).toBe(true), patient);
}

async function saved(files: FileSharing, id: string): Promise<Buffer> {
  const read = (from: number, length: number) => files.read(id, from, length);
  const pieces: Uint8Array[] = [];
  const size = files.stateOf(id)?.size ?? 0;
  for await (const piece of streamChunks({ size, read })) pieces.push(piece);
  return Buffer.concat(pieces);
}

function flipBit(path: string, at: number): void {
  const bytes = readFileSync(path);
  bytes[at] = (bytes[at] ?? 0) ^ 1;
  writeFileSync(path, bytes);
}

describe('the quota', () => {
  test.each([
    [5, 60, 100_000],
    [16_000, 40, 200_000],
    [1_500_000, 5, 4_000_000],
  ])('holds when files of %i bytes arrive concurrently', async (size, count, limit) => {
    await start(1);
    for (let n = 0; n < count; n++) await send(1, size);
    const ben = await start(2, [], new DiskQuota(() => limit));
    for (const message of log) ben.apply(message);
    await vi.waitFor(() => expect(log.some(({ id }) => isWhole(ben, id))).toBe(true), patient);
    const isComing = ({ id }: Message): boolean => ben.stateOf(id)?.isWanted === true;
    await vi.waitFor(() => expect(log.filter(isComing)).toHaveLength(0), patient);
    const folder = join(root, '2', 'files.noindex');
    const blocks = readdirSync(folder).map((name) => {
      const bytes = statSync(join(folder, name), { throwIfNoEntry: false })?.size ?? 0;
      return Math.ceil(bytes / 4096);
    });
    const taken = 4096 * blocks.reduce((a, b) => a + b, 0);
    expect(taken).toBeLessThanOrEqual(limit);
    expect(taken).toBeGreaterThan(limit / 2);
  });

  test('may be exceeded by a file that the user requested, also after a restart', async () => {
    await start(1);
    const { id } = await send(1, 300_000);
    await stop(1);
    (await start(2, log, new DiskQuota(() => 100_000))).setDownloadRequested(id, true);
    await stop(2);
    await start(1);
    await arrived(await start(2, log, new DiskQuota(() => 100_000)), id);
  });

  test('allows automatic download of new files of up to 100 MB', async () => {
    const ben = await start(2);
    const films = [100_000_000, 110_000_000].map((size, n) => record(1, keyOf(n), size));
    await vi.waitFor(() =>
      expect(films.map(({ id }) => ben.stateOf(id)?.isWanted)).toEqual([true, false]),
    );
  });
});

describe('a damaged file', () => {
  const SIZE = 4 * FILE_CHUNK_BYTES + 100;
  const harms: [string, (path: string) => void][] = [
    ['a flipped bit', (path) => flipBit(path, SIZE - 1)],
    [
      'damage in two pieces',
      (path) => [3, 2 * FILE_CHUNK_BYTES].forEach((at) => flipBit(path, at)),
    ],
    ['a lost end', (path) => truncateSync(path, FILE_CHUNK_BYTES + 7)],
    ['a virus scanner', (path) => rmSync(path)],
  ];

  async function shared() {
    const [ada, ben] = [await start(1), await start(2)];
    const file = await send(1, SIZE);
    await arrived(ben, file.id);
    return { ada, ben, ...file };
  }

  test.each(harms)('is not saved after %s, and is fetched again', async (_, harm) => {
    const { ben, bytes, id, pathAt } = await shared();
    harm(pathAt(2));
    await expect(saved(ben, id).then(() => 'saved')).rejects.toThrow(t.errors.fileDamaged);
    await arrived(ben, id);
    expect((await saved(ben, id)).equals(bytes)).toBe(true);
    expect(ben.stateOf(id)?.repairs).toBe(1);
  });

  test.each(harms)('does not count as a copy after %s', async (_, harm) => {
    const { ada, ben, id, pathAt } = await shared();
    // Ben's copy stays damaged, because all PART frames are dropped.
    isLost = (_from, { kind }) => kind === 'part';
    harm(pathAt(2));
    expect(await ada.evict(id, false)).toBe(false);
    expect([isWhole(ada, id), isWhole(ben, id)]).toEqual([true, false]);
    expect(ada.stateOf(id)?.holders).toEqual([]);
  });

  test('is not opened in another program, and is still known as damaged after a restart', async () => {
    const { ben, id, pathAt } = await shared();
    await stop(1);
    flipBit(pathAt(2), 9);
    await expect(ben.createTemporaryCopy(id, 'a.txt')).rejects.toThrow(t.errors.fileDamaged);
    await stop(2);
    const again = await start(2);
    await vi.waitFor(() => expect(again.stateOf(id)?.localBytes).toBe(4 * FILE_CHUNK_BYTES));
    await start(1);
    await arrived(again, id);
  });

  test('is not served, and two damaged copies repair each other', async () => {
    const { ada, ben, bytes, id, pathAt } = await shared();
    flipBit(pathAt(1), 9);
    flipBit(pathAt(2), FILE_CHUNK_BYTES + 9);
    const cleo = await start(3);
    for (const files of [cleo, ada, ben]) {
      await arrived(files, id);
      expect((await saved(files, id)).equals(bytes)).toBe(true);
    }
  });

  test('is read in full if only its manifest is damaged, or if it has trailing bytes', async () => {
    const { bytes, id, pathAt } = await shared();
    await stop(1);
    await stop(2);
    flipBit(`${pathAt(1)}.list`, 40);
    const ada = await start(1);
    expect((await saved(ada, id)).equals(bytes)).toBe(true);
    appendFileSync(pathAt(1), 'more');
    expect(readFileSync((await ada.createTemporaryCopy(id, 'a.txt')) ?? '').equals(bytes)).toBe(
      true,
    );
  });
});

describe('startup', () => {
  test('opens no complete file, and checks no signature for one', async () => {
    await start(1);
    for (let n = 0; n < 20; n++) await send(1, 10);
    await stop(1);
    vi.clearAllMocks();
    signaturesChecked = 0;
    const ada = await start(1);
    const calls = [disk.open, disk.readFile, disk.stat].map((one) => vi.mocked(one).mock.calls);
    expect([calls.flat().length, signaturesChecked]).toEqual([0, 0]);
    expect(vi.mocked(disk.readdir)).toHaveBeenCalled();
    expect(log.every(({ id }) => isWhole(ada, id))).toBe(true);
  });

  test('replays the events that arrived while the records were loading', async () => {
    await start(1);
    const first = await send(1, 10);
    await stop(1);
    const ben = await start(2);
    const ada = filesOf(1);
    link(1, ada);
    const second = await send(2, 10);
    await ada.load([log.slice(0, 1)]);
    await arrived(ada, second.id);
    await arrived(ben, first.id);
  });

  test('removes nothing if the store has failed before all records were read', async () => {
    await start(1);
    const { pathAt } = await send(1, 10);
    await stop(1);
    await filesOf(1, undefined, { isClosingOrFailed: true }).load([]);
    expect(statSync(pathAt(1)).size).toBe(10);
  });
});

describe('holders of a file', () => {
  test('the sender sees a file as undelivered, then its holders, also after restarts', async () => {
    await start(1);
    const { id } = await send(1, 1_000);
    await stop(1);
    const ada = await start(1);
    expect([ada.undelivered, ada.stateOf(id)?.isUndelivered]).toEqual([1, true]);
    const ben = await start(2);
    await vi.waitFor(() => expect(ada.undelivered).toBe(0), patient);
    expect(ben.stateOf(id)?.holders).toEqual([keyOf(1)]);
    await stop(2);
    await stop(1);
    expect((await start(1)).stateOf(id)).toMatchObject({
      holders: [keyOf(2)],
      isUndelivered: false,
    });
  });

  test('a learner serves its file, but never counts as a copy', async () => {
    const [ada] = [await start(1), await start(LEARNER)];
    const { id } = await send(LEARNER, 1_000);
    await arrived(ada, id);
    expect(ada.stateOf(id)?.holders).toEqual([]);
    expect(await ada.evict(id, false)).toBe(false);
  });

  test('a file is delivered once another person’s browser has it, and not by the user’s other device', async () => {
    const [ada] = [await start(1), await start(OWN_DEVICE)];
    const { id } = await send(1, 1_000);
    await vi.waitFor(() => expect(ada.stateOf(id)?.holders).toHaveLength(1), patient);
    expect(ada.undelivered).toBe(1);
    await start(LEARNER);
    await vi.waitFor(() => expect(ada.stateOf(id)?.browsers).toEqual([keyOf(LEARNER)]), patient);
    expect(ada.undelivered).toBe(0);
  });

  test('a member who removes the file is no longer a holder', async () => {
    const [ada, ben] = [await start(1), await start(2)];
    const { id } = await send(1, 1_000);
    await vi.waitFor(() => expect(ada.stateOf(id)?.holders).toHaveLength(1), patient);
    await ben.evict(id, false);
    await vi.waitFor(() => expect(ada.stateOf(id)?.holders).toEqual([]), patient);
  });
});

test('a small file overtakes a large download in progress', async () => {
  await start(1);
  const [film, voice] = [await send(1, 24 * FILE_CHUNK_BYTES), await send(1, 200_000)];
  const ben = await start(2, []);
  ben.apply(log[0] as Message);
  const filmParts = (): number =>
    frames.filter(
      ({ frame }) =>
        frame.kind === 'part' &&
        frame.digest === film.digest &&
        frame.chunkIndex !== MANIFEST_INDEX,
    ).length;
  let partsBefore = 0;
  isLost = (_from, frame) => {
    if (frame.kind === 'part' && frame.chunkIndex !== MANIFEST_INDEX) ben.apply(log[1] as Message);
    if (frame.kind === 'part' && frame.digest === voice.digest) partsBefore = filmParts();
    return false;
  };
  await arrived(ben, film.id);
  await arrived(ben, voice.id);
  expect(partsBefore).toBeLessThan(filmParts() * 0.75);
});
