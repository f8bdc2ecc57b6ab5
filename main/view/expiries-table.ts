/** The rows whose messages will disappear, by their expiry. */
import type { SqlDatabase } from '#platform/sql';
import type { RowIndex } from '../../shared/view/row.ts';

export const EXPIRIES_LAYOUT = `
CREATE TABLE expiries (at INTEGER NOT NULL, place INTEGER NOT NULL, PRIMARY KEY (at, place)) STRICT, WITHOUT ROWID;
`;

export class ExpiriesTable {
  readonly #sql: ReturnType<typeof prepare>;
  /** No row expires earlier. Every query asks, so the answer must not need the database. */
  #next: number;

  constructor(db: SqlDatabase) {
    this.#sql = prepare(db);
    this.#next = this.#first();
  }

  add(rowIndex: RowIndex, expiresAt: number): void {
    this.#sql.add.run(expiresAt, rowIndex);
    this.#next = Math.min(this.#next, expiresAt);
  }

  /** The number of rows that are due, up to `limit`. */
  countDue(now: number, limit: number): number {
    return now < this.#next ? 0 : (this.#sql.count.get(now, limit) as number);
  }

  /** Removes the rows that are due from this table, and returns them. */
  takeDue(now: number): readonly RowIndex[] {
    if (now < this.#next) return [];
    const due = this.#sql.take.all(now) as RowIndex[];
    this.#next = this.#first();
    return due;
  }

  #first(): number {
    return (this.#sql.first.get() as number | null) ?? Infinity;
  }
}

function prepare(db: SqlDatabase) {
  return {
    add: db.prepare('INSERT INTO expiries (at, place) VALUES (?, ?)'),
    first: db.prepare('SELECT min(at) FROM expiries').pluck(),
    count: db
      .prepare('SELECT count(*) FROM (SELECT 1 FROM expiries WHERE at <= ? LIMIT ?)')
      .pluck(),
    take: db.prepare('DELETE FROM expiries WHERE at <= ? RETURNING place').pluck(),
  };
}
