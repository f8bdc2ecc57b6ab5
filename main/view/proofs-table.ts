/**
 * Stores the proofs (signature data) of chat messages that are not verified yet. Verifying a whole history takes minutes, so a message
 * is verified when it is first read, or in the background. Its proof is then deleted: it is longer than most messages, and the log has
 * it.
 */
import type { SqlDatabase } from '#platform/sql';
import { firstDeviceOf } from '../../shared/model.ts';
import type { Entry } from '../../shared/protocol/types.ts';
import { readKey } from '../../shared/protocol/wire/key.ts';
import type { RowIndex, Row } from '../../shared/view/row.ts';
import type { RecordVerifier } from '../peer/record/verification.ts';
import { AUTHOR, idBytes, idOf, keyBytes } from './stored-row.ts';

/**
 * `head` is the part of the record before its content, which includes the signature. `after` is the id of the author's
 * previous record, which the signature covers too. `signer` is the key of the linked device that signed for the row's
 * author; null if the author's own key signed.
 */
export const PROOFS_LAYOUT = `
CREATE TABLE proofs (place INTEGER PRIMARY KEY, after BLOB, head BLOB NOT NULL, signer BLOB) STRICT;
`;

type UnverifiedText = [
  rowIndex: RowIndex,
  author: Uint8Array,
  sentAt: number,
  after: Uint8Array | null,
  record: Uint8Array,
];

/** Writes inside the transactions of `ViewDatabase`. */
export class ProofsTable {
  readonly #sql: ReturnType<typeof prepare>;
  readonly #signatures: RecordVerifier;

  constructor(db: SqlDatabase, signatures: RecordVerifier) {
    this.#sql = prepare(db);
    this.#signatures = signatures;
  }

  /** `contentBytes`: the length of the record's content, which is in the row. */
  add(row: Row, { after, author, body }: Entry, contentBytes: number): void {
    if (row.kind === 'text' && row.mayBeForged === true) {
      this.#sql.markForged.run(row.rowIndex);
      return;
    }
    const signer = author === firstDeviceOf(row.author) ? null : keyBytes(author);
    const head = body.subarray(0, body.length - contentBytes);
    this.#sql.add.run(row.rowIndex, after === null ? null : idBytes(after), head, signer);
  }

  remove(rowIndex: RowIndex): void {
    this.#sql.remove.run(rowIndex, rowIndex);
  }

  /** The index of the oldest unverified message; null if there is none. */
  first(): RowIndex | null {
    return this.#sql.first.get() as RowIndex | null;
  }

  /** Verifies the texts in this inclusive range of row indexes, and marks the rows that fail. False if any did. */
  verify(from: RowIndex, to: RowIndex): boolean {
    const forged = (this.#sql.read.all(from, to) as UnverifiedText[]).filter(
      ([, author, sentAt, after, body]) =>
        !this.#signatures.isSignedByAuthor({
          author: readKey(author, 0),
          after: after === null ? null : idOf(after),
          sentAt,
          body,
        }),
    );
    for (const [rowIndex] of forged) this.#sql.markForged.run(rowIndex);
    this.#sql.remove.run(from, to);
    return forged.length === 0;
  }
}

function prepare(db: SqlDatabase) {
  return {
    add: db.prepare('INSERT INTO proofs (place, after, head, signer) VALUES (?, ?, ?, ?)'),
    remove: db.prepare('DELETE FROM proofs WHERE place BETWEEN ? AND ?'),
    first: db.prepare('SELECT min(place) FROM proofs').pluck(),
    read: db
      .prepare(
        `SELECT place, coalesce(signer, ${AUTHOR}), sent_at, after, CAST(head || substr(body, 2) AS BLOB)
         FROM proofs CROSS JOIN rows USING (place) WHERE place BETWEEN ? AND ?`,
      )
      .raw(),
    markForged: db.prepare('UPDATE rows SET is_forged = 1 WHERE place = ?'),
  };
}
