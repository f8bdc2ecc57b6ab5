/** A write that only the journal has survives a crash, and the journal keeps every promise of the database. */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { NodeError } from '../../shared/model.ts';
import type { WriteOp } from '../../shared/protocol/ready.ts';
import type { Entry } from '../../shared/protocol/types.ts';
import { DELETION } from '../../shared/record/record.ts';
import { ok } from '../../shared/result.ts';
import { JOURNAL_BYTES, JOURNAL_FILE, recordOf, writesIn } from './journal.ts';
import type { LogStore } from './log-store.ts';
import { DATABASE_FILE } from './place.ts';
import { openSqliteLogStore } from './sqlite-log-store.ts';
import { facts, group, makeLog, messageOf, wideTail } from './store.acceptance.ts';
import { packOps } from './write-codec.ts';

describe('records', () => {
  const key = 2 ** 47 + 5;
  const writes = ['first', 'second write', 'the third'].map((text) => Buffer.from(text));
  const records = writes.map((packed) => recordOf(key, packed));
  const whole = Buffer.concat(records);
  const lastFrom = whole.length - (records.at(-1)?.length ?? 0);

  test('a crash at any byte of the last one leaves those before it', () => {
    const earlier = Buffer.concat(writes.toReversed().map((packed) => recordOf(key - 1, packed)));
    for (let end = lastFrom; end < whole.length; end++) {
      const torn = Buffer.concat([whole.subarray(0, end), earlier.subarray(end)]);
      expect(writesIn(torn, key)).toEqual(ok(writes.slice(0, 2)));
    }
    expect(writesIn(whole, key)).toEqual(ok(writes));
    expect(writesIn(whole, key + 1)).toEqual(ok([]));
  });

  test('a record keeps its bytes: after a crash a newer version may read it', () => {
    const member = { id: 2, key: 'ab'.repeat(32), name: 'Bén', address: 'b:2' };
    const epoch = { number: 4, leader: 2 };
    const id = '01890000-0000-7000-8000-000000000002';
    const after = '01890000-0000-7000-8000-000000000001';
    const message = { id, author: member.key, after, sentAt: 5, body: Uint8Array.of(1, 2) };
    const hash = new Uint8Array(32).fill(0xcd);
    const ops: readonly WriteOp[] = [
      { kind: 'cut', after: 6 },
      { kind: 'append', entries: [{ ...message, kind: 'message', seq: 7, epoch, hash }] },
      { kind: 'add-pending', messages: [{ ...message, after: null }], at: 'front' },
      { kind: 'promise', epoch },
      { kind: 'mark', seq: 7 },
      { kind: 'last-own', id },
      { kind: 'know', peer: { member, bound: true, promised: epoch, nonce: 9 } },
    ];
    const stored = readFileSync(new URL('testdata/record.journal', import.meta.url));
    expect(recordOf(key, packOps(ops))).toEqual(stored);
  });

  test('any changed bit before the last one is damage', () => {
    for (let bit = 0; bit < 8 * lastFrom; bit++) {
      const changed = Buffer.from(whole);
      changed[bit >> 3] = (changed[bit >> 3] ?? 0) ^ (1 << (bit & 7));
      expect([bit, writesIn(changed, key).ok]).toEqual([bit, false]);
    }
  });
});

