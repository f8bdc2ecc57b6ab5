/** The acceptance suite for implementations of `LogStore`. Each test opens, closes and reopens one folder. */
import { BODY_BYTES_MAX, type Seq } from '../../../shared/model.ts';
import type { WriteOp } from '../../../shared/protocol/ready.ts';
import { keyOf } from '../../../shared/protocol/testing/entries.ts';
import type {
  Entry,
  EntryKind,
  Epoch,
  Message,
  UnhashedEntry,
} from '../../../shared/protocol/types.ts';
import { chainHashWith, encodeVoters, groupHash } from '../../../shared/protocol/wire/codec.ts';
import { framedBytes } from '../../../shared/protocol/wire/entry-codec.ts';
import { HEALTHY } from '../../../shared/recovery/recovery.ts';
import { sha256 } from '../keys/identity.ts';
import { stored, testGroup } from '../keys/testing/groups.ts';
import {
  type FolderMetadata,
  type LogStore,
  type StoredGroup,
  type LogStoreHandlers,
  type TailLimits,
  readAllEntries,
} from './log-store.ts';
import { unpackEntries } from './write-codec.ts';
import { expect, test } from 'vitest';

/** Opens a store on the folder of one test. */
export type OpenStore = (handlers: LogStoreHandlers, tail: TailLimits) => Promise<LogStore>;

export const wideTail: TailLimits = { entries: 1_000, bytes: 1_000_000 };

export const group: StoredGroup = stored(testGroup);

export const metadata: FolderMetadata = {
  selfId: 3,
  privateKey: new Uint8Array(32).fill(9),
  name: 'Ada',
  host: '127.0.0.1',
  port: 6003,
  usesNatTraversal: false,
  createdAt: 1_700_000_000_000,
};

const chainHash = chainHashWith(sha256);

/** A UUIDv7 with this number in it. */
export function idOf(n: number): string {
  return `01900000-0000-7000-8000-${n.toString(16).padStart(12, '0')}`;
}

/**
 * Entries 1 to `count` of one log: entry 1 is the voter set, every tenth is a leader entry, and the others are
 * messages.
 */
export function makeLog(
  count: number,
  options: { epochOf?: (seq: Seq) => Epoch; idOf?: (seq: Seq) => string; salt?: number } = {},
): Entry[] {
  const { epochOf = () => ({ number: 1, leader: 3 }), salt = 0 } = options;
  const entries: Entry[] = [];
  let hash = hashZero();
  for (let seq = 1; seq <= count; seq++) {
    const kind: EntryKind = seq === 1 ? 'voters' : seq % 10 === 0 ? 'leader' : 'message';
    const member = { id: 3, key: keyOf(3), name: 'Ada', address: 'a:1' };
    const body =
      kind === 'voters'
        ? encodeVoters([member])
        : kind === 'leader'
          ? new Uint8Array(0)
          : new TextEncoder().encode(`text ${seq} ${salt}`);
    const unhashed: UnhashedEntry = {
      seq,
      epoch: seq === 1 ? { number: 0, leader: 3 } : epochOf(seq),
      kind,
      id: options.idOf?.(seq) ?? idOf(seq + salt),
      author: keyOf(3),
      after: kind === 'message' && seq > 2 ? idOf(seq + salt - 1) : null,
      sentAt: 1_700_000_000_000 + seq,
      body,
    };
    // A plain Uint8Array: a Buffer would not equal what the store returns.
    hash = new Uint8Array(chainHash(hash, unhashed));
    entries.push({ ...unhashed, hash });
  }
  return entries;
}

/** The hash before entry 1, as a plain array. */
function hashZero(): Uint8Array {
  return new Uint8Array(groupHash(sha256, group.id));
}

/** A message that is not in any log. */
export function messageOf(n: number): Message {
  return {
    id: idOf(n),
    author: keyOf(2),
    after: null,
    sentAt: n,
    body: new TextEncoder().encode(`m${n}`),
  };
}

/** A test driver for an open store: numbers its writes and awaits them. */
export interface LogStoreDriver {
  readonly store: LogStore;
  /** Queues one urgent write. */
  readonly write: (...ops: WriteOp[]) => void;
  /** Resolves once everything queued so far is durable. */
  readonly durable: () => Promise<void>;
}

