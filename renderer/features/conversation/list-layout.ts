/**
 * Measures the message list and sizes its spacers. It does the scroll anchoring, which Safari lacks: when rows above the viewport
 * mount, unmount or resize, the upper spacer absorbs the difference, and `scrollTop` stays.
 */
import { must } from '../../../shared/util/assert.ts';
import type { RowIndex } from '../../../shared/view/row.ts';
import {
  type ListGeometry,
  type RowBox,
  spacerHeight,
  toleratesSpacer,
} from '../../store/conversation/row-window.ts';
import type { RowRange } from '../../store/conversation/rows.ts';
import { rowIndexOf } from './text-selection.ts';

interface SlotBox extends RowBox {
  readonly slot: Element;
}

/** `gesture`: a finger drags the list, or has flung it. iOS then ignores or overrides a write to `scrollTop`. */
export type Motion = 'rest' | 'moving' | 'gesture';

/** Its fields are as of the last {@link ListLayout.update}, so reading them forces no layout. */
export class ListLayout implements ListGeometry {
  readonly scroller: HTMLElement;
  readonly rows: HTMLElement;
  readonly spacers: readonly [HTMLElement, HTMLElement];
  range: RowRange = { from: 1, to: 0 };
  boxes: readonly SlotBox[] = [];
  total = 0;
  height = 0;
  scrollTop = 0;
  scrollTopMax = 0;
  /** It has an explicit height, so that the browser does not clamp `scrollTop` between the removal of rows and the update. */
  readonly #sizer: HTMLElement;
  /** The space above the sizer, in a short conversation. */
  #inset = 0;
  #upperHeight = 0;
  #rowsHeight = 0;
  #placed: RowIndex | null = null;
  /** The viewport's place in the window. */
  #edges: DOMRect | null = null;

  constructor(scroller: HTMLElement) {
    const part = (selector: string): HTMLElement =>
      must(scroller.querySelector<HTMLElement>(selector), `the list has ${selector}`);
    this.scroller = scroller;
    this.#sizer = part('.list-sizer');
    this.rows = part('.list-rows');
    this.spacers = [part('.list-spacer:first-child'), part('.list-spacer:last-child')];
  }

  get top(): number {
    return this.scrollTop - this.#inset;
  }

  get distanceToEnd(): number {
    return this.scrollTopMax - this.scrollTop;
  }

  /** Undefined unless the row is in the window. */
  boxOf(rowIndex: RowIndex): SlotBox | undefined {
    return this.boxes[rowIndex - this.range.from];
  }

  /** The row that is kept in place: the first loaded one in the viewport, or else the nearest. */
  anchor(): SlotBox | undefined {
    const rest = this.boxes.filter(({ bottom }) => bottom > this.top);
    const loaded = rest.find(
      ({ slot, top }) =>
        top < this.top + this.height && slot.querySelector('.row-placeholder') === null,
    );
    return loaded ?? rest[0] ?? this.boxes.at(-1);
  }

  /** Makes the next update put this row at the top of the viewport. */
  place(rowIndex: RowIndex): void {
    this.#placed = rowIndex;
  }

  isHidden(): boolean {
    return this.scroller.clientWidth === 0;
  }

  isResized(): boolean {
    return (
      this.scroller.clientHeight !== this.height ||
      this.rows.getBoundingClientRect().height !== this.#rowsHeight
    );
  }

  /** Measures the mounted rows, and moves the anchor row back to where it was. */
  update(range: RowRange, total: number, motion: Motion): void {
    const boxes = this.#measure(range);
    const estimate = spacerHeight(range.from - 1, total);
    const drift = this.#driftIn(boxes, total < this.total);
    const absorbing = drift === null ? estimate : this.#upperHeight - drift;
    const absorbs =
      motion === 'gesture' || toleratesSpacer(absorbing, estimate, motion === 'moving');
    const upper = absorbs ? absorbing : estimate;
    const shift = upper - this.#upperHeight;
    this.boxes = boxes.map((box) => ({ ...box, top: box.top + shift, bottom: box.bottom + shift }));
    this.range = range;
    this.total = total;
    this.#placed = null;
    this.#upperHeight = upper;
    this.#rowsHeight = this.rows.getBoundingClientRect().height;
    const height = upper + this.#rowsHeight + spacerHeight(total - range.to, total);
    this.spacers[0].style.height = `${Math.max(0, upper)}px`;
    // A gesture can use the spacer up. The rows above the top are then out of reach until it ends.
    this.spacers[0].style.marginTop = `${Math.min(0, upper)}px`;
    this.#sizer.style.height = `${height}px`;
    const { clientHeight, scrollHeight } = this.scroller;
    this.height = clientHeight;
    this.scrollTopMax = Math.max(0, scrollHeight - clientHeight);
    this.#inset = Math.max(0, scrollHeight - Math.ceil(height));
    this.scrollTo(this.top + upper - absorbing + this.#trackTopEdge());
  }

  /** Moves the viewport as near to this position as it can go. */
  scrollTo(top: number): void {
    const scrollTop = Math.max(0, Math.min(top + this.#inset, this.scrollTopMax));
    if (Math.abs(scrollTop - this.scrollTop) < 1) return;
    this.scroller.scrollTop = scrollTop;
    this.scrollTop = this.scroller.scrollTop;
  }

  /** How far the upper edge alone has moved down, as when a banner appears. Scrolling by as much keeps the rows still on the screen. */
  #trackTopEdge(): number {
    const [before, now] = [this.#edges, this.scroller.getBoundingClientRect()];
    this.#edges = now;
    return before !== null && Math.abs(now.bottom - before.bottom) < 1 ? now.top - before.top : 0;
  }

  #measure({ from, to }: RowRange): readonly SlotBox[] {
    const origin = this.#sizer.getBoundingClientRect().top;
    return [...this.rows.children].flatMap((slot) => {
      const rowIndex = rowIndexOf(slot);
      if (rowIndex < from || rowIndex > to) return [];
      const { bottom, top } = slot.getBoundingClientRect();
      return { slot, rowIndex, top: top - origin, bottom: bottom - origin };
    });
  }

  /** How far the anchor row has moved down; null if it has left the window. */
  #driftIn(boxes: readonly SlotBox[], hasShrunk: boolean): number | null {
    const placed = boxes.find(({ rowIndex }) => rowIndex === this.#placed);
    if (placed !== undefined) return placed.top - this.top;
    const anchor = this.anchor();
    if (anchor === undefined) return null;
    // If the anchor's message has disappeared, the next row that stays keeps its place.
    const stays = ({ rowIndex, slot }: SlotBox): boolean =>
      rowIndex >= anchor.rowIndex && slot.isConnected;
    const before = (hasShrunk ? this.boxes.find(stays) : undefined) ?? anchor;
    // A pending row keeps its element, and a placeholder its index.
    const after =
      boxes.find(({ slot }) => slot === before.slot) ??
      boxes.find(({ rowIndex }) => rowIndex === before.rowIndex);
    return after === undefined ? null : after.top - before.top;
  }
}
