/**
 * Erases deleted messages from the disk. A deletion is stored like any other message, in the log or the pending table,
 * and the same transaction replaces its target's body with a tombstone in both. An author's deletion is always ordered
 * after its target, so the text cannot come back. Any other deletion is applied only on request, once the roster has
 * allowed it. Expired records are erased on request too.
 */
import type { SqlDatabase, SqlStatement } from '#platform/sql';
import type { Message } from '../../../shared/protocol/types.ts';
import { UUID_BYTES, writeUuid } from '../../../shared/protocol/wire/uuid.ts';
import { erase, erasureTargetsOf } from '../../../shared/record/erasure.ts';
import { dueTimeOf, expiredForm } from '../../../shared/record/expiry.ts';
import { EXPIRY_BYTES, writeExpiry } from '../../../shared/record/record.ts';
import { sha256 } from '../keys/identity.ts';
import { RecordVerifier } from '../record/verification.ts';
import { LOG_COLUMNS } from './log-row.ts';
import { EXPIRY, WILL_EXPIRE } from './migrations/0020-expiries.ts';
import type { PendingTable } from './pending-table.ts';
import { messageOfRow, type MessageColumns } from './stored-state.ts';

/** Records per table and transaction, which then takes a few milliseconds. */
const EXPIRED_AT_ONCE = 500;

/** A time as the records have their expiry, to be compared in SQL. */
export function expiryBytes(time: number): Uint8Array {
  const bytes = new Uint8Array(EXPIRY_BYTES);
  writeExpiry(time, bytes, 0);
  return bytes;
}

/** Runs inside the transactions of `LogDatabase`. */
export class Eraser {
  readonly #verifier: RecordVerifier;
  readonly #pending: PendingTable;
  readonly #find: SqlStatement;
  readonly #replaceBody: SqlStatement;
  readonly #replaceTombstone: SqlStatement;
  readonly #due: SqlStatement;
  readonly #duePending: SqlStatement;
  readonly #next: SqlStatement;

  constructor(db: SqlDatabase, origin: Uint8Array, pending: PendingTable) {
    this.#verifier = new RecordVerifier(origin);
    this.#pending = pending;
    this.#find = db
      .prepare('SELECT id, author, after, sent_at, body FROM log WHERE id = ? AND kind = 0')
      .raw();
    this.#replaceBody = db.prepare('UPDATE log SET body = ? WHERE id = ?');
    const due = `${WILL_EXPIRE} AND ${EXPIRY} <= ? LIMIT ${EXPIRED_AT_ONCE}`;
    this.#due = db
      .prepare(`SELECT id, body FROM log INDEXED BY log_expiring WHERE kind = 0 AND ${due}`)
      .raw();
    this.#duePending = db.prepare(`SELECT id FROM pending WHERE ${due}`).pluck();
    this.#next = db
      .prepare(
        `SELECT body FROM (
           SELECT * FROM (SELECT body FROM log INDEXED BY log_expiring WHERE kind = 0 AND ${WILL_EXPIRE} ORDER BY ${EXPIRY} LIMIT 1)
           UNION ALL SELECT body FROM pending WHERE ${WILL_EXPIRE}
         ) ORDER BY ${EXPIRY} LIMIT 1`,
      )
      .pluck();
    // The log's triggers let an UPDATE only erase. This is the one exception: it replaces a tombstone's row, and copies every other column.
    this.#replaceTombstone = db.prepare(
      `REPLACE INTO log (${LOG_COLUMNS}) SELECT ${LOG_COLUMNS.replace('body', '?')} FROM log
       WHERE id = ? AND kind = 0 AND body >= x'80'`,
    );
  }

  /**
   * Applies a deletion that has just been written. True if something may have been erased: the text must then be purged
   * from the WAL too, even if an earlier write has already removed the message itself.
   */
  applyDeletion(deletion: Message): boolean {
    const targets = erasureTargetsOf(deletion.body);
    if (targets.length === 0 || !this.#verifier.isValidDeletion(deletion)) return false;
    for (const id of targets) {
      const key = new Uint8Array(UUID_BYTES);
      writeUuid(id, key, 0);
      const found = this.#find.get(key) as MessageColumns | undefined;
      const erased = found === undefined ? null : erase(sha256, messageOfRow(found), deletion);
      if (erased !== null) this.#replaceBody.run(erased, key);
      this.#pending.replaceBody(key, (message: Message) => erase(sha256, message, deletion));
    }
    return true;
  }

  /** See `LogStore.expire`. */
  expire(now: number): void {
    const limit = expiryBytes(now);
    for (const [id, body] of this.#due.all(limit) as [Uint8Array, Uint8Array][])
      this.#replaceBody.run(expiredForm(sha256, body), id);
    for (const id of this.#duePending.all(limit) as Uint8Array[])
      this.#pending.replaceBody(id, ({ body }) => expiredForm(sha256, body));
  }

  /** See `LogStore.nextExpiry`. */
  get nextExpiry(): number {
    const body = this.#next.get() as Uint8Array | undefined;
    return body === undefined ? Infinity : dueTimeOf(body);
  }

  /** See `LogStore.restore`. */
  restore({ body, id }: Message): void {
    const key = new Uint8Array(UUID_BYTES);
    writeUuid(id, key, 0);
    this.#replaceTombstone.run(body, key);
  }
}
