/**
 * The SQLite store passes the acceptance suite, rejects writes that would break the log, and detects corruption before
 * the peer relies on the data.
 */
import type { PeerError } from '../../../shared/model.ts';
import { keyOf } from '../../../shared/protocol/testing/entries.ts';
import type { Entry, Epoch, Message } from '../../../shared/protocol/types.ts';
import { ByteWriter } from '../../../shared/protocol/wire/byte-writer.ts';
import { Random } from '../../../shared/util/random.ts';
import type { Result } from '../../../shared/util/result.ts';
import { LogDatabase } from './database.ts';
import { DATABASE_FILE } from './file-names.ts';
import { checkInSteps } from './integrity-check.ts';
import type { LogStore, LogStoreHandlers } from './log-store.ts';
import { SCHEMA_VERSION, UNRELEASED } from './migrations/index.ts';
import { openSqliteLogStore } from './sqlite-log-store.ts';
import {
  drive,
  metadata,
  group,
  makeLog,
  messageOf,
  type OpenStore,
  describeLogStoreContract,
  wideTail,
} from './store.acceptance.ts';
import { openLocalStore } from './testing/local-store.ts';
import { packOp } from './write-codec.ts';
import SqliteDatabase from 'better-sqlite3';
import {
  mkdirSync,
  mkdtempSync,
  openSync,
  closeSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { has } from '../../platform/testing/needs.ts';

/** Number of single-bit flips. With this seed, some of them cause exceptions. */
const FLIPS = 1_000;
const FLIPS_SEED = 1;

const root = mkdtempSync(join(tmpdir(), 'lockstep-store-'));
let folders = 0;

afterAll(() => rmSync(root, { recursive: true }));

function newFolder(): string {
  folders += 1;
  return join(root, String(folders));
}

const ignore: LogStoreHandlers = { persisted: () => {}, failed: () => {} };

function tryOpen(folder: string, handlers = ignore): Promise<Result<LogStore, PeerError>> {
  return openSqliteLogStore({ folder, tail: wideTail, handlers });
}

function opener(folder: string, open = openSqliteLogStore): OpenStore {
  return async (handlers, tail) => {
    const opened = await open({ folder, tail, handlers });
    if (!opened.ok) throw new Error(opened.error.message);
    return opened.value;
  };
}

test('each read of a closed store has a buffer of its own, which its caller may transfer', async () => {
  const store = await opener(newFolder())(ignore, wideTail);
  await store.close();
  for (const from of [1, 2]) {
    const packed = await store.readPacked({ from, to: 2, bytesMax: 100 });
    expect(structuredClone(packed, { transfer: [packed.buffer] })).toHaveLength(0);
  }
});

const stranger = {
  member: { id: 9, key: keyOf(9), name: 'Zoë', address: '[::1]:6001' },
  bound: true,
  promised: { number: 5, leader: 9 },
  nonce: 77,
};

/** A folder with `count` entries, all but the last two final, and one pending message. */
function folderWith(count: number): Promise<string> {
  return folderOf(makeLog(count), [messageOf(9_999_999)]);
}

/** A folder with this log, all but its last two entries final, and these pending messages. */
async function folderOf(log: readonly Entry[], pending: readonly Message[]): Promise<string> {
  const folder = newFolder();
  const driver = await drive(opener(folder, openLocalStore));
  await driver.store.saveMetadata(metadata);
  await driver.store.saveGroup(group, log[0] ?? null);
  driver.write(
    { kind: 'promise', epoch: { number: 9, leader: 9 } },
    { kind: 'append', entries: log.slice(1) },
    { kind: 'commit', seq: log.length - 2 },
    { kind: 'add-pending', messages: pending, at: 'back' },
    { kind: 'known-peer', peer: stranger },
  );
  await driver.store.close();
  return folder;
}

/** Modifies a folder's database directly, bypassing its triggers. */
function tamper(folder: string, sql: string): void {
  const db = new SqliteDatabase(join(folder, DATABASE_FILE));
  db.exec(
    'DROP TRIGGER log_keeps_entries; DROP TRIGGER log_keeps_bodies; DROP TRIGGER log_keeps_final;',
  );
  db.exec(sql);
  db.close();
}

/** Like `tamper`, but also bypasses the STRICT column types, as a flipped bit would. */
function tamperTypes(folder: string, sql: string): void {
  const schema = (statement: string): void => {
    const db = new SqliteDatabase(join(folder, DATABASE_FILE));
    db.unsafeMode(true);
    db.pragma('writable_schema = ON');
    db.exec(statement);
    db.close();
  };
  const replaced = (by: string, it: string): string =>
    `UPDATE sqlite_schema SET sql = replace(sql, '${it}', '${by}') WHERE type = 'table'`;
  schema(replaced(') /* any type */', ') STRICT'));
  tamper(folder, sql);
  schema(replaced(') STRICT', ') /* any type */'));
}

function codeOf(folder: string): string {
  const opened = LogDatabase.open(folder);
  if (!opened.ok) return opened.error.code;
  const loaded = opened.value.load(wideTail);
  opened.value.close();
  return loaded.ok ? 'opened' : loaded.error.code;
}

/** Opens a folder, and resolves with the error that the background check reports. */
async function backgroundFinds(folder: string): Promise<PeerError> {
  let told: (error: PeerError) => void = () => {};
  const failed = new Promise<PeerError>((resolve) => {
    told = resolve;
  });
  const opened = await tryOpen(folder, { persisted: () => {}, failed: (error) => told(error) });
  expect(opened.ok).toBe(true);
  const error = await failed;
  if (opened.ok) await opened.value.close();
  return error;
}

describe('the SQLite store', () => {
  describeLogStoreContract(() => opener(newFolder()));

  test('a name with a lone surrogate does not corrupt the folder', async () => {
    const folder = newFolder();
    const opened = await tryOpen(folder);
    if (!opened.ok) throw new Error(opened.error.message);
    await opened.value.saveMetadata({ ...metadata, name: 'half \ud83d' });
    await opened.value.close();
    expect(codeOf(folder)).toBe('opened');
  });

  test("the database is readable only by its owner, whatever the folder's permissions", async () => {
    const folder = newFolder();
    mkdirSync(folder, { mode: 0o755 });
    const opened = await tryOpen(folder);
    if (!opened.ok) throw new Error(opened.error.message);
    await opened.value.saveMetadata(metadata);
    for (const name of readdirSync(folder)) {
      expect([name, statSync(join(folder, name)).mode & 0o077]).toEqual([name, 0]);
    }
    await opened.value.close();
  });

  test.runIf(has('Linux'))('a folder that cannot be created is refused', async () => {
    const opened = await tryOpen('/proc/nowhere/folder');
    expect(opened).toMatchObject({ ok: false, error: { code: 'BAD_OPTION' } });
    expect(opened.ok ? '' : opened.error.message).toMatch(/\/proc\/nowhere\/folder.*--data/);
  });

  test('SQLite is configured so that a commit survives a power cut', () => {
    const opened = LogDatabase.open(newFolder());
    if (!opened.ok) throw new Error(opened.error.message);
    const { handle } = opened.value;
    const full = 2;
    const promises = {
      journal_mode: 'wal',
      synchronous: full,
      fullfsync: 1,
      checkpoint_fullfsync: 1,
      locking_mode: 'exclusive',
      wal_autocheckpoint: 0,
      trusted_schema: 0,
    };
    const names = Object.keys(promises);
    const found = names.map((name) => [name, handle.pragma(name, { simple: true })]);
    expect(Object.fromEntries(found)).toEqual(promises);
    opened.value.close();
  });

  test('an exception from our own code is not reported as a disk error', () => {
    const opened = LogDatabase.open(newFolder());
    if (!opened.ok) throw new Error(opened.error.message);
    const ours = Object.assign(new TypeError('a defect'), { code: 'ERR_INVALID_ARG_TYPE' });
    const work = (): void => {
      throw ours;
    };
    expect(() => opened.value.transaction(work)).toThrow(ours);
    opened.value.close();
  });

  test('a folder cannot be opened twice at once', async () => {
    const folder = newFolder();
    const first = await tryOpen(folder);
    expect(codeOf(folder)).toBe('DATA_IN_USE');
    if (first.ok) await first.value.close();
    expect(codeOf(folder)).toBe('opened');
  });

  test('triggers refuse to modify an entry or to delete a final one', async () => {
    const folder = await folderWith(5);
    const db = new SqliteDatabase(join(folder, DATABASE_FILE));
    expect(() => db.exec('UPDATE log SET sent_at = 1 WHERE seq = 5')).toThrow('never changes');
    expect(() => db.exec('DELETE FROM log WHERE seq = 3')).toThrow('never disappears');
    expect(() => db.exec('DELETE FROM log WHERE seq > 3')).not.toThrow();
    db.close();
  });

  test('data of a newer program is refused and left alone', async () => {
    const folder = await folderWith(3);
    const db = new SqliteDatabase(join(folder, DATABASE_FILE));
    db.pragma(`user_version = ${SCHEMA_VERSION + 1}`);
    db.close();
    expect(codeOf(folder)).toBe('VERSION');
  });

  test('data from before the first release is refused with a specific message', async () => {
    const folder = await folderWith(3);
    tamper(folder, `PRAGMA user_version = ${UNRELEASED}`);
    const opened = LogDatabase.open(folder);
    expect(opened.ok ? '' : opened.error.message).toContain('from before the first release');
  });
});

describe('corruption', () => {
  test.each([
    ['an entry with another body', "UPDATE log SET body = x'00' WHERE seq = 7"],
    ['an entry that is gone', 'DELETE FROM log WHERE seq = 7'],
    ['a first entry that is gone', 'DELETE FROM log WHERE seq = 1'],
    ['a mark beyond the end', 'UPDATE state SET mark = 99'],
    ['a promise below the last entry', 'UPDATE state SET promised_number = 0'],
    ['no group', 'UPDATE state SET group_id = NULL'],
    ['half an identity', "UPDATE state SET identity_seed = x'00'"],
    ['a mark that went back', 'UPDATE state SET mark = mark - 1'],
    ['another last message of its own', "UPDATE state SET last_own = x'00'"],
    ['another identity', 'UPDATE state SET identity_seed = randomblob(32)'],
    ['another group', 'UPDATE state SET group_roots = randomblob(49)'],
    ['another port', 'UPDATE state SET port = port + 1'],
    ['no state', 'DELETE FROM state'],
    ['an id that is none', "UPDATE log SET id = x'00' WHERE seq = 7"],
    ['a waiting message with another body', "UPDATE pending SET body = x'00'"],
    ['a waiting message after another one', 'UPDATE pending SET after = id'],
    ['a waiting message with an id that is none', "UPDATE pending SET id = x'00'"],
    ['a waiting message of an author that none can be', "UPDATE pending SET author = x'00'"],
    ['another key of a known peer', 'UPDATE known SET key = randomblob(32)'],
    ['a lower promise of a known peer', 'UPDATE known SET promised_number = 1'],
    ['a column with another name', 'ALTER TABLE known RENAME COLUMN promised_leader TO other'],
    ['a table that is gone', 'DROP TABLE pending'],
  ])('%s is found at opening', async (_what, sql) => {
    const folder = await folderWith(20);
    tamper(folder, sql);
    expect(codeOf(folder)).toBe('CORRUPT');
  });

  test.each([
    ['an older one', { number: 1, leader: 3 }],
    ['one of a lower leader', { number: 2, leader: 2 }],
  ])('an epoch followed by %s is found at opening', async (_what, second) => {
    const epochOf = (seq: number): Epoch => (seq < 11 ? { number: 2, leader: 3 } : second);
    const log = makeLog(20, { epochOf });
    const opened = LogDatabase.open(await folderOf(log, []));
    expect(opened.ok ? '' : opened.error.message).toContain('entry 11 belongs to an older epoch');
  });

  test('pending messages that are out of order are found at opening', async () => {
    const [first, second] = [messageOf(9_999_998), messageOf(9_999_999)];
    const folder = await folderOf(makeLog(20), [first, second]);
    const file = join(folder, DATABASE_FILE);
    const bytes = readFileSync(file);
    // The id is preceded by an eight-byte record header, and that by the rowid.
    const at = bytes.indexOf(Buffer.from(first.id.replaceAll('-', ''), 'hex')) - 9;
    expect(bytes[at]).toBe(1);
    bytes[at] = 2;
    writeFileSync(file, bytes);
    const opened = LogDatabase.open(folder);
    expect(opened.ok ? '' : opened.error.message).toContain('pending message 2 is out of order');
  });

  test('a file that is not a database', async () => {
    const folder = await folderWith(20);
    const file = openSync(join(folder, DATABASE_FILE), 'r+');
    writeSync(file, Buffer.alloc(100, 0x55), 0, 100, 0);
    closeSync(file);
    expect(codeOf(folder)).toBe('CORRUPT');
  });

  test('a truncated file', async () => {
    const folder = await folderWith(2_000);
    const file = join(folder, DATABASE_FILE);
    truncateSync(file, statSync(file).size / 2);
    expect(codeOf(folder)).toBe('CORRUPT');
  });

  test.each([
    ['an entry with a hash that is a text', "UPDATE log SET hash = 'text' WHERE seq = 7"],
    ['an entry with a body that is a number', 'UPDATE log SET body = 5 WHERE seq = 7'],
    ['an entry with half a kind', 'UPDATE log SET kind = 0.5 WHERE seq = 7'],
    ['an entry with an epoch that is none', "UPDATE log SET epoch_number = x'01' WHERE seq = 20"],
    ['a seal that is a text', "UPDATE state SET seal = 'text'"],
    ['roots that are a number', 'UPDATE state SET group_roots = 1'],
    ['no seal and a name that is gone', 'UPDATE state SET seal = NULL, name = NULL'],
    ['a waiting message with an id that is a number', 'UPDATE pending SET id = 1'],
    ['a known peer with a key that is a number', 'UPDATE known SET key = 1'],
  ])('%s is found at opening', async (_what, sql) => {
    const folder = await folderWith(20);
    tamperTypes(folder, sql);
    expect(codeOf(folder)).toBe('CORRUPT');
  });

  test('any single-bit flip is either detected or harmless', async () => {
    const folder = await folderWith(20);
    const good = readFileSync(join(folder, DATABASE_FILE));
    const places = [...good.keys()].filter((at) => good[at] !== 0);
    const random = new Random(FLIPS_SEED);
    for (let i = 0; i < FLIPS; i++) {
      const at = places[random.below(places.length)] ?? 0;
      const bit = random.below(8);
      const bad = Buffer.from(good);
      bad.writeUInt8(bad.readUInt8(at) ^ (1 << bit), at);
      writeFileSync(join(folder, DATABASE_FILE), bad);
      const flipped = `bit ${bit} of byte ${at}`;
      expect([flipped, outcomeOf(folder)]).toEqual([
        flipped,
        expect.stringMatching(/^(opened|CORRUPT|VERSION)$/),
      ]);
    }
  });

  test('a modified body in the older part of the log is found by the background check', async () => {
    const folder = await folderWith(1_500);
    tamper(folder, "UPDATE log SET body = x'00' WHERE seq = 100");
    expect(await backgroundFinds(folder)).toMatchObject({ code: 'CORRUPT', fatal: true });
  });

  test.each([1, 300, 600])(
    'the background check reaches entry %i from any starting point',
    async (seq) => {
      const folder = await folderWith(1_600);
      tamper(folder, `UPDATE log SET sent_at = 7 WHERE seq = ${seq}`);
      const opened = LogDatabase.open(folder);
      if (!opened.ok) throw new Error(opened.error.message);
      for (const place of [0, 0.3, 0.5, 0.999]) {
        const found = [...checkInSteps(opened.value, 600, place)].find((step) => step !== null);
        expect(found).toBe(`entry ${seq} does not match its hash`);
      }
      opened.value.close();
    },
  );

  test('the background check does not report entries truncated since its start as corruption', async () => {
    const opened = LogDatabase.open(await folderWith(1_600));
    if (!opened.ok) throw new Error(opened.error.message);
    const db = opened.value;
    const check = checkInSteps(db, 600);
    const cut = new ByteWriter();
    packOp(cut, { kind: 'cut', after: 100 });
    const work = (): void => {
      db.saveGroup(group, 100);
      db.apply(Buffer.from(cut.take()));
    };
    expect(db.transaction(work)).toBeNull();
    expect([...check]).toEqual([null, null, null]);
    db.close();
  });

  test.each([
    ["hash = x'00'"],
    ["id = x'00000000000000000000000000000000'"],
    ["after = x'00000000000000000000000000000000'"],
    ['kind = 3'],
    ["author = x'00'"],
    ['epoch_leader = 8589934592'],
    ['sent_at = -1'],
    ['sent_at = 9007199254740993'],
    ['body = zeroblob(81921)'],
    ["kind = 1, body = x'00'"],
  ])('with %s an entry is not returned, even before the background check', async (sql) => {
    const folder = await folderWith(1_500);
    // By its first byte the next entry would be a control record, whose hash the opening checks.
    const next = "UPDATE log SET body = x'01' WHERE seq = 101";
    tamperTypes(folder, `UPDATE log SET ${sql} WHERE seq = 100; ${next}`);
    const opened = LogDatabase.open(folder);
    if (!opened.ok) throw new Error(opened.error.message);
    const range = { from: 90, to: 100, bytesMax: 1_000_000 };
    expect(() => opened.value.readEntries(range)).toThrow('entry 100 is unreadable');
    opened.value.close();
  });
});

/** The outcome of a bit flip, including an exception, which would crash the program as a bug. */
function outcomeOf(folder: string): string {
  try {
    return codeOf(folder);
  } catch (error) {
    return String(error);
  }
}
