import type { Attachment } from '../../../shared/files/attachment.ts';
import { decodeFileFrame, encodeFileFrame } from '../../../shared/files/frames.ts';
import type { ConnectedPeer } from '../../../shared/protocol/ready.ts';
import {
  epoch,
  idOf,
  keyOf,
  memberOf,
  messageOf,
} from '../../../shared/protocol/testing/entries.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import { DELETION, encodeValue, FILE } from '../../../shared/record/record-types.ts';
import { encodeRecord } from '../../../shared/record/record.ts';
import type { PeerEvent } from '../peer-event.ts';
import { DiskQuota } from './disk-quota.ts';
import { HOLD_MS } from './export-hold.ts';
import { FileSharing } from './file-sharing.ts';
import { diskUsageOf } from './usage.ts';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';

const film: Attachment = {
  digest: 'cd'.repeat(32),
  size: 500_000_000,
  name: 'film.mp4',
  media: 'video',
  width: 0,
  height: 0,
  thumbnail: new Uint8Array(0),
};

const self = 9;
let data = '';

beforeEach(() => {
  found = [];
  data = mkdtempSync(join(tmpdir(), 'lockstep-files-'));
});

afterEach(() => rmSync(data, { recursive: true }));

function says(n: number, author: number, type: number, content: Uint8Array): Message {
  const proof = { leafIndex: 0, path: new Uint8Array(0), signature: new Uint8Array(64) };
  const body = encodeRecord({ type, salt: new Uint8Array(16), content }, proof);
  return { ...messageOf(n, author), sentAt: Date.now(), body };
}

function sends(n: number, author: number, file: Attachment): Message {
  return says(n, author, FILE, encodeValue(FILE, { file, text: '' }));
}

interface Group {
  readonly hasValidSignature?: boolean;
  readonly areNewcomers?: boolean;
  readonly quota?: DiskQuota;
  readonly emit?: (event: PeerEvent) => void;
}

/** Digests for which FIND was sent. */
let found: string[] = [];

/** File sharing for one peer. Every connected peer claims to have every file. */
function filesIn({
  areNewcomers = false,
  hasValidSignature = true,
  quota,
  emit = () => {},
}: Group): FileSharing {
  const links = {
    sendFrame: (to: number, _: number, content: Uint8Array) => {
      const frame = decodeFileFrame(content);
      if (frame?.kind !== 'find') return;
      found.push(frame.digest);
      const have = { kind: 'have', digest: frame.digest, bitmap: new Uint8Array(8).fill(255) };
      setImmediate(() => files.handleFrame(to, encodeFileFrame(have as never).slice()));
    },
    ping: () => Promise.resolve(null),
  };
  const files = new FileSharing({
    guard: (work) => void work(),
    isLongTimeVoter: () => !areNewcomers,
    connections: () => links,
    isClosingOrFailed: () => false,
    isLearner: () => false,
    isSelfPerson: () => false,
    onPicture: () => undefined,
    self: keyOf(self),
    hasValidSignature: () => hasValidSignature,
    options: { data, quota },
    emit,
  } as unknown as ConstructorParameters<typeof FileSharing>[0]);
  return files;
}

function linked(id: number): ConnectedPeer {
  return { ...memberOf(id), promised: epoch(0, 0), nonce: 0 };
}

function digestOf(n: number): string {
  return n.toString(16).padStart(64, '0');
}

/** Stores a photo, and returns an attachment that any member's record can use. */
async function photoIn(files: FileSharing): Promise<Attachment> {
  const intake = await files.startImport();
  await intake?.add(Buffer.from('photo'));
  return { ...film, size: 5, digest: (await intake?.end()) ?? '' };
}

test.each([
  ['its author has signed that', 1, true, true],
  ['somebody says so in the name of its author', 1, false, false],
  ['another member says so', 2, true, false],
])('a file is deleted if %s', async (_, author, hasValidSignature, isGone) => {
  const files = filesIn({ hasValidSignature });
  await files.load([]);
  files.apply(sends(1, 1, film));
  files.apply(says(2, author, DELETION, encodeValue(DELETION, { message: idOf(1) })));
  expect(files.stateOf(idOf(1)) === null).toBe(isGone);
  await files.close();
});

test.each([
  ['goes although somebody else has named it with a wrong size', 6, 0],
  ['stays if somebody else has sent it, too', 5, 5],
])('a file that is deleted %s', async (_, size, here) => {
  const files = filesIn({});
  await files.load([]);
  const photo = await photoIn(files);
  files.apply(sends(1, 1, photo));
  files.apply(sends(2, 2, { ...photo, size }));
  files.apply(says(3, 1, DELETION, encodeValue(DELETION, { message: idOf(1) })));
  expect(files.stateOf(idOf(2))?.localBytes).toBe(here);
  await files.close();
});

