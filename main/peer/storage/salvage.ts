/**
 * What can be verified in a damaged log database: the state row or its spare copy by the checksum, and known peers by their CRC.
 * salvage-log.ts verifies the entries. The schema may be lost, so a row's table follows from its columns.
 */
import type { Seq } from '../../../shared/model.ts';
import type { KnownPeer } from '../../../shared/protocol/ready.ts';
import { bytesEqual, type Message } from '../../../shared/protocol/types.ts';
import { hexOf } from '../../util/bytes.ts';
import { isValidLogRow, LOG_COLUMN_COUNT, type LogRow } from './log-row.ts';
import type { TapReceipt } from './log-store.ts';
import type { PageReader, RawRow, RawValue } from './page-reader.ts';
import { SPARE_COUNTS, SPARE_ROWID } from './spare-state.ts';
import { type RowCounts, stateChecksumOf, type StateRow } from './state-row.ts';
import { type MessageColumns, messageOfRow } from './stored-state.ts';
import { crcOfKnown } from './write-codec.ts';

/** In the order of the migrations. A row lacks the columns that were added after its last write. */
const STATE_COLUMNS = (
  'only mark promised_number promised_leader last_own group_id group_roots credentials self_id identity_seed ' +
  'name host port anywhere created_at seal journal_key stale needs_wal recovery'
).split(' ');
const STATE_COLUMNS_MIN = STATE_COLUMNS.indexOf('seal') + 1;
const KNOWN_COLUMN_COUNT = 9;
const PENDING_COLUMN_COUNT = 7;
const TAP_COLUMN_COUNT = 3;
const ID_INDEX_COLUMN_COUNT = 2;
/** An index's row ends with the rowid. */
const SPARE_ENTRY_COLUMN_COUNT = LOG_COLUMN_COUNT + 1;

/** The state's checksum covers two row counts, which are guessed if rows are lost. This bounds the product of the two losses. */
const GUESSES_MAX = 4_096;

export interface Salvage {
  readonly state: StateRow;
  readonly known: readonly KnownPeer[];
  /** In their order. Their signatures are not verified yet. */
  readonly pending: readonly Message[];
  /** Oldest first, and not verified. */
  readonly taps: readonly TapReceipt[];
  /** The pages with entries, in log order. */
  readonly logPages: readonly number[];
  /** The pages that may belong to the index of ids. */
  readonly indexPages: readonly number[];
  /** The second copies of membership records (migrations/0017-spare-entries.ts), as rows of the log. Not verified. */
  readonly spareEntries: readonly RawRow[];
}

/** Null if both copies of the state row, which has the keys, are lost. */
export async function salvage(reader: PageReader): Promise<Salvage | null> {
  const states: StateRow[] = [];
  const spares: StateRow[] = [];
  const known: KnownPeer[] = [];
  const pending = new Map<number, Message>();
  const taps = new Map<number, TapReceipt>();
  const logPages = new Map<number, Seq>();
  const indexPages = new Set<number>();
  const spareEntries: RawRow[] = [];
  let listedPending = 0;
  for (const page of reader.pageNumbers) {
    const seqs: Seq[] = [];
    for (const { isCarved, rowid, values } of await reader.rowsIn(page)) {
      if (rowid === null) {
        if (values.length === KNOWN_COLUMN_COUNT) known.push(...knownPeerIn(values));
        if (values.length === ID_INDEX_COLUMN_COUNT) indexPages.add(page);
        if (values.length === SPARE_ENTRY_COLUMN_COUNT && typeof values[0] === 'number')
          spareEntries.push({ rowid: values[0], values: values.slice(0, -1), isCarved });
      } else if (values.length === LOG_COLUMN_COUNT) {
        seqs.push(rowid);
      } else if (values.length === PENDING_COLUMN_COUNT) {
        for (const message of pendingIn(values)) pending.set(rowid, message);
        if (!isCarved) listedPending++;
      } else if (isCarved) {
        // Nothing proves the other rows current, and a carved one may be a leftover.
      } else if (values.length === TAP_COLUMN_COUNT) {
        for (const receipt of tapIn(values)) taps.set(rowid, receipt);
      } else if (values.length >= STATE_COLUMNS_MIN) {
        const columns = STATE_COLUMNS.map((name, i) => [name, values[i] ?? null]);
        (rowid === SPARE_ROWID ? spares : states).push(Object.fromEntries(columns) as StateRow);
      }
    }
    if (seqs.length > 0) logPages.set(page, medianOf(seqs));
  }
  const state =
    states.find((row) => isSealed(row, { pending: listedPending, known: known.length })) ??
    spares.find((row) => isSealed(row, SPARE_COUNTS));
  if (state === undefined) return null;
  return {
    state,
    known,
    pending: byKey(pending),
    taps: byKey(taps),
    logPages: [...logPages].sort(([, a], [, b]) => a - b).map(([page]) => page),
    indexPages: [...indexPages],
    spareEntries,
  };
}

function byKey<Value>(values: ReadonlyMap<number, Value>): readonly Value[] {
  return [...values].sort(([a], [b]) => a - b).map(([, value]) => value);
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

function tapIn([, tap, message]: readonly RawValue[]): readonly TapReceipt[] {
  return typeof tap === 'string' && typeof message === 'string' ? [{ tap, message }] : [];
}

/** One damaged rowid must not move a page. */
function medianOf(seqs: readonly Seq[]): Seq {
  return seqs.toSorted((a, b) => a - b)[seqs.length >> 1] ?? 0;
}
