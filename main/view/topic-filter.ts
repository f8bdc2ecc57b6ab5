/**
 * Computes the changes of one topic from those of the view. A topic numbers its own rows, so the renderer treats it
 * like a conversation.
 */
import type { TopicId } from '../../shared/model.ts';
import type { RowIndex } from '../../shared/view/row.ts';
import type { ViewDatabase } from './view-database.ts';
import type { TopicUpdate } from './view-messages.ts';

export class TopicFilter {
  readonly #topic: TopicId;
  readonly #rowsMax: number;
  /** The state at the last emitted change; null before the first. */
  #emitted: {
    readonly view: ViewDatabase;
    readonly rowCount: RowIndex;
    readonly shifts: number;
  } | null = null;

  /** `rowsMax`: the most rows in one change event. */
  constructor(topic: TopicId, rowsMax: number) {
    this.#topic = topic;
    this.#rowsMax = rowsMax;
  }

  /** The change since the last call. `changed`: the indexes of modified older rows, in the whole conversation. */
  changeOf(view: ViewDatabase, changed: readonly RowIndex[]): TopicUpdate {
    const topic = this.#topic;
    const emitted = this.#emitted;
    const rowCount = view.countIn(topic);
    const shifts = view.shiftsIn(topic);
    this.#emitted = { view, rowCount, shifts };
    const isRenumbered = emitted?.view !== view;
    const isShifted = !isRenumbered && emitted.shifts !== shifts;
    const emittedCount = isRenumbered || isShifted ? 0 : emitted.rowCount;
    const from = Math.max(emittedCount, rowCount - this.#rowsMax) + 1;
    const old = changed
      .filter((rowIndex) => view.rows(rowIndex, 1)[0]?.topic === topic)
      .map((rowIndex) => view.countIn(topic, rowIndex) + 1)
      .filter((position) => position < from)
      .flatMap((position) => view.rowsIn(topic, position, 1));
    const rows = [...old, ...view.rowsIn(topic, from, this.#rowsMax)];
    const isSkipping = !isRenumbered && !isShifted && from > emittedCount + 1;
    const skipped = isSkipping ? { first: emittedCount + 1, count: from - emittedCount - 1 } : null;
    return { topic, isRenumbered, isShifted, rowCount, rows, skipped };
  }
}
