/**
 * Reply counts and threads, read from the column `reply_to` of the rows. A deleted reply loses its link, as its record does in the log,
 * so that a rebuilt view has the same threads.
 */
import type { SqlDatabase } from '#platform/sql';
import type { Seq } from '../../shared/model.ts';
import type { RowIndex } from '../../shared/view/row.ts';
import { TEXT_ROW } from './stored-row.ts';

export const REPLIES_LAYOUT = `
CREATE INDEX replies ON rows (reply_to, kind) WHERE reply_to IS NOT NULL;
`;

export class RepliesIndex {
  readonly #sql: ReturnType<typeof prepare>;

  constructor(db: SqlDatabase) {
    this.#sql = prepare(db);
  }

  /** The number of direct replies that are neither deleted nor hidden. */
  countOf(message: Uint8Array): number {
    return this.#sql.count.get(message) as number;
  }

  /** The row that a message replies to, if there is one. */
  parentOf(message: Uint8Array): RowIndex | null {
    return (this.#sql.parent.get(message) as RowIndex | undefined) ?? null;
  }

  /** The newest `limit` direct and indirect replies with a seq below `before`. */
  threadOf(root: Uint8Array, before: Seq, limit: number): readonly RowIndex[] {
    return this.#sql.thread.all(root, root, before, limit) as RowIndex[];
  }
}

function prepare(db: SqlDatabase) {
  return {
    count: db
      .prepare(`SELECT count(*) FROM rows WHERE reply_to = ? AND kind = ${TEXT_ROW}`)
      .pluck(),
    parent: db
      .prepare('SELECT place FROM rows WHERE id = (SELECT reply_to FROM rows WHERE id = ?)')
      .pluck(),
    // Authors choose their ids, so replies can form a cycle. UNION ends it.
    thread: db
      .prepare(
        `WITH RECURSIVE thread (id) AS (
           SELECT ? UNION SELECT rows.id FROM thread JOIN rows ON reply_to = thread.id
         )
         SELECT place FROM thread CROSS JOIN rows USING (id)
         WHERE id != ? AND seq < ? ORDER BY place DESC LIMIT ?`,
      )
      .pluck(),
  };
}
