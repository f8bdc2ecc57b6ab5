/**
 * The table of pending messages: those not yet in the log, in order. The map from id to row is held in memory. Messages
 * come and go a thousand at a time, mostly FIFO, so an index on disk would cost more than the rows, and a consecutive
 * run is removed with one DELETE.
 */
import { runtime } from '#platform/runtime';
import type { SqlDatabase, SqlStatement } from '#platform/sql';
import type { Message } from '../../../shared/protocol/types.ts';
import { MESSAGE } from './log-row.ts';
import { PACKED, PackedInsert } from './packed-insert.ts';
import { messageOfRow, type MessageColumns } from './stored-state.ts';
import { crcOfMessage, endOf, type EntrySpan, type MessageSpan } from './write-codec.ts';

type PendingSpan = [...message: MessageSpan, ord: number, crc: number];

/** Runs inside the transactions of `LogDatabase`. Discard it after a failed one: its in-memory index is not rolled back. */
export class PendingTable {
  readonly #ordById = new Map<string, number>();
  readonly #insert: PackedInsert<PendingSpan>;
  readonly #removeRange: SqlStatement;
  readonly #find: SqlStatement;
  readonly #replaceBody: SqlStatement;
  #first: number;
  #next: number;

  constructor(db: SqlDatabase) {
    const columns = { ...PACKED, ord: 'column5', crc: 'column6' };
    this.#insert = new PackedInsert(db, { table: 'pending', width: 6, columns });
    this.#removeRange = db.prepare('DELETE FROM pending WHERE ord BETWEEN ? AND ?');
    this.#find = db
      .prepare('SELECT id, author, after, sent_at, body FROM pending WHERE ord = ?')
      .raw();
    this.#replaceBody = db.prepare('UPDATE pending SET body = ?, crc = ? WHERE ord = ?');
    const select = db.prepare('SELECT ord, id FROM pending ORDER BY ord');
    const rows = select.raw().all() as [number, Uint8Array][];
    for (const [ord, id] of rows) this.#ordById.set(keyOf(id), ord);
    this.#first = rows[0]?.[0] ?? 1;
    this.#next = (rows.at(-1)?.[0] ?? 0) + 1;
  }

  get size(): number {
    return this.#ordById.size;
  }

  /**
   * Inserts messages at the front or the back. An id that is already present keeps its position, which leaves a
   * harmless gap in `ord`.
   */
  add(packed: Uint8Array, messages: readonly MessageSpan[], at: 'front' | 'back'): void {
    if (at === 'front') this.#first -= messages.length;
    let ord = at === 'front' ? this.#first : this.#next;
    if (at === 'back') this.#next += messages.length;
    const fresh: PendingSpan[] = [];
    for (const message of messages) {
      const key = keyOf(packed, message[0]);
      if (!this.#ordById.has(key)) {
        this.#ordById.set(key, ord);
        const crc = runtime.crc32(packed.subarray(message[0], endOf(message)));
        fresh.push([message[0], message[1], message[2], message[3], ord, crc]);
      }
      ord += 1;
    }
    this.#insert.run(packed, fresh);
  }

  /** Replaces the body of a message, if the message is present and `change` returns a body. */
  replaceBody(id: Uint8Array, change: (message: Message) => Uint8Array | null): void {
    const ord = this.#ordById.get(keyOf(id));
    if (ord === undefined) return;
    const message = messageOfRow(this.#find.get(ord) as MessageColumns);
    const body = change(message);
    if (body !== null) this.#replaceBody.run(body, crcOfMessage({ ...message, body }), ord);
  }

  /** Removes the messages of these entries, where present. */
  remove(packed: Uint8Array, entries: readonly EntrySpan[]): void {
    let from = 0;
    let to = -1;
    for (const entry of entries) {
      if (entry[7] !== MESSAGE) continue;
      const key = keyOf(packed, entry[0]);
      const ord = this.#ordById.get(key);
      if (ord === undefined) continue;
      this.#ordById.delete(key);
      if (ord !== to + 1 || to < from) {
        if (to >= from) this.#removeRange.run(from, to);
        from = ord;
      }
      to = ord;
    }
    if (to >= from) this.#removeRange.run(from, to);
  }
}

/** A 16-byte message id as a map key of eight UTF-16 code units. */
function keyOf(bytes: Uint8Array, at = 0): string {
  return String.fromCharCode(
    u16(bytes, at),
    u16(bytes, at + 2),
    u16(bytes, at + 4),
    u16(bytes, at + 6),
    u16(bytes, at + 8),
    u16(bytes, at + 10),
    u16(bytes, at + 12),
    u16(bytes, at + 14),
  );
}

function u16(bytes: Uint8Array, at: number): number {
  return ((bytes[at] as number) << 8) | (bytes[at + 1] as number);
}
