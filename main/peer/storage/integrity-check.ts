/**
 * Integrity checks of the log's database: quick ones at opening, before the peer relies on its log, and the rest of the
 * hash chain in the background. The checks only read. Each returns a description of the corruption, or null if it finds
 * none. A value of the wrong type may also throw (see `readingError` in storage-errors.ts).
 */
import type { SqlDatabase } from '#platform/sql';
import { bytesEqual, compareEpochs } from '../../../shared/protocol/types.ts';
import { readUuid } from '../../../shared/protocol/wire/uuid.ts';
import { must } from '../../../shared/util/assert.ts';
import { hexOf } from '../../util/bytes.ts';
import { decodeRoots, groupOf } from '../keys/group-id.ts';
import { chainHash } from '../record/verification.ts';
import { ENTRY_KINDS, isValidLogRow, LOG_COLUMNS, type LogRow } from './log-row.ts';
import { IS_REPLAYED } from './migrations/0016-replayed-records.ts';
import { IS_ADDITION } from './migrations/0018-series.ts';
import { isUntouched, type RowCounts, stateChecksumOf, type StateRow } from './state-row.ts';
import { loadChainPoint, loadKnown, loadLastSeq, loadPending } from './stored-state.ts';
import { crcOfKnown, crcOfMessage } from './write-codec.ts';

/** Entries at the end of the log whose hash chain is verified at opening. */
export const CHECKED_AT_OPENING = 1_000;

/** Databases up to this many pages, 64 MiB, get SQLite's `quick_check` at opening, which takes 0.2 s at most. */
const CHECKED_PAGES_MAX = 16_384;

/** The checks that must pass before the peer relies on its log. */
export function checkAtOpening(db: SqlDatabase): string | null {
  const checks = [checkState, checkPending, checkKnown, checkTail, checkReplayed, checkPages];
  return checks.reduce<string | null>((damage, check) => damage ?? check(db), null);
}

/**
 * Checks SQLite's page structure. A page with wrong free-space information is still readable, but the next entry would
 * overwrite others.
 */
function checkPages(db: SqlDatabase): string | null {
  if ((db.pragma('page_count', { simple: true }) as number) > CHECKED_PAGES_MAX) return null;
  const found = db.pragma('quick_check(1)', { simple: true }) as string;
  return found === 'ok' ? null : found;
}

/** Checks the `state` row against its checksum and against the log. */
function checkState(db: SqlDatabase): string | null {
  const state = db.prepare('SELECT * FROM state').get() as StateRow | undefined;
  if (state === undefined) return 'the state is missing';
  const counts = db
    .prepare(
      'SELECT (SELECT count(*) FROM pending) AS pending, (SELECT count(*) FROM known) AS known',
    )
    .get() as RowCounts;
  const matchesChecksum =
    state.seal === null
      ? isUntouched(state)
      : bytesEqual(state.seal, stateChecksumOf(state, counts));
  if (!matchesChecksum) return 'the state fails its checksum';
  const first = db.prepare('SELECT min(seq) FROM log').pluck().get() as number | null;
  if (first !== null && first !== 1) return `the log begins at ${first}`;
  const end = loadLastSeq(db);
  if (state.mark < 0 || state.mark > end) return `final up to ${state.mark}, stored up to ${end}`;
  if (end > 0 && state.group_id === null) return 'a log without a group';
  if (state.group_id !== null && !hasValidGroup(state)) return 'the group is unreadable';
  if (state.self_id !== null && state.identity_seed?.length !== 32) {
    return 'the identity key is unreadable';
  }
  const last = loadChainPoint(db, end);
  const promised = { number: state.promised_number, leader: state.promised_leader };
  const isAbovePromise = last !== null && compareEpochs(last.position.epoch, promised) > 0;
  return isAbovePromise ? 'the promise is below the last entry' : null;
}

/** Whether the stored roots derive the group's original id. */
function hasValidGroup({ credentials, group_id: id, group_roots: roots }: StateRow): boolean {
  const decoded = roots instanceof Uint8Array ? decodeRoots(roots) : null;
  if (decoded === null || !(credentials instanceof Uint8Array)) return false;
  return id !== null && bytesEqual(id, groupOf(decoded).origin);
}

function checkPending(db: SqlDatabase): string | null {
  const rows = db.prepare('SELECT ord, crc FROM pending').raw().all() as [number, number][];
  for (const [i, message] of loadPending(db).entries()) {
    const [ord, crc] = rows[i] ?? [0, 0];
    if (i > 0 && ord <= (rows[i - 1]?.[0] ?? 0)) return `pending message ${i + 1} is out of order`;
    if (crc !== crcOfMessage(message)) {
      return `pending message ${i + 1} fails its checksum`;
    }
  }
  return null;
}

function checkKnown(db: SqlDatabase): string | null {
  const crcs = db.prepare('SELECT crc FROM known ORDER BY key').pluck().all();
  for (const [i, peer] of loadKnown(db).entries()) {
    if (crcs[i] !== crcOfKnown(peer)) {
      return `the row of known peer ${peer.member.id} fails its checksum`;
    }
  }
  return null;
}

function checkTail(db: SqlDatabase): string | null {
  const last = loadLastSeq(db);
  const from = Math.max(1, last - CHECKED_AT_OPENING + 1);
  return last === 0 ? null : checkChain(db, from, last);
}

