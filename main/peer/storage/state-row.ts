/**
 * The single row of the `state` table and its checksum, the column `seal`: a SHA-256 of the other columns, updated in every
 * transaction. It reveals a corrupted promise, commit index or key before the peer acts on it. The checksum also covers the
 * number of pending messages and known peers, because a per-row CRC cannot reveal a missing row.
 */
import { encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { hexOf } from '../../util/bytes.ts';
import { sha256 } from '../keys/identity.ts';
import type { Staleness } from './log-store.ts';

/** The state row as SQLite returns it. `mark` is the commit index. */
export interface StateRow {
  mark: number;
  promised_number: number;
  promised_leader: number;
  last_own: Uint8Array | null;
  group_id: Uint8Array | null;
  group_roots: Uint8Array | null;
  credentials: Uint8Array | null;
  self_id: number | null;
  identity_seed: Uint8Array | null;
  name: string | null;
  host: string | null;
  port: number | null;
  anywhere: number | null;
  created_at: number | null;
  /** Null once the journal of an older layout is replayed (legacy-journal.ts). */
  journal_key: number | null;
  stale: Staleness | null;
  recovery: string | null;
  /** Not covered by the row's checksum: it differs between the database file and its WAL (wal-checkpointer.ts). */
  readonly needs_wal: number;
  /** Null until the first write. */
  readonly seal: Uint8Array | null;
}

/** Row counts of the tables that have only per-row CRCs. */
export interface RowCounts {
  readonly pending: number;
  readonly known: number;
}

/** The hash over everything but the checksum itself and `needs_wal`. */
export function stateChecksumOf(state: StateRow, { pending, known }: RowCounts): Uint8Array {
  const hex = (bytes: Uint8Array | null): string | null => (bytes === null ? null : hexOf(bytes));
  // Fixed order. JSON encodes strings, numbers and null unambiguously.
  const content = [
    state.mark,
    state.promised_number,
    state.promised_leader,
    hex(state.last_own),
    hex(state.group_id),
    hex(state.group_roots),
    hex(state.credentials),
    state.self_id,
    hex(state.identity_seed),
    state.name,
    state.host,
    state.port,
    state.anywhere,
    state.created_at,
    pending,
    known,
    // Omitted while null, so that the checksums of older layouts stay valid.
    ...(state.journal_key === null ? [] : [state.journal_key]),
    ...(state.stale === null ? [] : [state.stale]),
    ...(state.recovery === null ? [] : [state.recovery]),
  ];
  return sha256(encodeUtf8(JSON.stringify(content)));
}

/** Whether nothing was ever written: the only case in which the row's checksum may be missing. */
export function isUntouched(state: StateRow): boolean {
  const { mark, promised_number: promised, last_own, group_id, self_id } = state;
  return mark === 0 && promised === 0 && last_own === null && group_id === null && self_id === null;
}

/** The values of the column `anywhere`, by index. Older versions read all but 1 as off. */
export const STORED_NAT_TRAVERSAL = [false, true, 'never'] as const;