test('files that no peer has reserve no quota', async () => {
  const quota = new DiskQuota(() => 40_000_000);
  const files = filesIn({ quota });
  await files.load([]);
  for (const id of [1, 2]) files.onConnected(linked(id));
  const photo = await photoIn(files);
  files.apply(sends(1, 1, photo));
  files.apply(sends(2, 2, photo));
  for (let n = 3; n < 100; n++)
    files.apply(sends(n, 1, { ...film, digest: keyOf(n), size: 9_900_000 }));
  await quota.evictToLimit();
  expect(files.bytes).toBe(diskUsageOf(photo.size));
  expect(files.stateOf(idOf(1))).toMatchObject({ localBytes: 5, isHeldBack: false });
  await files.close();
});

test('a file that the quota refuses is reported as held back', async () => {
  const events: PeerEvent[] = [];
  const files = filesIn({ quota: new DiskQuota(() => 5_000_000), emit: (one) => events.push(one) });
  await files.load([]);
  files.apply(sends(1, 1, { ...film, size: 9_000_000 }));
  await expect.poll(() => events).toMatchObject([{ digest: film.digest, isHeldBack: true }]);
  await files.close();
});

test('a file that does not fit does not block an older one', async () => {
  const files = filesIn({ quota: new DiskQuota(() => 5_000_000) });
  const old = Date.now() - 3_600_000;
  const small = { ...sends(1, 1, { ...film, digest: digestOf(1), size: 9 }), sentAt: old };
  await files.load([[small, sends(2, 2, { ...film, digest: digestOf(2), size: 9_000_000 })]]);
  const areWanted = [1, 2].map((n) => files.stateOf(idOf(n))?.isWanted);
  expect(areWanted).toEqual([true, false]);
  await files.close();
});

test('FIND is sent at once for a new file, however many are missing', async () => {
  const files = filesIn({});
  await files.load([]);
  files.onConnected(linked(1));
  const old = Date.now() - 86_400_000;
  for (let n = 3; n < 504; n++) {
    files.apply({ ...sends(n, 1, { ...film, digest: digestOf(n), size: 9 }), sentAt: old });
  }
  files.apply(sends(1, 1, { ...film, digest: digestOf(1), size: 9 }));
  // Sooner than its turn in the round-robin.
  await vi.waitFor(() => expect(found).toContain(digestOf(1)), { timeout: 9_000 });
  await files.close();
});

test.each([
  ['goes for others if two members have it', [1, 2], false, true],
  ['stays if only newcomers say that they have it', [1, 2], true, false],
  ['stays if this user has sent it', [1, 2, self], false, false],
])('a file %s', async (_, authors, areNewcomers, mayGo) => {
  const files = filesIn({ areNewcomers });
  await files.load([]);
  for (const id of [1, 2]) files.onConnected(linked(id));
  const photo = await photoIn(files);
  for (const author of authors) files.apply(sends(author, author, photo));
  const offered = (await files.files()).map(({ digest }) => digest);
  const mayEvict = offered.includes(photo.digest) && (await files.mayEvict(photo.digest));
  expect(mayEvict).toBe(mayGo);
  expect(await files.evict(idOf(1), false)).toBe(!areNewcomers);
  await files.close();
});

test('the quota evicts nothing while an export holds the files, until the hold expires', async () => {
  let limit = Infinity;
  const quota = new DiskQuota(() => limit);
  const files = filesIn({ quota });
  await files.load([]);
  for (const id of [1, 2]) files.onConnected(linked(id));
  const photo = await photoIn(files);
  for (const author of [1, 2]) files.apply(sends(author, author, photo));
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const underWay = files.mayEvict(photo.digest);
  await files.holdForExport([]);
  expect(await underWay).toBe(false);
  limit = 0;
  await quota.evictToLimit();
  expect(files.stateOf(idOf(1))?.localBytes).toBe(5);
  vi.advanceTimersByTime(HOLD_MS + 1);
  expect(await files.files()).toMatchObject([{ digest: photo.digest }]);
  await files.close();
});

test('an audio file is unplayed until this user plays it, also after a restart', async () => {
  const isPlayedOrOwn = (files: FileSharing, n: number): boolean | undefined =>
    files.stateOf(idOf(n))?.isPlayedOrOwn;
  const said = [sends(1, 1, film), sends(2, self, { ...film, digest: digestOf(2) })];
  const files = filesIn({});
  await files.load([]);
  for (const message of said) files.apply(message);
  expect([isPlayedOrOwn(files, 1), isPlayedOrOwn(files, 2)]).toEqual([false, true]);
  files.markPlayed(idOf(1));
  expect(isPlayedOrOwn(files, 1)).toBe(true);
  await files.close();

  const later = filesIn({});
  await later.load([said]);
  expect(isPlayedOrOwn(later, 1)).toBe(true);
  later.apply(says(3, 1, DELETION, encodeValue(DELETION, { message: idOf(1) })));
  await later.close();
  expect(readdirSync(join(data, 'files.noindex'))).toEqual([]);
});
