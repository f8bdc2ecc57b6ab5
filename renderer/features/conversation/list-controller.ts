/**
 * Decides where the message list scrolls to, and when its row window (row-window.ts) changes. The browser scrolls the mounted rows
 * by itself: an IntersectionObserver asks for a batch when a spacer comes near, and a scroll event only compares numbers, unless the
 * viewport is about to leave the window.
 */
import { flushSync } from 'react-dom';
import { shallow } from 'zustand/shallow';
import type { RowIndex } from '../../../shared/view/row.ts';
import {
  MARGINS,
  nextWindow,
  rowInSpacer,
  showsSpacer,
  windowAt,
} from '../../store/conversation/row-window.ts';
import type { RowRange } from '../../store/conversation/rows.ts';
import { ListLayout, type Motion } from './list-layout.ts';

/** Distance from the end that still counts as being at the end, px. */
const END_THRESHOLD = 48;

/** Margin above the first missed message, px. It shows that there are earlier rows. */
export const MARGIN_ABOVE = 32;

/** The share of the viewport that Page Up and Page Down scroll, as in browsers. */
const PAGE = 0.875;

/** The list is at rest this long after it last moved. */
const REST_MS = 150;

/** Maximum number of consecutive renders to fill the viewport, because React throws after fifty nested updates. */
const PASSES_MAX = 16;

export type ScrollTarget =
  | { readonly kind: 'start' | 'end' | 'missed' }
  /** `offsetTop` is the row's distance from the top of the viewport, px; null centres it. */
  | {
      readonly kind: 'row';
      readonly rowIndex: RowIndex;
      readonly offsetTop: number | null;
      /** The part to centre in a row that is taller than the viewport. */
      readonly partIn?: (slot: Element) => Range | undefined;
    };

/** Where the user has left a list: at a row, or at its end when it had `total` rows. */
export type LeftAt =
  | Extract<ScrollTarget, { kind: 'row' }>
  | { readonly kind: 'end'; readonly total: number };

/** What React has rendered. */
interface ListContent {
  readonly range: RowRange;
  readonly total: number;
  /** The first missed message, until the user has read to the end. */
  readonly missed: RowIndex | null;
}

export interface ScrollState {
  readonly atEnd: boolean;
  readonly isMoving: boolean;
  /** The last row whose end is in or above the viewport; null while the list moves or is at its end. */
  readonly lastSeen: RowIndex | null;
}

interface ListOwner {
  readonly setRange: (range: RowRange) => void;
  readonly setState: (state: ScrollState) => void;
  readonly trackScreen: ((range: RowRange, isScrolling: boolean) => void) | undefined;
  readonly isTyping: () => boolean;
}

export class ListController {
  readonly #layout: ListLayout;
  readonly #owner: ListOwner;
  readonly #spacerObserver: IntersectionObserver;
  readonly #sizeObserver: ResizeObserver;
  readonly #listeners = new AbortController();
  #content: ListContent;
  /**
   * Where the list is going. A row or the first missed message stays the target until the user acts, because the rows around it may
   * yet load or resize.
   */
  #target: ScrollTarget | null;
  #hasLanded = false;
  #atEnd: boolean;
  #motion: Motion = 'rest';
  #isDragged = false;
  /** The margins stay empty at first, so that they don't delay the first paint. */
  #fillsMargins = false;
  #reported: ScrollState | null = null;
  #passes = 0;
  #zoom = devicePixelRatio;
  #frame = 0;
  #restTimer = setTimeout(() => this.#rest(), REST_MS);

