/** The times that only the view knows survive every rebuild of a readable file. */
import { keyOf } from '../../shared/protocol/testing/entries.ts';
import { NO_RULINGS } from '../../shared/view/fold.ts';
import { says, story } from '../../shared/view/testing/log-builder.ts';
import { packEntries } from '../peer/storage/write-codec.ts';
import { temporaryFolder } from '../peer/testing/peers.ts';
import { Projector } from './projector.ts';
import { ViewDatabase } from './view-database.ts';
import { VIEW_FILE } from './view-file.ts';
import SqliteDatabase from 'better-sqlite3';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, onTestFinished, test, vi } from 'vitest';

const origin = new Uint8Array(16).fill(7);
const message = { ...says(1, 2, 'late, from a slow clock'), sentAt: 5_000 };
const log = story([1, 2], message);
const TIMES = { writtenAt: 6_000, arrivedAt: 9_000_000, finalAt: 9_000_500 };

/** A folder whose view saw the message become final. `script` then changes the file. */
function folderWithView(script = ''): string {
  const folder = temporaryFolder();
  const view = ViewDatabase.open(folder, origin);
  view.applyEntries(log, {
    after: 0,
    at: TIMES.finalAt,
    clocks: { now: TIMES.arrivedAt, ahead: { [keyOf(2)]: -1_000 } },
    arrivals: { selfPerson: keyOf(1), admissionSeq: 0, shownWhilePending: new Map() },
  });
  view.close();
  new SqliteDatabase(join(folder, VIEW_FILE)).exec(script).close();
  return folder;
}

/** Starts a projector, answers at most `reads` of its reads, and returns the message's times or the failure. */
function timesAfterStart(folder, { entries = log, wasTruncated = false, reads = Infinity } = {}) {
  const wanted = [];
  let failure = null;
  const projector = new Projector(
    { folder, origin, selfPerson: keyOf(1), wasTruncated },
    {
      requestEntries: (from) => wanted.push(from),
      onUpdate: () => undefined,
      onRebuild: () => undefined,
      onFailed: ({ code }) => (failure = code),
    },
  );
  projector.commitTo(entries.length);
  for (let n = 0; n < Math.min(reads, wanted.length); n++) {
    const packed = packEntries(entries.slice(wanted[n] - 1));
    projector.applyChunk({ packed, rulings: NO_RULINGS, clocks: { now: 1e12, ahead: {} } });
  }
  const [row] = projector.answer({ kind: 'find', ids: [message.id] });
  const finalAt = projector.answer({ kind: 'details', id: message.id })?.finalAt;
  projector.close();
  return failure ?? { writtenAt: row?.writtenAt, arrivedAt: row?.arrivedAt, finalAt };
}

const OUTDATED = 'PRAGMA user_version = 16';

test('a change of version keeps the times, and stores them only once', () => {
  const folder = folderWithView(OUTDATED);
  expect(timesAfterStart(folder)).toEqual(TIMES);
  const db = new SqliteDatabase(join(folder, VIEW_FILE));
  onTestFinished(() => void db.close());
  expect(db.prepare('SELECT * FROM carried_times').all()).toEqual([]);
});

// Each release wrote its file as `folderWithView` does. Neither stored arrivals, and the first corrected no times.
test.each([
  ['e07d30d', message.sentAt],
  ['5cbec3fa', TIMES.writtenAt],
])('the times in a view of %s are kept', (release, writtenAt) => {
  const folder = temporaryFolder();
  const stored = readFileSync(new URL(`testdata/${release}-view.db.gz`, import.meta.url));
  writeFileSync(join(folder, VIEW_FILE), gunzipSync(stored));
  expect(timesAfterStart(folder)).toEqual({ writtenAt, finalAt: TIMES.finalAt });
});

test.each([true, false])(
  'a renumbered message keeps its times (known fork: %s)',
  (wasTruncated) => {
    const entries = story([1, 2], says(2, 1, 'only in the fork'), message);
    expect(timesAfterStart(folderWithView(), { entries, wasTruncated })).toEqual(TIMES);
  },
);

test('the times survive crashes during the rebuild', () => {
  const folder = folderWithView(OUTDATED);
  ViewDatabase.open(folder, origin).abandon();
  const view = ViewDatabase.open(folder, origin);
  view.applyEntries(log, { after: Infinity, at: 0, clocks: { now: 0, ahead: {} } });
  view.abandon();
  expect(timesAfterStart(folder)).toEqual(TIMES);
});

test('a disk that fills up while the tables are replaced leaves the old view', () => {
  const folder = folderWithView(OUTDATED);
  const exec = Reflect.get(SqliteDatabase.prototype, 'exec');
  const full = vi.spyOn(SqliteDatabase.prototype, 'exec').mockImplementation(function (script) {
    if (!script.includes('CREATE TABLE rows')) return exec.call(this, script);
    throw new SqliteDatabase.SqliteError('database or disk is full', 'SQLITE_FULL');
  });
  onTestFinished(() => full.mockRestore());
  expect(timesAfterStart(folder)).toBe('DISK');
  full.mockRestore();
  expect(timesAfterStart(folder)).toEqual(TIMES);
});

test('the newest messages have their times while a long history is still being rebuilt', () => {
  const older = Array.from({ length: 5_000 }, (_, n) => says(n + 2, 1, 'older'));
  const entries = story([1, 2], ...older, message);
  expect(timesAfterStart(folderWithView(OUTDATED), { entries, reads: 1 })).toEqual(TIMES);
});
