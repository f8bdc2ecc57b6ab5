import { mkdtempSync, readdirSync, rmSync, statfsSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { secondsOf } from '../../peer/mailbox/nostr/event.ts';
import { ada } from '../../peer/mailbox/nostr/testing/clients.ts';
import { sql } from '../../platform/sql.ts';
import { blobOf, letterOf, tokenOf } from '../testing/store-clients.ts';
import { parseToken } from './blossom-token.ts';
import { parseClientMessage } from './client-message.ts';
import { EventTable } from './event-table.ts';
import { DISK_RESERVE_BYTES } from './limits.ts';
import { StoreDatabase } from './store-database.ts';

vi.mock('node:fs', async (load) => {
  const fs = await load();
  return { ...fs, statfsSync: vi.fn(fs.statfsSync) };
});

let folder: string;
let store: StoreDatabase;
const open = () => new StoreDatabase({ folder, quotaBytes: 2 ** 20 });
const blobs = () => readdirSync(join(folder, 'blobs'));
const letters = () => store.findEvents([{ authors: [ada.key] }]);

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['Date'] });
  folder = mkdtempSync(join(tmpdir(), 'lockstep-stores-'));
  store = open();
});

afterEach(() => {
  vi.useRealTimers();
  vi.mocked(statfsSync).mockReset();
  store.close();
  rmSync(folder, { recursive: true });
});

function addLetter(tag: string | null = null) {
  const text = JSON.stringify(['EVENT', letterOf(20_000, Date.now(), tag)]);
  return store.addEvents([parseClientMessage(text, secondsOf(Date.now()))])[0];
}

function addBlob({ body, hash } = blobOf()) {
  const token = parseToken(tokenOf({ x: hash }), 'upload', secondsOf(Date.now()));
  writeFileSync(join(folder, 'incoming', hash), body);
  return store.addBlob(token.value, body.length, join(folder, 'incoming', hash));
}

function sweepAfter(ms: number) {
  vi.setSystemTime(Date.now() + ms);
  store.deleteExpired();
  return [letters().length, blobs().length];
}

test('an event stays until its own expiration, a blob longer, and both give their room back', () => {
  const [empty, renewed] = [store.usage(), blobOf()];
  addLetter();
  addLetter('ab'.repeat(32));
  for (const blob of [blobOf(), renewed]) addBlob(blob);
  vi.setSystemTime(Date.now() + 14 * DAY_MS);
  expect(letters()).toHaveLength(1);
  addBlob(renewed);
  expect(sweepAfter(28 * DAY_MS - 1_000)).toEqual([1, 2]);
  expect(sweepAfter(1_000)).toEqual([0, 2]);
  expect(sweepAfter(DAY_MS)).toEqual([0, 1]);
  expect(sweepAfter(14 * DAY_MS)).toEqual([0, 0]);
  expect(store.usage()).toEqual(empty);
});

test('a page has the newest 500 events of all its filters', () => {
  const db = sql.openTemporary('memory');
  const table = new EventTable(db);
  for (let at = 1; at <= 600; at++)
    table.add({
      event: { id: `${at}`, pubkey: `${at % 2}`, created_at: at, tags: [] },
      expiresAt: 1,
    });
  const page = table.find([{ authors: ['0'] }, { authors: ['1'] }], 0);
  db.close();
  expect(page).toEqual(Array.from({ length: 500 }, (_, index) => 600 - index));
});

test('a filling disk refuses files first, then letters', () => {
  vi.mocked(statfsSync).mockReturnValue({ bsize: 1, bavail: DISK_RESERVE_BYTES.files - 1 });
  expect([addBlob(), addLetter()]).toEqual(['full', 'accepted']);
  vi.mocked(statfsSync).mockReturnValue({ bsize: 1, bavail: DISK_RESERVE_BYTES.letters - 1 });
  expect([addLetter(), letters().length]).toEqual(['full', 1]);
});

test('a start counts the blobs that are there, whatever the database says', () => {
  const [lost, unknown] = [blobOf(), blobOf(30_000)];
  addBlob(lost);
  store.close();
  rmSync(join(folder, 'blobs', lost.hash));
  writeFileSync(join(folder, 'blobs', unknown.hash), unknown.body);
  store = open();
  expect(store.usage().fileBytes).toBe(30_000);
  expect(sweepAfter(43 * DAY_MS)).toEqual([0, 0]);
});