describe('a store', () => {
  const log = makeLog(1_500);
  let root = '';
  let folder = '';
  let stores: LogStore[] = [];

  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), 'lockstep-journal-'));
    folder = join(root, 'peer');
    // Then the database gets nothing only because time has passed.
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  });

  afterEach(async () => {
    vi.useRealTimers();
    await Promise.all(stores.map((store) => store.close()));
    stores = [];
    rmSync(root, { recursive: true });
  });

  /** Its `write` resolves once the write is durable, or with the reason why the store has ended. */
  async function founded() {
    let settle: (error: NodeError | null) => void = () => {};
    const handlers = { persisted: () => settle(null), failed: (error: NodeError) => settle(error) };
    const opened = await openSqliteLogStore({ folder, tail: wideTail, handlers });
    if (!opened.ok) throw new Error(opened.error.message);
    const store = opened.value;
    stores.push(store);
    await store.saveFacts(facts);
    await store.saveGroup(group, log[0] ?? null);
    let number = 0;
    const write = (...ops: WriteOp[]): Promise<NodeError | null> =>
      new Promise((resolve) => {
        settle = resolve;
        store.write({ number: ++number, ops, urgent: true });
      });
    await write({ kind: 'promise', epoch: { number: 1, leader: 3 } });
    return { store, write };
  }

  const append = (...entries: Entry[]): WriteOp => ({ kind: 'append', entries });
  const journalHas = (text: string): boolean =>
    readFileSync(join(folder, JOURNAL_FILE)).includes(text);

  /** Opens the folder as a crash at this moment would leave it, after `change`. */
  async function afterCrash(change: (journal: string) => void = () => {}) {
    const copy = mkdtempSync(join(root, 'crashed-'));
    cpSync(folder, copy, { recursive: true });
    change(join(copy, JOURNAL_FILE));
    const handlers = { persisted: () => {}, failed: () => {} };
    const opened = await openSqliteLogStore({ folder: copy, tail: wideTail, handlers });
    if (opened.ok) stores.push(opened.value);
    return opened.ok ? opened.value.stored.durable?.tail : opened.error.code;
  }

  test('has after a crash what only the journal had', async () => {
    const { write } = await founded();
    for (const entry of log.slice(1, 5)) await write(append(entry));
    expect(await afterCrash(rmSync)).toEqual(log.slice(0, 1));
    expect(await afterCrash()).toEqual(log.slice(0, 5));
  });

  test('goes on when the journal is full', async () => {
    const { write } = await founded();
    const known = { kind: 'add-pending', messages: [messageOf(9_999)], at: 'back' } as const;
    for (const entry of log.slice(1)) await write(append(entry), known);
    expect(journalHas('text 2 0')).toBe(false);
    expect(readFileSync(join(folder, JOURNAL_FILE))).toHaveLength(JOURNAL_BYTES);
    expect(await afterCrash()).toEqual(log);
  });

  test('opens after a write without operations', async () => {
    const { write } = await founded();
    await write();
    await write(append(...log.slice(1, 2)));
    expect(await afterCrash()).toEqual(log.slice(0, 2));
  });

  test('refuses a damaged journal', async () => {
    const { write } = await founded();
    for (const entry of log.slice(1, 5)) await write(append(entry));
    const damage = (file: string): void =>
      writeFileSync(file, readFileSync(file, 'latin1').replace('text 3', 'test 3'), 'latin1');
    expect(await afterCrash(damage)).toBe('CORRUPT');
  });

  test('does not call a message stored that the log has already', async () => {
    const { write } = await founded();
    const twice = makeLog(3, { idOf: (seq) => log[Math.min(seq - 1, 1)]?.id ?? '' });
    expect(await write(append(...twice.slice(1, 2)))).toBeNull();
    expect(await write(append(...twice.slice(2)))).toMatchObject({ code: 'DIVERGED' });
    expect(await afterCrash()).toEqual(twice.slice(0, 2));
  });

  test('leaves no text in the journal after a deletion', async () => {
    const { store, write } = await founded();
    await write(append(...log.slice(1, 2)));
    expect(journalHas('text 2')).toBe(true);
    const deletion = { ...messageOf(9_999), body: Uint8Array.of(DELETION) };
    void write({ kind: 'add-pending', messages: [deletion], at: 'back' });
    await store.close();
    expect(journalHas('text 2')).toBe(false);
  });

  test.skipIf(process.platform === 'win32').each([JOURNAL_FILE, DATABASE_FILE])(
    'calls nothing stored once %s is gone',
    async (name) => {
      const { write } = await founded();
      rmSync(join(folder, name));
      expect(await write(append(...log.slice(1, 2)))).toMatchObject({ code: 'DISK', isGone: true });
    },
  );
});
