/**
 * The table `spare_state`: a copy of the `state` row, which only salvage.ts reads. It always has the current keys, group and recovery state. Its
 * promise and commit index may lag, which is safe because a healed folder is treated as an old copy.
 */
import type { SqlDatabase } from '#platform/sql';
import { type RowCounts, stateChecksumOf, type StateRow } from './state-row.ts';

/** The copy's rowid, by which a reader of raw pages tells it from the original. */
export const SPARE_ROWID = 2;

/** The copy's checksum covers no row counts. */
export const SPARE_COUNTS: RowCounts = { pending: 0, known: 0 };

/** The most final entries by which the copy lags. Writing it with each of them would cost every transaction a page. */
const LAG_MAX = 16;

/** Runs inside the transactions of `LogDatabase`. */
export class SpareState {
  readonly #db: SqlDatabase;
  /** The copy's commit index; null if the copy is missing or outdated. */
  #mark: number | null;

  constructor(db: SqlDatabase) {
    this.#db = db;
    const mark = db.prepare('SELECT mark FROM spare_state').pluck().get();
    this.#mark = typeof mark === 'number' ? mark : null;
  }

  /** Call it when a column has changed that must not lag. */
  invalidate(): void {
    this.#mark = null;
  }

  /** Call it after the `state` row is written. */
  refresh(state: StateRow): void {
    if (this.#mark !== null && Math.abs(state.mark - this.#mark) <= LAG_MAX) return;
    this.#db.exec('DELETE FROM spare_state; INSERT INTO spare_state SELECT * FROM state');
    this.#db
      .prepare(`UPDATE spare_state SET rowid = ${SPARE_ROWID}, seal = ?`)
      .run(stateChecksumOf(state, SPARE_COUNTS));
    this.#mark = state.mark;
  }
}
