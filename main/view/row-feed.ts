/**
 * Computes what has changed in a view's rows since the last call: in all of them, or in those of a filter. A filter numbers its own rows, so
 * the renderer treats it like a conversation.
 */
import type { PersonKey, Seq } from '../../shared/model.ts';
import {
  isThreadFilter,
  passesFilter,
  type RowFilter,
  type RowIndex,
} from '../../shared/view/row.ts';
import type { ViewDatabase } from './view-database.ts';
import type { RowChanges } from './view-messages.ts';

/** The most new rows in one change: a few screens. */
const EMITTED_ROWS_MAX = 200;

interface FeedStep {
  readonly view: ViewDatabase;
  /** The indexes of modified older rows, in the whole conversation. */
  readonly changed: readonly RowIndex[];
  /** The view is behind the commit index, so new rows are only counted. */
  readonly isBehind: boolean;
  readonly selfPerson: PersonKey;
  /** See `LogChunk.unreadAfterSeq`. */
  readonly unreadAfterSeq: Seq;
}

interface Emitted {
  readonly view: ViewDatabase;
  readonly shifts: number | string;
  readonly rowCount: RowIndex;
  /** Rows up to this position were emitted, or skipped as too old. */
  readonly upTo: RowIndex;
  /** Messages up to this index in the whole conversation were emitted or counted as skipped. */
  readonly countedUpTo: RowIndex;
}

export class RowFeed<Filter extends RowFilter | undefined> {
  readonly filter: Filter;
  #emitted: Emitted | null = null;

  constructor(filter: Filter) {
    this.filter = filter;
  }

  /** `ofAll` is the same step's change of all rows. While the filter leaves out none of them, no row is read twice. */
  changeOf(step: FeedStep, ofAll?: RowChanges): RowChanges {
    const { changed, isBehind, view } = step;
    const filter: RowFilter | undefined = this.filter;
    const before = this.#emitted?.view === view ? this.#emitted : null;
    const rowCount = filter === undefined ? view.rowCount : view.countIn(filter);
    const shifts = filter === undefined ? 0 : view.shiftsIn(filter);
    const isShifted = before !== null && before.shifts !== shifts;
    const upTo = before === null || isShifted ? 0 : before.upTo;
    const countedUpTo = view.rowCount;
    this.#emitted = { view, shifts, rowCount, upTo: isBehind ? upTo : rowCount, countedUpTo };
    if (before !== null && !isShifted && rowCount === ofAll?.rowCount) return ofAll;
    const from = isBehind ? rowCount + 1 : Math.max(upTo, rowCount - EMITTED_ROWS_MAX) + 1;
    const old = changed.flatMap((rowIndex) => {
      const position = filter === undefined ? rowIndex : view.countIn(filter, rowIndex) + 1;
      const [row] = position < from ? view.rows(rowIndex, 1) : [];
      if (row === undefined || filter === undefined) return row ?? [];
      return passesFilter(filter, row) ? view.atPosition(filter, row, position) : [];
    });
    const added = from > rowCount ? [] : view.rowsIn(filter, from, EMITTED_ROWS_MAX);
    const skipped =
      before === null || from <= upTo + 1 ? null : this.#skipped(step, before, added[0]?.seq);
    const removed = isShifted ? this.#removed(step, before) : null;
    return {
      isRenumbered: before === null,
      isShifted,
      ...(removed && { removed }),
      rowCount,
      rows: [...old, ...added],
      skipped,
    };
  }

  /** The former positions of the rows that have left. Null unless they explain the whole shift. */
  #removed({ changed, view }: FeedStep, before: Emitted): readonly RowIndex[] | null {
    const filter: RowFilter | undefined = this.filter;
    if (filter === undefined || isThreadFilter(filter)) return null;
    const older = [...new Set(changed)].filter((rowIndex) => rowIndex <= before.countedUpTo);
    const left = view.rowsThatLeft(filter, older).toSorted((a, b) => a - b);
    if (view.countIn(filter, before.countedUpTo + 1) + left.length !== before.rowCount) return null;
    if (left.length === 0) return null;
    return left.map((rowIndex, at) => view.countIn(filter, rowIndex) + at + 1);
  }

  /** The new messages by others before the first emitted row, which has the seq `until`. A thread has no unread divider, and needs none. */
  #skipped(step: FeedStep, { countedUpTo }: Emitted, until?: Seq): RowChanges['skipped'] {
    const { selfPerson, unreadAfterSeq, view } = step;
    const filter: RowFilter | undefined = this.filter;
    if (isThreadFilter(filter)) return null;
    const after = Math.max(countedUpTo, view.rowIndexOf(unreadAfterSeq + 1) - 1);
    const before = until === undefined ? view.rowCount + 1 : view.rowIndexOf(until);
    return view.messagesBetween({ after, before }, selfPerson, filter);
  }
}
