/**
 * Holds which messages admins have hidden, and who it was. A hiding may come before its message, so it is kept beside the
 * rows. Their texts stay in them: perhaps somebody shows them again.
 */
import type { SqlDatabase } from '#platform/sql';
import type { PersonKey } from '../../../shared/model.ts';
import { readKey } from '../../../shared/protocol/wire/key.ts';
import type { MessageChange } from '../../../shared/view/changes.ts';
import type { Place } from '../../../shared/view/row.ts';
import { HIDDEN, idBytes, keyBytes, TEXT_ROW } from './row-record.ts';

export const HIDDEN_LAYOUT = `
CREATE TABLE hidden (message BLOB PRIMARY KEY, by BLOB NOT NULL) STRICT, WITHOUT ROWID;
`;

/** In the database of a view. */
export class HiddenTable {
  readonly #run: ReturnType<typeof prepare>;

  constructor(db: SqlDatabase) {
    this.#run = prepare(db);
  }

  /** Notes that an admin has hidden a message, or shows it again. Hidden twice, it stays hidden by the first one. */
  note({ author, isHidden, message }: Extract<MessageChange, { readonly kind: 'hiding' }>): void {
    const id = idBytes(message);
    if (isHidden) {
      this.#run.hide.run(id, keyBytes(author));
      this.#run.setKind.run(HIDDEN, id, TEXT_ROW);
    } else {
      this.#run.show.run(id);
      this.#run.setKind.run(TEXT_ROW, id, HIDDEN);
    }
  }

  /** Hides those rows behind a place whose hidings came before them. */
  applyAfter(place: Place): void {
    this.#run.apply.run(place);
  }

  /** Who has hidden a message; null if nobody has. */
  hiderOf(message: Uint8Array): PersonKey | null {
    const by = this.#run.by.get(message) as Uint8Array | undefined;
    return by === undefined ? null : readKey(by, 0);
  }

  remove(message: Uint8Array): void {
    this.#run.show.run(message);
  }
}

function prepare(db: SqlDatabase) {
  return {
    hide: db.prepare('INSERT OR IGNORE INTO hidden (message, by) VALUES (?, ?)'),
    show: db.prepare('DELETE FROM hidden WHERE message = ?'),
    by: db.prepare('SELECT by FROM hidden WHERE message = ?').pluck(),
    setKind: db.prepare('UPDATE rows SET kind = ? WHERE id = ? AND kind = ?'),
    // The plus has SQLite go through the new rows, which are few, and not through all that is hidden.
    apply: db.prepare(
      `UPDATE rows SET kind = ${HIDDEN}
       WHERE place > ? AND kind = ${TEXT_ROW} AND +id IN (SELECT message FROM hidden)`,
    ),
  };
}
