/**
 * One row of `log` as SQLite gives it, and whether it can be an entry. The tables are STRICT, but SQLite
 * holds to that when it writes: what the disk has changed since may come back as anything.
 */
import { BODY_BYTES_MAX } from '../../../shared/model.ts';
import { decodeVoters } from '../../../shared/protocol/wire/codec.ts';
import { HASH_BYTES } from '../../../shared/protocol/wire/entry-codec.ts';
import type { EntryKind } from '../../../shared/protocol/types.ts';
import { KEY_BYTES } from '../../../shared/protocol/wire/key.ts';
import { readUuid, UUID_BYTES } from '../../../shared/protocol/wire/uuid.ts';

/** In the order of the columns; the types are those of a row that {@link isWhole}. */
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

/** Kinds by the number that is stored. */
export const ENTRY_KINDS: readonly EntryKind[] = ['message', 'voters', 'leader'];

export const MESSAGE = ENTRY_KINDS.indexOf('message');

const ID_MAX = 2 ** 31 - 1;

/** Whether every value has a type and a range that an entry can have; its hash is not looked at. */
export function isWhole(row: LogRow): boolean {
  const [seq, number, leader, kind, id, author, after, sentAt, body, hash] = row;
  return (
    isCount(seq) &&
    isCount(number) &&
    isCount(leader, ID_MAX) &&
    isCount(kind, ENTRY_KINDS.length - 1) &&
    isUuid(kind === 0 ? id : idIn(id)) &&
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
 * The id of a packed entry as it is stored, in SQL (statements.ts). Only messages are found by their ids, and no two messages
 * have the same one. A leader whose program lies can give its other entries any ids, so each has its number behind it.
 */
export function storedId({
  id,
  kind,
  seq,
}: Readonly<Record<'id' | 'kind' | 'seq', string>>): string {
  return `CASE ${kind} WHEN ${MESSAGE} THEN ${id} ELSE unhex(hex(${id}) || printf('%016X', ${seq})) END`;
}

/** The id itself in that column. */
export function idIn(column: Uint8Array): Uint8Array {
  return column.subarray(0, UUID_BYTES);
}

function isCount(value: unknown, max = Number.MAX_SAFE_INTEGER): boolean {
  return Number.isSafeInteger(value) && (value as number) >= 0 && (value as number) <= max;
}

function isUuid(value: unknown): boolean {
  return value instanceof Uint8Array && value.length === UUID_BYTES && readUuid(value, 0) !== null;
}

/** The row if it {@link isWhole}; throws {@link unreadable} otherwise. */
export function wholeRow(row: LogRow): LogRow {
  if (!isWhole(row)) throw unreadable(`entry ${String(row[0])}`);
  return row;
}

/** Damage that SQLite cannot see, in the shape of damage that it can. */
export function unreadable(what: string): Error {
  return Object.assign(new Error(`${what} is unreadable`), { code: 'SQLITE_CORRUPT' });
}
