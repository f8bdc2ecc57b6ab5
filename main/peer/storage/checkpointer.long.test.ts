/** A database file that has lost its WAL is detected, without false positives. */
import { CHECKPOINT_PAGES } from './wal-checkpointer.ts';
import { LogDatabase } from './database.ts';
import { DATABASE_FILE } from './file-names.ts';
import { metadata, group, messageOf, wideTail } from './store.acceptance.ts';
import { store } from './testing/conversation.ts';
import SqliteDatabase from 'better-sqlite3';
import { cpSync, mkdtempSync, rmSync, statSync, truncateSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';

const WAL_FILE = `${DATABASE_FILE}-wal`;

let root = '';
let db: LogDatabase;
let messages = 0;

function open(folder: string): LogDatabase {
  const opened = LogDatabase.open(folder);
  if (!opened.ok) throw new Error(opened.error.message);
  return opened.value;
}

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'lockstep-checkpoints-'));
  const first = open(join(root, 'peer'));
  first.transaction(() => {
    first.saveMetadata(metadata);
    first.saveGroup(group);
  });
  first.close();
  db = open(join(root, 'peer'));
  messages = 0;
});

afterEach(() => {
  db.close();
  rmSync(root, { recursive: true });
});

function write(count = 1, bytes = 10): void {
  const added = Array.from({ length: count }, () => {
    return { ...messageOf(++messages), body: new Uint8Array(bytes) };
  });
  store(db, { kind: 'add-pending', messages: added, at: 'back' });
}

/** Copies the folder as a crash would leave it now, and applies `change` to the copy. */
function crashed(change: (folder: string) => void = () => {}): string {
  const folder = mkdtempSync(join(root, 'copy-'));
  cpSync(join(root, 'peer'), folder, { recursive: true });
  change(folder);
  return folder;
}

function stalenessOf(folder: string): string | null {
  const copy = open(folder);
  const loaded = copy.load(wideTail);
  copy.close();
  return loaded.ok ? (loaded.value.metadata?.stale ?? null) : loaded.error.code;
}

const removeWal = (folder: string): void => rmSync(join(folder, WAL_FILE), { force: true });

function fillWal(): void {
  write(CHECKPOINT_PAGES / 16, 16 * 4_096);
}

describe.each([
  ['the first write', () => {}],
  ['a checkpoint that removes traces', () => db.checkpoint()],
  ['a checkpoint of a long log', fillWal],
])('after %s', (_when, before) => {
  beforeEach(() => {
    before();
    write();
  });

  test('a copy with a missing or empty WAL is stale and stays stale', () => {
    const [without, empty] = [
      crashed(removeWal),
      crashed((to) => truncateSync(join(to, WAL_FILE))),
    ];
    expect([without, without, empty].map(stalenessOf)).toEqual(['no-wal', 'no-wal', 'no-wal']);
  });

  test('a crashed folder is not stale, even after another program has opened and closed it', () => {
    const visited = crashed((folder) => {
      const other = new SqliteDatabase(join(folder, DATABASE_FILE));
      other.pragma('user_version');
      other.close();
      expect(statSync(join(folder, WAL_FILE), { throwIfNoEntry: false })).toBeUndefined();
    });
    expect([crashed(), visited].map(stalenessOf)).toEqual([null, null]);
  });
});

test('a folder that was only read, or was closed, needs no WAL', () => {
  expect(stalenessOf(crashed(removeWal))).toBeNull();
  write();
  db.close();
  expect(stalenessOf(crashed(removeWal))).toBeNull();
});

test('a crash during a checkpoint leaves the folder intact', () => {
  write();
  const { handle } = db;
  const pragma = handle.pragma.bind(handle);
  const crashes: string[] = [];
  handle.pragma = (source) => {
    crashes.push(crashed());
    const result = pragma(source);
    crashes.push(crashed());
    return result;
  };
  expect(db.checkpoint()).toBeNull();
  expect(new Set(crashes.map(stalenessOf))).toEqual(new Set([null]));
});

test('the WAL restarts when it is long, and shrinks to one page when erased data is purged', () => {
  const size = (): number => statSync(join(root, 'peer', WAL_FILE)).size;
  fillWal();
  write();
  const full = size();
  write(10, 60_000);
  expect(size()).toBe(full);
  db.checkpoint();
  expect(size()).toBeLessThan(2 * 4_096);
});