  constructor(scroller: HTMLElement, content: ListContent, owner: ListOwner, start?: ScrollTarget) {
    this.#layout = new ListLayout(scroller);
    this.#owner = owner;
    this.#content = content;
    this.#atEnd = start === undefined;
    this.#target = start ?? { kind: content.missed === null ? 'end' : 'missed' };
    this.#spacerObserver = new IntersectionObserver(() => this.#fillMargins(), {
      root: scroller,
      rootMargin: `${100 * MARGINS.scrolling}% 0px`,
    });
    this.#sizeObserver = new ResizeObserver((entries) => {
      if (!this.#layout.isResized() && !entries.some(isOutdated)) return;
      // A second resize in one frame, as by the update, is an error to browsers while the list is observed.
      this.#sizeObserver.disconnect();
      this.#frame ||= requestAnimationFrame(() => this.#observeSizes());
      this.update();
    });
    this.#observeSizes();
    const options = { passive: true, signal: this.#listeners.signal };
    scroller.addEventListener('scroll', () => this.#onScroll(), options);
    scroller.addEventListener('touchstart', ({ target }) => this.#trackTouch(target), options);
    for (const type of ['wheel', 'pointerdown', 'keydown'])
      scroller.addEventListener(type, () => this.releaseTarget(), options);
  }

  close(): void {
    this.#spacerObserver.disconnect();
    this.#sizeObserver.disconnect();
    this.#listeners.abort();
    clearTimeout(this.#restTimer);
    cancelAnimationFrame(this.#frame);
  }

  /** Restores the scroll position and fills the viewport. Call it after each change of the rows, before the paint. */
  update(content = this.#content): void {
    const layout = this.#layout;
    const { missed, total } = this.#content;
    this.#content = content;
    if (content.total === 0 || layout.isHidden()) return;
    this.#trackScroll();
    const { distanceToEnd, height } = layout;
    layout.update(content.range, content.total, this.#motion);
    this.#frame ||= requestAnimationFrame(() => this.#observeSizes());
    // A batch above must not pull back a user who has just begun to scroll up.
    const hasEndChanged =
      content.total !== total ||
      layout.height !== height ||
      (content.missed !== missed && content.missed !== null) ||
      layout.distanceToEnd - distanceToEnd >= 1;
    if (this.#target?.kind === 'missed' && content.missed === null) this.#target = null;
    // Rows have left, so the target's index may be that of another row.
    if (this.#target?.kind === 'row' && content.total < total) this.releaseTarget();
    // It would otherwise count as being at its end with the last line cut.
    const hasEndComeNear = distanceToEnd > END_THRESHOLD && this.showsEnd();
    if ((this.#atEnd && hasEndChanged) || hasEndComeNear) this.#target ??= this.#targetAtEnd();
    const range = this.#scrollToTarget() ?? this.#windowFor(MARGINS.none);
    if (range === content.range) this.#land();
    else if (this.#passes++ < PASSES_MAX) this.#owner.setRange(range);
    if (this.#fillsMargins) this.#observeSpacers();
  }

  jump(target: ScrollTarget): void {
    // Hiding the overflow stops a fling, which would override the jump.
    if (this.#motion === 'gesture') this.#layout.scroller.style.overflowY = 'hidden';
    this.#motion = 'moving';
    this.#isDragged = false;
    this.#target = target;
    this.#hasLanded = false;
    this.#markMoving();
    this.update();
  }

  scrollByPages(pages: number): void {
    this.#layout.scroller.scrollTop += pages * PAGE * this.#layout.height;
  }

  /** Goes to the end, unless the list is following it already. */
  followEnd(): void {
    if (!this.#atEnd || this.#target?.kind === 'row') this.jump({ kind: 'end' });
  }

  /** Keeps the list in place through the next change of height. */
  leaveEnd(): void {
    this.#target = null;
    this.#atEnd = false;
  }

  releaseTarget(): void {
    if (this.#hasLanded) this.#target = null;
  }

  showsEnd(): boolean {
    const { distanceToEnd, range, total } = this.#layout;
    return range.to === total && distanceToEnd <= END_THRESHOLD;
  }

  anchorRow(): RowIndex | undefined {
    return this.#layout.anchor()?.rowIndex;
  }

  /** The target that leads back to the current position. */
  position(): ScrollTarget {
    const anchor = this.#layout.anchor();
    if (this.#atEnd || anchor === undefined) return { kind: 'end' };
    return { kind: 'row', rowIndex: anchor.rowIndex, offsetTop: anchor.top - this.#layout.top };
  }

  leftAt(): LeftAt {
    const position = this.position();
    return position.kind === 'row' ? position : { kind: 'end', total: this.#content.total };
  }

  /** The list follows its end, but not past a missed message. Missed messages don't move it while the user types. */
  #targetAtEnd(): ScrollTarget | null {
    const { missed, range } = this.#content;
    const isPast =
      missed === null ||
      missed < range.from ||
      (this.#layout.boxOf(missed)?.top ?? Infinity) < this.#layout.top;
    if (isPast) return { kind: 'end' };
    return this.#owner.isTyping() ? null : { kind: 'missed' };
  }

  /** Returns the window to render first, if the target is not mounted. */
  #scrollToTarget(): RowRange | null {
    if (this.#target === null || this.#motion === 'gesture') return null;
    const layout = this.#layout;
    const { offsetTop, rowIndex } = placeOf(this.#target, this.#content);
    const box = layout.boxOf(rowIndex);
    if (box === undefined) return windowAt(rowIndex, layout.total, layout.height);
    const height = box.bottom - box.top;
    const part =
      this.#target.kind === 'row' && height > layout.height
        ? this.#target.partIn?.(box.slot)
        : undefined;
    const centre =
      part === undefined
        ? height / 2
        : part.getBoundingClientRect().top - box.slot.getBoundingClientRect().top;
    const top = box.top - (offsetTop ?? layout.height / 2 - centre);
    // Stopping just short of the end would cut the last line, such as “Read by”, in half.
    const isNearEnd = layout.top + layout.distanceToEnd - top <= MARGIN_ABOVE;
    layout.scrollTo(isNearEnd ? Infinity : top);
    return null;
  }

  #land(): void {
    this.#passes = 0;
    this.#hasLanded = true;
    // The target waits for the end of the gesture, unless that scrolls.
    if (this.#motion === 'gesture' && this.#target !== null) return;
    if (this.#target?.kind === 'start' || this.#target?.kind === 'end') this.#target = null;
    this.#atEnd = this.showsEnd();
    this.#report();
  }

  #windowFor(margin: number): RowRange {
    const layout = this.#layout;
    const rowIndex = this.#target === null ? rowInSpacer(layout) : null;
    if (rowIndex === null) return nextWindow(layout, margin);
    const isEdge = rowIndex === 1 || rowIndex === layout.total;
    if (isEdge && this.#motion !== 'gesture')
      this.#target = { kind: rowIndex === 1 ? 'start' : 'end' };
    else layout.place(rowIndex);
    return windowAt(rowIndex, layout.total, layout.height);
  }

  /**
   * A ResizeObserver compares with the last frame, not with the last update. It would miss a size that was measured and is back within
   * one frame, as when “Sending” gives way to a tick, and that to “Read by”. A new observation always reports, before the paint.
   */
  #observeSizes(): void {
    this.#frame = 0;
    this.#sizeObserver.disconnect();
    for (const element of [this.#layout.scroller, this.#layout.rows])
      this.#sizeObserver.observe(element);
  }

  /** A new observation always reports after the next paint, so the margins fill by one batch per frame. */
  #observeSpacers(): void {
    this.#spacerObserver.disconnect();
    for (const spacer of this.#layout.spacers) this.#spacerObserver.observe(spacer);
  }

  #fillMargins(): void {
    if (this.#layout.isHidden()) return;
    this.#passes = 0;
    this.#trackScroll();
    const margin = this.#motion === 'rest' ? MARGINS.idle : MARGINS.scrolling;
    const range = this.#scrollToTarget() ?? this.#windowFor(margin);
    if (range !== this.#content.range) flushSync(() => this.#owner.setRange(range));
  }

  #onScroll(): void {
    this.#trackScroll();
    // The observer would report this only after a blank frame, and not at all if low rows keep a spacer within its margin.
    if (showsSpacer(this.#layout, MARGINS.least)) this.#fillMargins();
  }

  /** Listens on the touched element, which gets the touch's events even after its row has unmounted. */
  #trackTouch(target: EventTarget | null): void {
    const options = { passive: true, signal: this.#listeners.signal };
    for (const type of ['touchmove', 'touchend', 'touchcancel'])
      target?.addEventListener(type, this.#onTouch, options);
  }

  readonly #onTouch = ({ type }: Event): void => {
    const isDragged = type === 'touchmove';
    if (isDragged === this.#isDragged) return;
    this.#isDragged = isDragged;
    this.#motion = 'gesture';
    this.#markMoving();
  };

  /** Catches up with scrolling that this class has not caused. */
  #trackScroll(): void {
    const layout = this.#layout;
    const { scroller } = layout;
    // Safari reports positions beyond both ends while it bounces.
    const scrollTop = Math.max(0, Math.min(scroller.scrollTop, layout.scrollTopMax));
    const distance = scrollTop - layout.scrollTop;
    const isZoomed = this.#zoom !== devicePixelRatio;
    this.#zoom = devicePixelRatio;
    if (Math.abs(distance) < 1) return;
    layout.scrollTop = scrollTop;
    // Zooming and a taller viewport change `scrollTop` too.
    if (isZoomed || (this.#atEnd && scroller.clientHeight > layout.height)) return;
    this.releaseTarget();
    this.#atEnd = this.showsEnd();
    this.#markMoving();
  }

  #markMoving(): void {
    if (!this.#fillsMargins) this.#observeSpacers();
    this.#fillsMargins = true;
    if (this.#motion === 'rest') this.#motion = 'moving';
    clearTimeout(this.#restTimer);
    this.#restTimer = setTimeout(() => this.#rest(), REST_MS);
    this.#report();
  }

  #rest(): void {
    const layout = this.#layout;
    const { scrollTop } = layout;
    layout.scroller.style.overflowY = '';
    // After a long task, the timer can fire before a fling's next scroll event.
    if (this.#motion === 'gesture' && !layout.isHidden()) this.#trackScroll();
    if (this.#isDragged || layout.scrollTop !== scrollTop) return this.#markMoving();
    this.#fillsMargins = true;
    this.#motion = 'rest';
    this.update();
    this.#report();
  }

  #report(): void {
    const { boxes, height, top } = this.#layout;
    const [atEnd, isMoving] = [this.#atEnd, this.#motion !== 'rest'];
    const last = atEnd ? boxes.at(-1) : boxes.findLast(({ bottom }) => bottom <= top + height);
    const first = boxes.find(({ bottom }) => bottom > top);
    const range = { from: first?.rowIndex ?? 1, to: (first && last?.rowIndex) ?? 0 };
    this.#owner.trackScreen?.(range, isMoving && this.#target === null);
    const state = {
      atEnd,
      isMoving,
      lastSeen: atEnd || isMoving ? null : (last?.rowIndex ?? null),
    };
    if (!shallow(state, this.#reported)) this.#owner.setState(state);
    this.#reported = state;
  }
}

/** WebKit can report the height of a first layout, which the next one corrects. */
function isOutdated({ borderBoxSize: [size], target }: ResizeObserverEntry): boolean {
  return Math.abs((size?.blockSize ?? 0) - (target as HTMLElement).offsetHeight) >= 1;
}

/** A target as a row and its offset. An infinite offset scrolls as far as possible. */
function placeOf(target: ScrollTarget, { missed, total }: ListContent) {
  switch (target.kind) {
    case 'start':
      return { rowIndex: 1, offsetTop: Infinity };
    case 'end':
      return { rowIndex: total, offsetTop: -Infinity };
    case 'missed':
      return { rowIndex: Math.min(missed ?? total, total), offsetTop: MARGIN_ABOVE };
    case 'row':
      return { rowIndex: Math.min(target.rowIndex, total), offsetTop: target.offsetTop };
  }
}
