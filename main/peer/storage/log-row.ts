/**
 * A row of the `log` table, and its validation. The tables are STRICT, but SQLite enforces that only on writes: a
 * corrupted value may come back with any type.
 */
import { BODY_BYTES_MAX } from '../../../shared/model.ts';
import type { EntryKind } from '../../../shared/protocol/types.ts';
import { decodeVoters } from '../../../shared/protocol/wire/codec.ts';
import { HASH_BYTES } from '../../../shared/protocol/wire/entry-codec.ts';
import { KEY_BYTES } from '../../../shared/protocol/wire/key.ts';
import { readUuid, UUID_BYTES } from '../../../shared/protocol/wire/uuid.ts';

export const LOG_COLUMNS =
  'seq, epoch_number, epoch_leader, kind, id, author, after, sent_at, body, hash';

export const LOG_COLUMN_COUNT = LOG_COLUMNS.split(',').length;

/** In the order of {@link LOG_COLUMNS}. The types hold only for a row that passes {@link isValidLogRow}. */
export type LogRow = [
  seq: number,
  epochNumber: number,
  epochLeader: number,
  kind: number,
  id: Uint8Array,
  author: Uint8Array,
  after: Uint8Array | null,
  sentAt: number,
  body: Uint8Array,
  hash: Uint8Array,
];

/** Indexed by the stored `kind` code. */
export const ENTRY_KINDS: readonly EntryKind[] = ['message', 'voters', 'leader'];

export const MESSAGE = ENTRY_KINDS.indexOf('message');

const ID_MAX = 2 ** 31 - 1;

/** Whether every value has a valid type and range. The hash is not verified. */
export function isValidLogRow(row: LogRow): boolean {
  const [seq, number, leader, kind, id, author, after, sentAt, body, hash] = row;
  return (
    isCount(seq) &&
    isCount(number) &&
    isCount(leader, ID_MAX) &&
    isCount(kind, ENTRY_KINDS.length - 1) &&
    isUuid(kind === 0 ? id : withoutSeqSuffix(id)) &&
    author instanceof Uint8Array &&
    author.length === KEY_BYTES &&
    (after === null || isUuid(after)) &&
    isCount(sentAt) &&
    body instanceof Uint8Array &&
    body.length <= BODY_BYTES_MAX &&
    (ENTRY_KINDS[kind] !== 'voters' || decodeVoters(body).ok) &&
    hash instanceof Uint8Array &&
    hash.length === HASH_BYTES
  );
}

/**
 * SQL for the `id` column of a packed entry (packed-insert.ts). Only messages are looked up by id, and their ids are
 * unique. A malicious leader can give other entries any id, so those get their seq as a suffix.
 */
export function storedId(id: string, kind: string, seq: string): string {
  return `CASE ${kind} WHEN ${MESSAGE} THEN ${id} ELSE unhex(hex(${id}) || printf('%016X', ${seq})) END`;
}

/** Strips the seq that is appended to the stored id of an entry that is no message. */
export function withoutSeqSuffix(column: Uint8Array): Uint8Array {
  return column.subarray(0, UUID_BYTES);
}

function isCount(value: unknown, max = Number.MAX_SAFE_INTEGER): boolean {
  return Number.isSafeInteger(value) && (value as number) >= 0 && (value as number) <= max;
}

function isUuid(value: unknown): boolean {
  return value instanceof Uint8Array && value.length === UUID_BYTES && readUuid(value, 0) !== null;
}

/** Returns the row if it passes {@link isValidLogRow}; otherwise throws {@link unreadable}. */
export function validLogRow(row: LogRow): LogRow {
  if (!isValidLogRow(row)) throw unreadable(`entry ${String(row[0])}`);
  return row;
}

/** An error for corruption that SQLite cannot detect, with SQLite's own code for corruption. */
export function unreadable(what: string): Error {
  return Object.assign(new Error(`${what} is unreadable`), { code: 'SQLITE_CORRUPT' });
}
