/**
 * The journal left by a killed peer of release 5cbec3fa is replayed exactly once, wherever the replay is interrupted.
 */
import SqliteDatabase from 'better-sqlite3';
import {
  cpSync,
  existsSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, afterEach, describe, expect, test, vi } from 'vitest';
import type { WriteOp } from '../../../shared/protocol/ready.ts';
import { ok } from '../../../shared/util/result.ts';
import { LogDatabase } from '../../peer/storage/database.ts';
import { parseJournal } from './legacy-journal.ts';
import { DATABASE_FILE, JOURNAL_FILE } from '../../peer/storage/file-names.ts';
import { wideTail } from '../../peer/storage/store.acceptance.ts';
import { unpackStored } from '../../peer/storage/stored-state.ts';
import { packOps } from '../../peer/storage/write-codec.ts';

describe('records', () => {
  const key = 2 ** 47 + 5;
  const record = readFileSync(
    new URL('../../peer/storage/testdata/record.journal', import.meta.url),
  );
  const packed = new Uint8Array(record.subarray(16));
  const two = Buffer.concat([record, record]);

  test('the packed encoding of every operation still matches the journal fixture', () => {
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
      { kind: 'commit', seq: 7 },
      { kind: 'last-own', id },
      { kind: 'known-peer', peer: { member, bound: true, promised: epoch, nonce: 9 } },
    ];
    expect(parseJournal(record, key)).toEqual(ok([packOps(ops)]));
  });

  test('a crash at any byte of the last record leaves the earlier ones', () => {
    for (let end = record.length; end < two.length; end++) {
      expect(parseJournal(Buffer.from(two).fill(0xee, end), key)).toEqual(ok([packed]));
    }
    expect(parseJournal(two, key)).toEqual(ok([packed, packed]));
    expect(parseJournal(two, key + 1)).toEqual(ok([]));
  });

  test('any flipped bit before the last record is corruption', () => {
    const unnoticed = Array.from({ length: 8 * record.length }, (_, bit) => bit).filter((bit) => {
      const changed = Buffer.from(two);
      changed[bit >> 3] = (changed[bit >> 3] ?? 0) ^ (1 << (bit & 7));
      return parseJournal(changed, key).ok;
    });
    expect(unnoticed).toEqual([]);
  });
});

describe('the folder of a killed peer', () => {
  const root = mkdtempSync(join(tmpdir(), 'lockstep-journal-'));
  const testdata = fileURLToPath(new URL('../../peer/storage/testdata', import.meta.url));
  const killed = join(testdata, '5cbec3fa-killed');
  const whole = { items: Array.from({ length: 20 }, (_, i) => i + 1), stale: null };

  afterEach(() => void vi.restoreAllMocks());
  afterAll(() => rmSync(root, { recursive: true }));

  function copyOf(folder: string): string {
    const copy = mkdtempSync(join(root, 'peer-'));
    cpSync(folder, copy, { recursive: true });
    return copy;
  }

  /** Which journal-only messages are stored, or the error code if opening fails. */
  function open(folder: string) {
    const opened = LogDatabase.open(folder);
    if (!opened.ok) return opened.error.code;
    const loaded = opened.value.load(wideTail);
    opened.value.close();
    if (!loaded.ok) return loaded.error.code;
    const { durable, metadata: facts } = unpackStored(loaded.value);
    const items = [...(durable?.tail ?? []), ...(durable?.pending ?? [])]
      .flatMap(({ body }) => /Packed item (\d+)/.exec(Buffer.from(body).toString())?.[1] ?? [])
      .map(Number);
    return { items, stale: facts?.stale ?? null };
  }

  test('has everything, and no journal afterwards', () => {
    const folder = copyOf(killed);
    expect(open(folder)).toEqual(whole);
    expect(existsSync(join(folder, JOURNAL_FILE))).toBe(false);
    expect(open(folder)).toEqual(whole);
  });

  test('has everything after a crash in the middle of the replay', () => {
    const folder = copyOf(killed);
    const crashes: string[] = [];
    // oxlint-disable-next-line typescript/unbound-method -- called with the right `this` below
    const { apply } = LogDatabase.prototype;
    vi.spyOn(LogDatabase.prototype, 'apply').mockImplementation(function (
      this: LogDatabase,
      packed,
    ) {
      apply.call(this, packed);
      crashes.push(copyOf(folder));
    });
    open(folder);
    vi.restoreAllMocks();
    expect(crashes.length).toBeGreaterThanOrEqual(20);
    for (const crashed of crashes.filter((_, at) => at % 10 === 0))
      expect(open(crashed)).toEqual(whole);
  });

  test('has nothing twice after a crash between the replay and the removal of the journal', () => {
    const folder = copyOf(killed);
    const opened = LogDatabase.open(folder);
    const crashed = copyOf(folder);
    if (opened.ok) opened.value.close();
    cpSync(join(killed, JOURNAL_FILE), join(crashed, JOURNAL_FILE));
    expect(open(crashed)).toEqual(whole);
    expect(existsSync(join(crashed, JOURNAL_FILE))).toBe(false);
  });

  test('is refused if its journal is corrupt, and the journal is not deleted', () => {
    const folder = copyOf(killed);
    const file = join(folder, JOURNAL_FILE);
    writeFileSync(file, readFileSync(file, 'latin1').replace('item 3', 'item 4'), 'latin1');
    expect([open(folder), existsSync(file)]).toEqual(['CORRUPT', true]);
  });

  test.each(['journal_key + 1', 'NULL'])('fails the seal check when the key is %s', (key) => {
    const folder = copyOf(killed);
    const db = new SqliteDatabase(join(folder, DATABASE_FILE));
    db.exec(`UPDATE state SET journal_key = ${key}`);
    db.close();
    expect([open(folder), existsSync(join(folder, JOURNAL_FILE))]).toEqual(['CORRUPT', true]);
  });

  test.each<[string, (file: string) => void]>([
    ['missing', rmSync],
    ['empty', truncateSync],
  ])('is stale when its journal is %s, unlike the folder of a peer that quit', (_how, harm) => {
    const folders = [copyOf(killed), copyOf(join(testdata, '5cbec3fa'))];
    for (const folder of folders) harm(join(folder, JOURNAL_FILE));
    expect(folders.map(open)).toMatchObject([{ stale: 'no-journal' }, { stale: null }]);
  });
});
