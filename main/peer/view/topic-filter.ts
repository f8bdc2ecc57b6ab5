/**
 * Computes the changes of one topic from those of the view. A topic numbers its own rows, so the renderer treats it
 * like a conversation.
 */
import type { TopicId } from '../../../shared/model.ts';
import type { Place } from '../../../shared/view/row.ts';
import type { ViewDatabase } from './view-database.ts';
import type { TopicChange } from './view-messages.ts';

export class TopicViewFilter {
  readonly #topic: TopicId;
  readonly #rowsMax: number;
  /** The state at the last emitted change; null before the first. */
  #told: { readonly view: ViewDatabase; readonly places: Place; readonly shifts: number } | null =
    null;

  /** `rowsMax`: rows per emitted change. */
  constructor(topic: TopicId, rowsMax: number) {
    this.#topic = topic;
    this.#rowsMax = rowsMax;
  }

  /** The change since the last call. `changed`: the places of modified older rows, in the whole conversation. */
  changeOf(view: ViewDatabase, changed: readonly Place[]): TopicChange {
    const [topic, told] = [this.#topic, this.#told];
    const [places, shifts] = [view.countIn(topic), view.shiftsIn(topic)];
    this.#told = { view, places, shifts };
    const isFresh = told?.view !== view;
    const isShifted = !isFresh && told.shifts !== shifts;
    const known = isFresh || isShifted ? 0 : told.places;
    const from = Math.max(known, places - this.#rowsMax) + 1;
    const old = changed
      .filter((place) => view.rows(place, 1)[0]?.topic === topic)
      .map((place) => view.countIn(topic, place) + 1)
      .filter((position) => position < from)
      .flatMap((position) => view.rowsIn(topic, position, 1));
    const rows = [...old, ...view.rowsIn(topic, from, this.#rowsMax)];
    const isSkipping = !isFresh && !isShifted && from > known + 1;
    const skipped = isSkipping ? { first: known + 1, count: from - known - 1 } : null;
    return { topic, isFresh, isShifted, places, rows, skipped };
  }
}
