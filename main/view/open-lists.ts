/** Finds the lists that are neither closed nor over. It caches each list without its picks, until the list's row changes. */
import type { List } from '../../shared/record/list.ts';
import { isCurrentList } from '../../shared/view/events.ts';
import type { ListVersion } from '../../shared/view/query-results.ts';
import type { Row, RowIndex } from '../../shared/view/row.ts';

/** Shared by all views, so that a rebuilt view repeats no version. */
let lastVersion = 0;

export class OpenLists {
  readonly #readWithoutPicks: (rowIndex: RowIndex) => Row;
  readonly #known = new Map<RowIndex, ListVersion & { readonly list: List | undefined }>();

  constructor(readWithoutPicks: (rowIndex: RowIndex) => Row) {
    this.#readWithoutPicks = readWithoutPicks;
  }

  invalidate(changed: readonly RowIndex[]): void {
    for (const rowIndex of changed) this.#known.delete(rowIndex);
  }

  /** The first `limit` open ones among the lists at these row indexes. */
  among(rowIndexes: readonly RowIndex[], limit: number, now: number): ListVersion[] {
    const open: ListVersion[] = [];
    for (const rowIndex of rowIndexes) {
      const { id, list, version } = this.#known.get(rowIndex) ?? this.#read(rowIndex);
      if (list !== undefined && isCurrentList(list, now)) open.push({ id, version });
      if (open.length === limit) break;
    }
    return open;
  }

  #read(rowIndex: RowIndex) {
    const row = this.#readWithoutPicks(rowIndex);
    const list = row.kind === 'text' ? row.list : undefined;
    const known = { id: row.id, version: ++lastVersion, list };
    this.#known.set(rowIndex, known);
    return known;
  }
}