export async function drive(open: OpenStore, tail = wideTail): Promise<LogStoreDriver> {
  let written = 0;
  let upTo = 0;
  let wake: () => void = () => {};
  const store = await open(
    {
      persisted: (number) => {
        expect(number).toBeGreaterThan(upTo);
        upTo = number;
        wake();
      },
      failed: (error) => {
        throw new Error(error.message);
      },
    },
    tail,
  );
  return {
    store,
    write: (...ops) => {
      written += 1;
      store.write({ number: written, ops, urgent: true });
    },
    durable: async () => {
      while (upTo < written) {
        await new Promise<void>((resolve) => {
          wake = resolve;
        });
      }
    },
  };
}

async function openFounded(open: OpenStore, log: readonly Entry[]): Promise<LogStoreDriver> {
  const driver = await drive(open);
  await driver.store.saveMetadata(metadata);
  await driver.store.saveGroup(group, log[0] ?? null);
  return driver;
}

async function reopen(
  open: OpenStore,
  before: LogStoreDriver,
  tail = wideTail,
): Promise<LogStoreDriver> {
  await before.store.close();
  return drive(open, tail);
}

/** Registers the suite. `fresh` returns an opener for a new folder, once per test. */
export function describeLogStoreContract(fresh: () => OpenStore): void {
  test('a fresh folder holds nothing', async () => {
    const { store } = await drive(fresh());
    expect(store.stored).toEqual({ metadata: null, group: null, durable: null, recovery: HEALTHY });
    await store.close();
  });

  test("a joining peer's metadata is stored before its group is known", async () => {
    const open = fresh();
    const first = await drive(open);
    await first.store.saveMetadata(metadata);
    const second = await reopen(open, first);
    expect(second.store.stored).toEqual({
      metadata,
      group: null,
      durable: null,
      recovery: HEALTHY,
    });
    await second.store.saveGroup(group, null);
    const third = await reopen(open, second);
    expect(third.store.stored).toEqual({
      metadata,
      group,
      recovery: HEALTHY,
      durable: {
        promised: { number: 0, leader: 0 },
        commitIndex: 0,
        tail: [],
        tailPrev: {
          position: { epoch: { number: 0, leader: 0 }, seq: 0 },
          hash: hashZero(),
        },
        voterSets: [],
        pending: [],
        lastOwn: null,
        known: [],
      },
    });
    await third.store.close();
  });

  test('all writes are there after reopening, in order', async () => {
    const open = fresh();
    const log = makeLog(40);
    const first = await openFounded(open, log);
    const known = {
      member: { id: 9, key: keyOf(9), name: 'Zoë', address: '[::1]:6001' },
      bound: true,
      promised: { number: 5, leader: 9 },
      nonce: 77,
    };
    first.write(
      { kind: 'promise', epoch: { number: 1, leader: 3 } },
      { kind: 'append', entries: log.slice(1, 33) },
      { kind: 'append', entries: log.slice(33) },
      { kind: 'commit', seq: 30 },
      { kind: 'last-own', id: idOf(39) },
      { kind: 'known-peer', peer: { ...known, nonce: 1 } },
      { kind: 'known-peer', peer: known },
    );
    await first.durable();
    const second = await reopen(open, first);
    const { durable } = second.store.stored;
    expect(durable).toEqual({
      promised: { number: 1, leader: 3 },
      commitIndex: 30,
      tail: log,
      tailPrev: {
        position: { epoch: { number: 0, leader: 0 }, seq: 0 },
        hash: hashZero(),
      },
      voterSets: [
        {
          seq: 1,
          voters: [{ id: 3, key: keyOf(3), name: 'Ada', address: 'a:1' }],
        },
      ],
      pending: [],
      lastOwn: idOf(39),
      known: [known],
    });
    await second.store.close();
  });

  test('the tail has everything after the commit index and a bounded part before it', async () => {
    const open = fresh();
    const log = makeLog(60);
    const first = await openFounded(open, log);
    first.write(
      { kind: 'promise', epoch: { number: 1, leader: 3 } },
      { kind: 'append', entries: log.slice(1) },
      { kind: 'commit', seq: 50 },
    );
    const byCount = await reopen(open, first, { entries: 5, bytes: 1_000 });
    const fifth = byCount.store.stored.durable;
    expect(fifth?.tail).toEqual(log.slice(45));
    expect(fifth?.tailPrev).toEqual({
      position: { epoch: log[44]?.epoch, seq: 45 },
      hash: log[44]?.hash,
    });
    const byBytes = await reopen(open, byCount, { entries: 50, bytes: 20 });
    expect(byBytes.store.stored.durable?.tail).toEqual(log.slice(47));
    await byBytes.store.close();
  });

  test('a cut truncates the provisional suffix, and new entries replace it', async () => {
    const open = fresh();
    const log = makeLog(12);
    const other = makeLog(15, { epochOf: () => ({ number: 2, leader: 3 }), salt: 500 });
    const first = await openFounded(open, log);
    first.write(
      { kind: 'promise', epoch: { number: 2, leader: 3 } },
      { kind: 'append', entries: log.slice(1) },
      { kind: 'commit', seq: 8 },
    );
    first.write({ kind: 'cut', after: 8 }, { kind: 'append', entries: other.slice(8) });
    await first.durable();
    expect(await first.store.readEntries({ from: 1, to: 99, bytesMax: 9_999 })).toEqual([
      ...log.slice(0, 8),
      ...other.slice(8),
    ]);
    await first.store.close();
  });

  test('pending messages keep their order, and appending an entry removes its message from them', async () => {
    const open = fresh();
    const log = makeLog(99, { salt: 1_000 });
    const append = (from: Seq, to: Seq): WriteOp => ({
      kind: 'append',
      entries: log.slice(from - 1, to),
    });
    const first = await openFounded(open, log);
    const add = (at: 'front' | 'back', ...numbers: number[]): WriteOp => ({
      kind: 'add-pending',
      messages: numbers.map(messageOf),
      at,
    });
    first.write({ kind: 'promise', epoch: { number: 1, leader: 3 } });
    first.write(add('back', 10, 11, 1_002));
    first.write(add('front', 1, 2, 11));
    first.write(add('back', 10, 13), append(2, 3));
    const second = await reopen(open, first);
    expect(second.store.stored.durable?.pending).toEqual([1, 2, 10, 11, 13].map(messageOf));
    second.write(add('front', 0), add('back', 14));
    const many = log.slice(3).filter(({ kind }) => kind === 'message');
    second.write(add('back', ...many.map(({ seq }) => 1_000 + seq)));
    second.write(append(4, 95));
    const third = await reopen(open, second);
    expect(third.store.stored.durable?.pending).toEqual(
      [0, 1, 2, 10, 11, 13, 14, 1_096, 1_097, 1_098, 1_099].map(messageOf),
    );
    await third.store.close();
  });

  test('a non-message entry may have the same id as a message', async () => {
    const open = fresh();
    const log = makeLog(12, { idOf: (seq) => idOf(seq === 10 ? 12 : seq) });
    const waiting = messageOf(12);
    const first = await openFounded(open, log);
    first.write({ kind: 'promise', epoch: { number: 1, leader: 3 } });
    first.write({ kind: 'add-pending', messages: [waiting], at: 'back' });
    first.write({ kind: 'append', entries: log.slice(1, 11) });
    const second = await reopen(open, first);
    expect(second.store.stored.durable?.pending).toEqual([waiting]);
    expect(await second.store.findIds([idOf(12)])).toEqual([]);
    second.write({ kind: 'append', entries: log.slice(11) });
    const third = await reopen(open, second);
    expect(third.store.stored.durable?.pending).toEqual([]);
    expect(await third.store.findIds([idOf(12)])).toEqual([idOf(12)]);
    expect(await third.store.readEntries({ from: 1, to: 12, bytesMax: 1_000_000 })).toEqual(log);
    await third.store.close();
  });

  test('reads see what was queued before them, and stop at their limits', async () => {
    const open = fresh();
    const log = makeLog(30);
    const { store, write } = await openFounded(open, log);
    write(
      { kind: 'promise', epoch: { number: 1, leader: 3 } },
      { kind: 'append', entries: log.slice(1) },
    );
    expect(await store.findIds([idOf(5), idOf(400), idOf(29)])).toEqual([idOf(5), idOf(29)]);
    expect(await store.readEntries({ from: 3, to: 6, bytesMax: 9_999 })).toEqual(log.slice(2, 6));
    expect(await store.readEntries({ from: 25, to: 90, bytesMax: 9_999 })).toEqual(log.slice(24));
    expect(await store.readEntries({ from: 2, to: 30, bytesMax: 1 })).toEqual([log[1]]);
    expect(await store.readEntries({ from: 31, to: 40, bytesMax: 1 })).toEqual([]);
    const packed = await store.readPacked({ from: 3, to: 6, bytesMax: 9_999 });
    expect(unpackEntries(packed)).toEqual(log.slice(2, 6));
    const [, , , fourth] = log;
    const one = { only: { message: idOf(4) }, bytesMax: 1 } as const;
    expect(await store.readEntries({ from: 1, to: 30, ...one })).toEqual([fourth]);
    expect(await store.readEntries({ from: 5, to: 30, ...one })).toEqual([]);
    const some = { only: { seqs: [9, 2, 4] }, bytesMax: 9_999 };
    expect(await store.readEntries({ from: 3, to: 30, ...some })).toEqual([fourth, log[8]]);
    const onlyVoters = { only: 'voters', bytesMax: 1 } as const;
    expect(await store.readEntries({ from: 1, to: 30, ...onlyVoters })).toEqual([log[0]]);
    expect(await store.readEntries({ from: 2, to: 30, ...onlyVoters })).toEqual([]);
    // Even short messages count with their framed size, because an ENTRIES frame has a size limit.
    const three = log.slice(1, 4).reduce((sum, { body }) => sum + framedBytes(body), 0);
    expect(await store.readEntries({ from: 2, to: 30, bytesMax: three })).toEqual(log.slice(1, 4));
    await store.close();
  });

  test('a range of several batches is read whole, whatever room a batch has left', async () => {
    const log = makeLog(60).map((entry) =>
      entry.kind === 'message' ? { ...entry, body: new Uint8Array(BODY_BYTES_MAX) } : entry,
    );
    const { store, write } = await openFounded(fresh(), log);
    write({ kind: 'append', entries: log.slice(1) });
    const read = await readAllEntries(store, { from: 1, to: 60 });
    expect(read.map(({ seq }) => seq)).toEqual(log.map(({ seq }) => seq));
    await store.close();
  });

  test('lookups that are made together each get their own entry, and see no later write', async () => {
    const log = makeLog(300);
    const { store, write } = await openFounded(fresh(), log);
    write({ kind: 'append', entries: log.slice(1, 290) });
    const found = log
      .slice(1)
      .map(({ id }) => store.readEntries({ from: 1, to: 300, only: { message: id }, bytesMax: 1 }));
    write({ kind: 'append', entries: log.slice(290) });
    expect(await Promise.all(found)).toEqual(
      log.slice(1).map((one) => (one.seq > 290 || one.kind !== 'message' ? [] : [one])),
    );
    await store.close();
  });

  test('a lookup by id sees every write since the same lookup was last made', async () => {
    const log = makeLog(2);
    const { store, write } = await openFounded(fresh(), log);
    const only = { message: log[1].id };
    const lookUp = async (to = Infinity) =>
      (await store.readEntries({ from: 1, to, only, bytesMax: 1 })).map(({ seq }) => seq);
    expect(await lookUp()).toEqual([]);
    write({ kind: 'append', entries: log.slice(1) });
    expect([await lookUp(), await lookUp(1)]).toEqual([[2], []]);
    write({ kind: 'cut', after: 1 });
    expect(await lookUp()).toEqual([]);
    await store.close();
  });

  test('a write that is not urgent is flushed by itself', async () => {
    const open = fresh();
    const log = makeLog(2);
    let persisted: (upTo: number) => void = () => {};
    const stored = new Promise<number>((resolve) => {
      persisted = resolve;
    });
    const failed = (): void => {
      throw new Error('nothing may fail here');
    };
    const store = await open({ persisted: (upTo) => persisted(upTo), failed }, wideTail);
    await store.saveMetadata(metadata);
    await store.saveGroup(group, log[0] ?? null);
    store.write({ number: 1, ops: [{ kind: 'commit', seq: 1 }], urgent: false });
    expect(await stored).toBe(1);
    await store.close();
    const again = await drive(open);
    expect(again.store.stored.durable?.commitIndex).toBe(1);
    await again.store.close();
  });

  test('closing flushes the queue, and later reads return nothing', async () => {
    const open = fresh();
    const first = await openFounded(open, makeLog(1));
    first.write({ kind: 'add-pending', messages: [messageOf(5)], at: 'back' });
    const closing = first.store.close();
    expect(await first.store.findIds([idOf(1)])).toEqual([]);
    await closing;
    await first.store.close();
    const second = await drive(open);
    expect(second.store.stored.durable?.pending).toEqual([messageOf(5)]);
    await second.store.close();
  });

  test('an abandoned store closes at once and releases its folder', async () => {
    const open = fresh();
    const first = await openFounded(open, makeLog(1));
    await first.store.abandon();
    await first.store.close();
    const second = await drive(open);
    expect(second.store.stored.group).toEqual(group);
    await second.store.close();
  });
}
