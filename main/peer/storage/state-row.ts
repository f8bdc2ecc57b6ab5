/**
 * The one row of `state` and its seal: a hash over all the rest of it, written with every change, so that
 * a promise, a mark or a key that the disk has changed by itself is found before anybody hears of it. The
 * seal also covers how many messages wait and how many peers are known: a row that is gone has no checksum.
 */
import { sha256 } from '../keys/identity.ts';
import type { Staleness } from './log-store.ts';
import { encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { hexOf } from '../bytes.ts';

/** As SQLite gives it. */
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
  /** Outside the seal: it differs between the database file and its write-ahead log (checkpointer.ts). */
  readonly needs_wal: number;
  /** Null until the first write. */
  readonly seal: Uint8Array | null;
}

/** Rows of the tables in which each row has only a checksum of its own. */
export interface RowCounts {
  readonly pending: number;
  readonly known: number;
}

/** The hash over everything but the seal itself and `needs_wal`. */
export function sealOf(state: StateRow, { pending, known }: RowCounts): Uint8Array {
  const hex = (bytes: Uint8Array | null): string | null => (bytes === null ? null : hexOf(bytes));
  // Texts and numbers in a fixed order: JSON keeps them apart, and null from everything else.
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
    // While these are null, the seal is the same as in the layouts without them.
    ...(state.journal_key === null ? [] : [state.journal_key]),
    ...(state.stale === null ? [] : [state.stale]),
  ];
  return sha256(encodeUtf8(JSON.stringify(content)));
}

/** Whether nothing was ever written: only then there is no seal. */
export function isUntouched(state: StateRow): boolean {
  const { mark, promised_number: promised, last_own, group_id, self_id } = state;
  return mark === 0 && promised === 0 && last_own === null && group_id === null && self_id === null;
}
