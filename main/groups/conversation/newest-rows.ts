/** Caches the newest rows of one numbering: a few screens, so that a snapshot needs no further query. */
import type { Row, RowIndex } from '../../../shared/view/row.ts';
import type { RowChanges } from '../../view/view-messages.ts';

const CACHED_ROWS_MAX = 200;

export class NewestRows {
  /** During a catch-up the last row may be missing. The other rows then wait here until it arrives. */
  #received: readonly Row[] = [];

  /** Applies a change, and returns the last contiguous rows. */
  after({ isRenumbered, isShifted, rowCount, rows }: RowChanges): readonly Row[] {
    const candidates = isRenumbered || isShifted ? rows : [...this.#received, ...rows];
    const cached = lastRows(candidates, rowCount);
    const isNew = ({ rowIndex }: Row): boolean => rowIndex > rowCount - CACHED_ROWS_MAX;
    this.#received = cached.length === 0 ? candidates.filter(isNew) : cached;
    return cached;
  }
}

/** The last contiguous rows. Of two rows with the same index, the later one wins. */
function lastRows(candidateRows: readonly Row[], rowCount: RowIndex): readonly Row[] {
  const byRowIndex = new Map(candidateRows.map((row) => [row.rowIndex, row]));
  const rows: Row[] = [];
  for (let rowIndex = rowCount; rows.length < CACHED_ROWS_MAX; rowIndex -= 1) {
    const row = byRowIndex.get(rowIndex);
    if (row === undefined) break;
    rows.push(row);
  }
  return rows.reverse();
}
