/**
 * Reads a range of the log, for a catch-up or a view. SQLite joins the BLOBs of all its rows into one: allocating a buffer
 * per column takes three times as long as the read.
 */
import type { SqlDatabase, SqlStatement } from '#platform/sql';
import type { Seq } from '../../../shared/model.ts';
import { framedLength } from '../../../shared/protocol/wire/entry-codec.ts';
import { type LogRow, unreadable } from './log-row.ts';

/** A `LogRow` with lengths in place of its BLOBs. */
type RowLengths = [
  seq: number,
  epochNumber: number,
  epochLeader: number,
  kind: number,
  id: number,
  author: number,
  after: number | null,
  sentAt: number,
  body: number,
  hash: number,
];

export class RangeReader {
  readonly #lengths: SqlStatement;
  readonly #blobs: SqlStatement;

  constructor(db: SqlDatabase) {
    const range = 'FROM log WHERE seq BETWEEN ? AND ? ORDER BY seq';
    this.#lengths = db
      .prepare(
        `SELECT seq, epoch_number, epoch_leader, kind, octet_length(id), octet_length(author),
                octet_length(after), sent_at, octet_length(body), octet_length(hash) ${range}`,
      )
      .raw();
    this.#blobs = db
      .prepare(
        `SELECT CAST(group_concat(blobs, '') AS BLOB)
         FROM (SELECT concat(id, author, after, body, hash) AS blobs ${range})`,
      )
      .pluck();
  }

  /** The rows from `from` on that fit into `bytesMax` of a frame, but at least one. They are not validated. */
  read(from: Seq, to: Seq, bytesMax: number): LogRow[] {
    const rows: RowLengths[] = [];
    let bytes = 0;
    for (const row of this.#lengths.iterate(from, to) as IterableIterator<RowLengths>) {
      bytes += framedLength(row[8]);
      if (bytes > bytesMax && rows.length > 0) break;
      rows.push(row);
    }
    const last = rows.at(-1);
    if (last === undefined) return [];
    const joined = (this.#blobs.get(from, last[0]) as Uint8Array | null) ?? new Uint8Array(0);
    // Not `subarray`: a Buffer's is several times slower.
    const blobs = new Uint8Array(joined.buffer, joined.byteOffset, joined.length);
    let at = 0;
    const next = (length: number): Uint8Array => blobs.subarray(at, (at += length));
    const read = rows.map(
      ([seq, number, leader, kind, id, author, after, sentAt, body, hash]): LogRow => [
        seq,
        number,
        leader,
        kind,
        next(id),
        next(author),
        after === null ? null : next(after),
        sentAt,
        next(body),
        next(hash),
      ],
    );
    if (at !== blobs.length) throw unreadable(`an entry from ${from} to ${last[0]}`);
    return read;
  }
}
