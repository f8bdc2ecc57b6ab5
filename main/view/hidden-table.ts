/**
 * The table of messages that admins have hidden, with the admin for each. It is separate from the rows, because the record that hides a
 * message may precede that message. A hidden row keeps its text, since it may be unhidden.
 */
import type { SqlDatabase } from '#platform/sql';
import type { PersonKey } from '../../shared/model.ts';
import { readKey } from '../../shared/protocol/wire/key.ts';
import type { MessageChange } from '../../shared/view/changes.ts';
import type { RowIndex } from '../../shared/view/row.ts';
import { HIDDEN_ROW, idBytes, keyBytes, TEXT_ROW } from './stored-row.ts';

export const HIDDEN_LAYOUT = `
CREATE TABLE hidden (message BLOB PRIMARY KEY, by BLOB NOT NULL) STRICT, WITHOUT ROWID;
`;

export class HiddenTable {
  readonly #sql: ReturnType<typeof prepare>;

  constructor(db: SqlDatabase) {
    this.#sql = prepare(db);
  }

  /** Hides or unhides a message. If it is hidden twice, the first admin is kept. */
  track({ author, isHidden, message }: Extract<MessageChange, { readonly kind: 'hiding' }>): void {
    const id = idBytes(message);
    if (isHidden) {
      this.#sql.hide.run(id, keyBytes(author));
      this.#sql.setKind.run(HIDDEN_ROW, id, TEXT_ROW);
    } else {
      this.#sql.show.run(id);
      this.#sql.setKind.run(TEXT_ROW, id, HIDDEN_ROW);
    }
  }

  /** Hides those of the rows after `rowIndex` whose hiding record came before them in the log. */
  applyAfter(rowIndex: RowIndex): void {
    this.#sql.apply.run(rowIndex);
  }

  /** The admin who hid a message; null if it is not hidden. */
  hiderOf(message: Uint8Array): PersonKey | null {
    const by = this.#sql.by.get(message) as Uint8Array | undefined;
    return by === undefined ? null : readKey(by, 0);
  }

  remove(message: Uint8Array): void {
    this.#sql.show.run(message);
  }
}

function prepare(db: SqlDatabase) {
  return {
    hide: db.prepare('INSERT OR IGNORE INTO hidden (message, by) VALUES (?, ?)'),
    show: db.prepare('DELETE FROM hidden WHERE message = ?'),
    by: db.prepare('SELECT by FROM hidden WHERE message = ?').pluck(),
    setKind: db.prepare('UPDATE rows SET kind = ? WHERE id = ? AND kind = ?'),
    // The unary plus makes SQLite scan the few new rows instead of all hidden messages.
    apply: db.prepare(
      `UPDATE rows SET kind = ${HIDDEN_ROW}
       WHERE place > ? AND kind = ${TEXT_ROW} AND +id IN (SELECT message FROM hidden)`,
    ),
  };
}