/**
 * Checks the older records from which the roster is derived. The replay would take a damaged removal for a forged one, and skip it until the
 * background check gets there. The index names such a record also if its type is damaged.
 */
function checkReplayed(db: SqlDatabase): string | null {
  const rows = db
    .prepare(
      `SELECT ${LOG_COLUMNS}, (SELECT hash FROM log AS before WHERE before.seq = entry.seq - 1)
       FROM log AS entry WHERE seq IN
         (SELECT seq FROM log INDEXED BY log_acts WHERE ${IS_REPLAYED} AND seq BETWEEN 2 AND ?)`,
    )
    .raw()
    .iterate(loadLastSeq(db) - CHECKED_AT_OPENING) as IterableIterator<[...LogRow, Uint8Array]>;
  for (const row of rows) {
    const previous = row.pop();
    if (!(previous instanceof Uint8Array) || !followsFrom(previous, row as unknown as LogRow))
      return `entry ${row[0]} does not match its hash`;
  }
  return null;
}

/**
 * Checks an inclusive range of entries. Seqs must be contiguous, epochs must not decrease, voter sets must decode, and
 * every hash must follow from the previous one.
 */
export function checkChain(db: SqlDatabase, from: number, to: number): string | null {
  const before = loadChainPoint(db, from - 1);
  if (before === null) return `entry ${from - 1} is missing`;
  let { hash } = before;
  let { number, leader } = before.position.epoch;
  let seq = from - 1;
  const rows = db
    .prepare(`SELECT ${LOG_COLUMNS} FROM log WHERE seq BETWEEN ? AND ? ORDER BY seq`)
    .raw()
    .iterate(from, to) as IterableIterator<LogRow>;
  for (const row of rows) {
    seq++;
    if (row[0] !== seq) return `entry ${seq} is missing`;
    if (row[1] < number || (row[1] === number && row[2] < leader)) {
      return `entry ${seq} belongs to an older epoch than the one before`;
    }
    if (!followsFrom(hash, row)) return `entry ${seq} does not match its hash`;
    [, number, leader] = row;
    hash = row[9];
  }
  return seq === to ? checkIndexes(db, from, to) : `entry ${seq + 1} is missing`;
}

/**
 * Checks that the indexes contain the entries. A message missing from the id index could be committed twice, a missing
 * voter set would let the wrong peers vote, a missing control record would be ignored, and a missing edit or link
 * preview would survive the deletion of its message.
 */
function checkIndexes(db: SqlDatabase, from: number, to: number): string | null {
  const unindexedSeq = db
    .prepare(
      `SELECT seq FROM log AS entry WHERE seq BETWEEN ? AND ? AND (
         NOT EXISTS (SELECT 1 FROM log INDEXED BY sqlite_autoindex_log_1
                     WHERE id = entry.id AND seq = entry.seq)
         OR kind = 1 AND NOT EXISTS (SELECT 1 FROM log INDEXED BY log_voters
                                     WHERE kind = 1 AND seq = entry.seq)
         OR ${IS_REPLAYED}
            AND NOT EXISTS (SELECT 1 FROM log INDEXED BY log_acts
                            WHERE ${IS_REPLAYED} AND seq = entry.seq)
         OR ${IS_ADDITION}
            AND NOT EXISTS (SELECT 1 FROM log INDEXED BY log_edits
                            WHERE ${IS_ADDITION} AND author = entry.author AND seq = entry.seq)) LIMIT 1`,
    )
    .pluck()
    .get(from, to) as number | undefined;
  return unindexedSeq === undefined ? null : `entry ${unindexedSeq} is missing in an index`;
}

function followsFrom(previous: Uint8Array, row: LogRow): boolean {
  if (!isValidLogRow(row)) return false;
  const [seq, number, leader, kindCode, idBytes, authorBytes, afterBytes, sentAt, body, hash] = row;
  const kind = must(ENTRY_KINDS[kindCode], 'an intact log row has a valid kind');
  const id = must(readUuid(idBytes, 0), 'an intact log row has a valid id');
  const after = afterBytes === null ? null : readUuid(afterBytes, 0);
  const author = hexOf(authorBytes);
  const entry = { seq, epoch: { number, leader }, kind, id, author, after, sentAt, body, hash };
  return bytesEqual(hash, chainHash(previous, entry));
}

/** Entries checked in one step, a few milliseconds of work. */
const ENTRIES_PER_STEP = 256;

interface CheckedLog {
  readonly handle: SqlDatabase;
  /** The current highest seq. */
  readonly lastSeq: number;
}

/**
 * Checks the entries from 1 to `end` in steps, and yields the result of each. It moves towards older entries and wraps around
 * once. `start`: where it begins, as a fraction of that range, from 0 (the newest entry) to just below 1 (the oldest).
 */
export function* checkInSteps(
  log: CheckedLog,
  end: number,
  start = 0,
): Generator<string | null, void> {
  let to = end - Math.floor(start * end);
  for (let left = end; left > 0;) {
    const count = Math.min(ENTRIES_PER_STEP, to, left);
    // Provisional entries may have been truncated in the meantime.
    const from = to - count + 1;
    const last = Math.min(to, log.lastSeq);
    yield from > last ? null : checkChain(log.handle, from, last);
    left -= count;
    to = to > count ? to - count : end;
  }
}
