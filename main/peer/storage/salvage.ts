/**
 * What can be verified in a damaged log database: the state row by its checksum, known peers by their CRC, entries by the hash chain, and
 * all other messages by their signatures. The schema may be lost, so a row's table follows from its columns.
 */
import type { Seq } from '../../../shared/model.ts';
import type { KnownPeer } from '../../../shared/protocol/ready.ts';
import { bytesEqual, type Entry, type Message, messageOf } from '../../../shared/protocol/types.ts';
import { ByteWriter } from '../../../shared/protocol/wire/byte-writer.ts';
import { groupHash } from '../../../shared/protocol/wire/codec.ts';
import { hexOf } from '../../util/bytes.ts';
import { sha256 } from '../keys/identity.ts';
import { chainHash, RecordVerifier } from '../record/verification.ts';
import { isValidLogRow, type LogRow } from './log-row.ts';
import type { PageReader, RawRow, RawValue } from './page-reader.ts';
import { type RowCounts, stateChecksumOf, type StateRow } from './state-row.ts';
import { type MessageColumns, messageOfRow } from './stored-state.ts';
import { crcOfKnown, packRow, unpackEntries } from './write-codec.ts';

/** In the order of the migrations. A row lacks the columns that were added after its last write. */
const STATE_COLUMNS = (
  'only mark promised_number promised_leader last_own group_id group_roots credentials self_id identity_seed ' +
  'name host port anywhere created_at seal journal_key stale needs_wal recovery'
).split(' ');
const STATE_COLUMNS_MIN = STATE_COLUMNS.indexOf('seal') + 1;
const LOG_COLUMN_COUNT = 10;
const KNOWN_COLUMN_COUNT = 9;
const PENDING_COLUMN_COUNT = 7;

/** The state's checksum covers two row counts, which are guessed if rows are lost. This bounds the product of the two losses. */
const GUESSES_MAX = 4_096;

export interface Salvage {
  readonly state: StateRow;
  readonly known: readonly KnownPeer[];
  /** In their order. Their signatures are not verified yet. */
  readonly pending: readonly Message[];
  /** The pages with entries, in log order. */
  readonly logPages: readonly number[];
}

/** Null if the state row, which has the keys, is lost. */
export async function salvage(reader: PageReader): Promise<Salvage | null> {
  const states: StateRow[] = [];
  const known: KnownPeer[] = [];
  const pending = new Map<number, Message>();
  const firstSeqs = new Map<number, Seq>();
  for (const page of reader.pageNumbers) {
    for (const { rowid, values } of await reader.rowsIn(page)) {
      if (rowid === null) {
        if (values.length === KNOWN_COLUMN_COUNT) known.push(...knownPeerIn(values));
      } else if (values.length === LOG_COLUMN_COUNT) {
        if (!firstSeqs.has(page)) firstSeqs.set(page, rowid);
      } else if (values.length === PENDING_COLUMN_COUNT) {
        for (const message of pendingIn(values)) pending.set(rowid, message);
      } else if (values.length >= STATE_COLUMNS_MIN && rowid === 1) {
        const columns = STATE_COLUMNS.map((name, i) => [name, values[i] ?? null]);
        states.push(Object.fromEntries(columns) as StateRow);
      }
    }
  }
  const state = states.find((row) => isSealed(row, { pending: pending.size, known: known.length }));
  if (state === undefined) return null;
  return {
    state,
    known,
    pending: [...pending].sort(([a], [b]) => a - b).map(([, message]) => message),
    logPages: [...firstSeqs].sort(([, a], [, b]) => a - b).map(([page]) => page),
  };
}

function isSealed(state: StateRow, found: RowCounts): boolean {
  const { credentials, group_id, group_roots, identity_seed, last_own, seal } = state;
  const blobs = [credentials, group_id, group_roots, identity_seed, last_own, seal];
  if (seal === null || !blobs.every((blob) => blob === null || blob instanceof Uint8Array))
    return false;
  for (let known = 0; known < GUESSES_MAX; known++) {
    for (let pending = 0; (known + 1) * (pending + 1) <= GUESSES_MAX; pending++) {
      const counts = { pending: found.pending + pending, known: found.known + known };
      if (bytesEqual(seal, stateChecksumOf(state, counts))) return true;
    }
  }
  return false;
}

function knownPeerIn(values: readonly RawValue[]): readonly KnownPeer[] {
  const [key, id, name, address, bound, number, leader, nonce, crc] = values;
  if (!(key instanceof Uint8Array)) return [];
  const member = { id, key: hexOf(key), name, address };
  const peer = { member, bound: bound === 1, promised: { number, leader }, nonce } as KnownPeer;
  return crcOfKnown(peer) === crc ? [peer] : [];
}

function pendingIn([, id, author, after, sentAt, body]: readonly RawValue[]): readonly Message[] {
  const columns = [id, author, after, sentAt, body] as MessageColumns;
  const asEntry: LogRow = [0, 0, 0, 0, ...columns, new Uint8Array(32)];
  return isValidLogRow(asEntry) ? [messageOfRow(columns)] : [];
}

/** One page's share of the log. */
export interface SalvagedEntries {
  /** They continue the hash chain from entry 1. */
  readonly chained: readonly Entry[];
  /** The messages beyond the first damage, with the seqs that their rows claim. They are not verified. */
  readonly beyond: readonly (readonly [Seq, Message])[];
}

export async function* salvageLog(
  reader: PageReader,
  { logPages }: Salvage,
  origin: Uint8Array,
): AsyncGenerator<SalvagedEntries> {
  const verifier = new RecordVerifier(origin);
  let last: Pick<Entry, 'hash' | 'seq'> = { seq: 0, hash: groupHash(sha256, origin) };
  for (const page of logPages) {
    const chained: Entry[] = [];
    const beyond: [Seq, Message][] = [];
    for (const entry of entriesIn(await reader.rowsIn(page))) {
      const follows =
        entry.seq === last.seq + 1 &&
        bytesEqual(entry.hash, chainHash(last.hash, entry)) &&
        (entry.kind !== 'message' || verifier.isIntact(entry));
      if (follows) chained.push((last = entry));
      else if (entry.kind === 'message') beyond.push([entry.seq, messageOf(entry)]);
    }
    yield { chained, beyond };
  }
}

function entriesIn(rows: readonly RawRow[]): readonly Entry[] {
  const w = new ByteWriter();
  for (const { rowid, values } of rows) {
    const row = [rowid, ...values.slice(1)] as LogRow;
    if (values.length === LOG_COLUMN_COUNT && row[4] instanceof Uint8Array && isValidLogRow(row))
      packRow(w, row);
  }
  return unpackEntries(w.take());
}
