/** Ann's peer (id 1), whose log is final up to seq 5 and ends at 6. The hash at a seq is that number, repeated. */
import { Timeouts } from '../../util/clock.ts';
import { Handoffs } from './handoffs.ts';
import { decodeStorageReceipt, encodeStorageReceipt } from './storage-receipt-frame.ts';
import { StorageReceipts } from './storage-receipts.ts';
import { beforeEach, expect, test, vi } from 'vitest';

const hashOf = (seq) => new Uint8Array(32).fill(seq);
const idOf = (n) => `00000000-0000-7000-8000-${String(n).padStart(12, '0')}`;
const NOTHING = { committed: [], events: [] };

beforeEach(() => {
  vi.useFakeTimers();
  return () => vi.useRealTimers();
});

function start({ peers = 1, isLeader = false } = {}) {
  const [sent, confirmed, uncommitted] = [[], [], []];
  const hashAt = (seq) => (seq <= 6 ? hashOf(seq) : undefined);
  const runner = {
    commitIndex: 5,
    whenDurable: () => Promise.resolve(),
    replica: {
      leader: isLeader ? 1 : 2,
      status: () => ({ established: false }),
      inspect: () => ({ hashAt }),
    },
  };
  const sendFrame = (to, _, content) => sent.push({ to, ...decodeStorageReceipt(content) });
  const receipts = new StorageReceipts({
    runner,
    debts: { onStored: () => undefined },
    handoffs: new Handoffs({}),
    group: { personOf: (key) => key },
    guard: (action) => action(),
    history: { recentHashAt: hashAt, snapshot: () => ({ uncommitted }) },
    lifecycle: { timeouts: new Timeouts(), emit: ({ seq }) => confirmed.push(seq) },
    metadata: { current: { selfId: 1 } },
    network: { connections: { sendFrame } },
  });
  for (let id = 2; id < 2 + peers; id++) receipts.onConnected({ id, key: `k${id}` });
  const arrive = (message) => {
    uncommitted.push(message);
    receipts.afterTurn({ ...NOTHING, events: [{ kind: 'provisional', message }] });
  };
  return { arrive, confirmed, receipts, runner, sent };
}

test('a receipt waits for the disk, goes to the author only, and names each message once', async () => {
  const { arrive, receipts, runner, sent } = start({ peers: 2 });
  receipts.afterTurn(NOTHING);
  await vi.advanceTimersByTimeAsync(1_000);
  expect(sent.splice(0).map(({ to }) => to)).toEqual([2, 3]);
  const disk = Promise.withResolvers();
  runner.whenDurable = () => disk.promise;
  for (const n of [1, 2, 3]) arrive({ id: idOf(n), author: 'k3' });
  await vi.advanceTimersByTimeAsync(1_000);
  expect(sent).toEqual([]);
  disk.resolve();
  await vi.advanceTimersByTimeAsync(1_000);
  expect(sent).toMatchObject([
    { to: 3, seq: 5, ids: [idOf(1)] },
    { to: 3, seq: 5, ids: [idOf(2), idOf(3)] },
  ]);
});

test.each([
  ['a follower', false, 2],
  ['the leader', true, 29],
])(
  'among 30 peers that all wait for a receipt, %s serves few or all within a second',
  async (_, isLeader, count) => {
    const { receipts, sent } = start({ peers: 29, isLeader });
    receipts.afterTurn(NOTHING);
    await vi.advanceTimersByTimeAsync(1_000);
    expect(sent).toHaveLength(count);
  },
);

test('a receipt counts only for the same history, and only as far as that is final here', () => {
  const { confirmed, receipts, runner } = start();
  const receive = (seq, hash) =>
    receipts.handleFrame(2, encodeStorageReceipt({ seq, hash, ids: [] }), 'k2');
  receive(4, hashOf(99));
  expect(confirmed).toEqual([]);
  receive(6, hashOf(6));
  expect(confirmed).toEqual([5]);
  runner.commitIndex = 6;
  receipts.afterTurn({ ...NOTHING, committed: [{ kind: 'message', author: 'ann' }] });
  expect(confirmed).toEqual([5, 6]);
});

test('a truncated receipt is malformed, and appended fields are ignored', () => {
  const { receipts } = start();
  const bytes = encodeStorageReceipt({ seq: 1, hash: hashOf(1), ids: [idOf(1)] });
  for (let length = 0; length < bytes.length; length++)
    expect(receipts.handleFrame(2, bytes.subarray(0, length), 'k2')).toBe(false);
  expect(receipts.handleFrame(2, Uint8Array.of(...bytes, 7), 'k2')).toBe(true);
});
