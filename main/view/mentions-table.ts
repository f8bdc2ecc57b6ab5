/**
 * Indexes the messages by the persons whom they mention. A mention that an edit removes stays here, so a reader checks the row. The entries
 * of a deleted message go with it.
 */
import type { SqlDatabase } from '#platform/sql';
import type { Mention, PersonKey } from '../../shared/model.ts';
import type { RowIndex } from '../../shared/view/row.ts';
import { isBy, keyBytes } from './stored-row.ts';

/** `thread` is the message's root, or its own id. An empty `person` stands for everybody. */
export const MENTIONS_LAYOUT = `
CREATE TABLE mentions (
  place INTEGER NOT NULL, person BLOB NOT NULL, thread BLOB NOT NULL, PRIMARY KEY (place, person)
) STRICT, WITHOUT ROWID;
CREATE INDEX mentions_of ON mentions (person, place);
CREATE INDEX mentions_in ON mentions (thread, person);
`;

export class MentionsTable {
  readonly #sql: ReturnType<typeof prepare>;

  constructor(db: SqlDatabase) {
    this.#sql = prepare(db);
  }

  /** Adds the mentions in a message or in an edit of it, if `author` has written that message. */
  add(message: Uint8Array, author: PersonKey, mentions: readonly Mention[]): void {
    for (const { who } of mentions)
      this.#sql.add.run(who === null ? null : keyBytes(who), message, keyBytes(author));
  }

  remove(rowIndex: RowIndex): void {
    this.#sql.remove.run(rowIndex);
  }

  /** The newest `limit` rows above a row index in which others may mention a person, the newest first. */
  newestOf(person: PersonKey, before: RowIndex, limit: number): readonly RowIndex[] {
    return this.#sql.newest.all({ person: keyBytes(person), before, limit }) as RowIndex[];
  }
}

function prepare(db: SqlDatabase) {
  const newestOf = (person: string): string =>
    `SELECT * FROM (
       SELECT place FROM mentions CROSS JOIN rows USING (place)
       WHERE person = ${person} AND place < @before AND NOT ${isBy('@person')} ORDER BY place DESC LIMIT @limit)`;
  return {
    add: db.prepare(
      `INSERT OR IGNORE INTO mentions (place, person, thread)
       SELECT place, coalesce(?, x''), coalesce(thread, id) FROM rows WHERE id = ? AND ${isBy('?')}`,
    ),
    remove: db.prepare('DELETE FROM mentions WHERE place = ?'),
    newest: db
      .prepare(`${newestOf('@person')} UNION ${newestOf("x''")} ORDER BY place DESC LIMIT @limit`)
      .pluck(),
  };
}
