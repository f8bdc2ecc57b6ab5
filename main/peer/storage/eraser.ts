/**
 * Takes what people have deleted off this disk. A deletion is written like any other message, to the log or to those that
 * wait, and the same transaction erases what it is about, wherever that stands. An author's deletion always stands behind
 * what it deletes, so nothing comes back. It counts only if the author has signed it: otherwise any member could erase
 * what others have written.
 */
import type { SqlDatabase, SqlStatement } from '#platform/sql';
import type { Message } from '../../../shared/protocol/types.ts';
import { UUID_BYTES, writeUuid } from '../../../shared/protocol/wire/uuid.ts';
import { erase } from '../../../shared/record/erasure.ts';
import { deletedBy } from '../../../shared/record/record.ts';
import { sha256 } from '../keys/identity.ts';
import { Signatures } from '../record/verification.ts';
import type { PendingTable } from './pending-table.ts';
import { messageOfRow, type MessageRow } from './stored-state.ts';

/** Erases in one database, inside the transactions of its owner. */
export class Eraser {
  readonly #signatures: Signatures;
  readonly #pending: PendingTable;
  readonly #find: SqlStatement;
  readonly #replaceBody: SqlStatement;

  constructor(db: SqlDatabase, group: Uint8Array, pending: PendingTable) {
    this.#signatures = new Signatures(group);
    this.#pending = pending;
    this.#find = db
      .prepare('SELECT id, author, after, sent_at, body FROM log WHERE id = ? AND kind = 0')
      .raw();
    this.#replaceBody = db.prepare('UPDATE log SET body = ? WHERE id = ?');
  }

  /**
   * Carries out a deletion that has just been written. True if something may have been erased: then its text has to
   * leave the write-ahead log as well, also if another write has taken the message itself away before.
   */
  carryOut(deletion: Message): boolean {
    const id = deletedBy(deletion.body);
    if (id === null || !this.#signatures.isProven(deletion)) return false;
    const key = new Uint8Array(UUID_BYTES);
    writeUuid(id, key, 0);
    const found = this.#find.get(key) as MessageRow | undefined;
    const erased = found === undefined ? null : erase(sha256, messageOfRow(found), deletion);
    if (erased !== null) this.#replaceBody.run(erased, key);
    this.#pending.replaceBody(key, (message: Message) => erase(sha256, message, deletion));
    return true;
  }
}
