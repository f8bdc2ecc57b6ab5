/** When a reduced picture is written, and which bytes count as one. */
import { REDUCED_BYTES_MAX } from '../../../shared/files/attachment.ts';
import { webpOfSize } from '../../../shared/files/testing/samples.ts';
import { idOf } from '../../../shared/protocol/testing/entries.ts';
import { decodeValue, encodeValue, REDUCED_PICTURE } from '../../../shared/record/record-types.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { ok } from '../../../shared/util/result.ts';
import { Timeouts } from '../../util/clock.ts';
import { CascadingDeletion } from './cascading-deletion.ts';
import { ReducedPictures } from './reduced-pictures.ts';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const picture = webpOfSize(1024, 768, REDUCED_BYTES_MAX);
const [ada, ben] = [{ key: 'ada' }, { key: 'ben' }];
const connected = [{ key: 'ben', connected: true }];
const withUnreachable = {
  members: [ada, ben, { key: 'olga' }],
  mailbox: { state: 'on', unreachable: ['olga'] },
};

/** Unless changed, Ben is away. */
function adaWith(change: object = {}) {
  const mailbox = { state: 'on', unreachable: [] };
  const status = {
    key: 'ada',
    established: true,
    mailbox,
    members: [ada, ben],
    peers: [],
    ...change,
  };
  const [written, deleted, erased] = [[] as unknown[], new Set<string>(), new Set<string>()];
  const pictures = new ReducedPictures({
    cascadingDeletion: Object.assign(
      new CascadingDeletion({ history: { isErased: async (message) => erased.has(message) } }),
      { hasDeleted: (message) => deleted.has(message) },
    ),
    lifecycle: { rejectsCommands: false, timeouts: new Timeouts() },
    outbox: {
      send: async (_, { message }) => ok(idOf(written.push(message))),
    },
    status: { current: () => status as unknown as PeerStatus },
  });
  const offer = async (count: number) => {
    for (let n = 1; n <= count; n++) await pictures.sendIfNeeded({ message: idOf(n), picture });
  };
  return { deleted, erased, offer, written };
}

test.each([
  ['a member is away', {}, 1],
  ['nobody has joined yet', { members: [ada] }, 1],
  [
    'a connected member is a browser',
    { members: [ada, { ...ben, learner: true }], peers: connected },
    1,
  ],
  ['all are connected computers', { peers: connected }, 0],
  ['the mailbox is off', { mailbox: undefined }, 0],
  ['mail does not reach the one who is away', { ...withUnreachable, peers: connected }, 0],
  ['there is no quorum', { ...withUnreachable, established: false }, 1],
])('%s: pictures written', async (_, change, count) => {
  const { offer, written } = adaWith(change);
  await offer(1);
  expect(written).toHaveLength(count);
});

test('three go at once, then two a minute, and at most fifty wait', async () => {
  const { offer, written } = adaWith();
  await offer(60);
  expect(written).toHaveLength(3);
  await vi.advanceTimersByTimeAsync(61_000);
  expect(written).toEqual([1, 2, 3, 4, 5].map(idOf));
  await vi.runAllTimersAsync();
  expect(written).toHaveLength(53);
});

test('a waiting picture is dropped if its message is deleted, here or on another device', async () => {
  const { deleted, erased, offer, written } = adaWith();
  await offer(6);
  deleted.add(idOf(4));
  erased.add(idOf(5));
  await vi.runAllTimersAsync();
  expect(written).toEqual([1, 2, 3, 6].map(idOf));
});

test.each([
  ['too wide', webpOfSize(1025, 1, 100)],
  ['too high', webpOfSize(1, 1025, 100)],
  ['too long', webpOfSize(1, 1, REDUCED_BYTES_MAX + 1)],
  ['no WebP', new TextEncoder().encode(`<svg>${' '.repeat(100)}</svg>`)],
  ['empty', new Uint8Array(0)],
])('a received picture that is %s is ignored', (_, bytes) => {
  expect(
    decodeValue(
      REDUCED_PICTURE,
      encodeValue(REDUCED_PICTURE, { message: idOf(1), picture: bytes }),
    ),
  ).toBeNull();
});
