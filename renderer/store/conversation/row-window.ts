/**
 * Decides the message list's *row window*: the range of rows that is mounted, between two spacers that stand in for all other
 * rows. Lengths are in px, and positions are measured from the top of the upper spacer. Pure.
 */
import type { RowIndex } from '../../../shared/view/row.ts';
import { type ConversationState, finalRowAt } from './conversation.ts';
import { type RowRange, totalRowCount } from './rows.ts';
import { loadedRow } from './references.ts';

/** Estimated height of a row: one line of text with the author's name. */
const ROW_ESTIMATE = 44;

/** Limits both spacers together. Browsers compute positions as 32-bit floats, which are inexact in a much taller list. */
const SPACERS_MAX = 2_000_000;

/** A spacer has the full estimate for this many rows, however long the history is. */
const UNSCALED_ROWS = 100;

/** A new window starts this far above its target, so that it has a whole line of an album. */
const ROWS_ABOVE = 3;
/** Rows that are mounted at once, on average. */
const BATCH = 8;
const BATCH_MIN = 4;
const BATCH_MAX = 12;
/** A list at rest is in no hurry, and a tap must not wait for its batch. */
const IDLE_BATCH_MAX = 6;

/** How far the window reaches beyond each edge of the viewport, in viewport heights. */
export const MARGINS = { none: 0, least: 0.25, scrolling: 1.75, idle: 3 } as const;

/** Limits a margin whose rows are low or hidden. */
const MARGIN_ROWS_MAX = 60;

export interface RowBox {
  readonly rowIndex: RowIndex;
  readonly top: number;
  readonly bottom: number;
}

export interface ListGeometry {
  readonly range: RowRange;
  /** One for each row of the range. */
  readonly boxes: readonly RowBox[];
  /** Rows in the conversation. */
  readonly total: number;
  /** The viewport's position and height. */
  readonly top: number;
  readonly height: number;
}

/** The estimated height of so many unmounted rows. */
export function spacerHeight(rows: number, total: number): number {
  const scaled = Math.round(rows * Math.min(ROW_ESTIMATE, SPACERS_MAX / total));
  return Math.max(scaled, Math.min(rows, UNSCALED_ROWS) * ROW_ESTIMATE);
}

/**
 * Whether the upper spacer may have this height instead of its estimate. Resetting it needs a write to `scrollTop`, which disturbs a
 * smooth scroll, so a moving list puts up with any height until the top is near.
 */
export function toleratesSpacer(height: number, estimate: number, isMoving: boolean): boolean {
  if (!isMoving || estimate === 0) return Math.abs(height - estimate) <= estimate / 8;
  return height >= Math.min(estimate / 4, UNSCALED_ROWS * ROW_ESTIMATE);
}

/** About one viewport of rows, starting just above this one. */
export function windowAt(rowIndex: RowIndex, total: number, height: number): RowRange {
  const from = Math.max(1, rowIndex - ROWS_ABOVE);
  return fitted({ from, to: from + rowsIn(height) }, total);
}

/** Moves a range so that it lies within the conversation. */
function fitted({ from, to }: RowRange, total: number): RowRange {
  const shift = Math.min(Math.max(0, 1 - from), total - to);
  return { from: Math.max(1, from + shift), to: to + shift };
}

function rowsIn(height: number): number {
  return Math.ceil(height / ROW_ESTIMATE);
}

/**
 * Adds a batch on each side where the window is short of `margin`, and drops the rows beyond the idle margin. A batch costs more with
 * each mounted row, so a scroll keeps only its own margin behind. Returns the same range if nothing is to be added and little to be dropped.
 */
export function nextWindow(geometry: ListGeometry, margin: number): RowRange {
  const { boxes, height, range, top, total } = geometry;
  const above = boxes.map((box) => top - box.top);
  const below = boxes.map((box) => box.bottom - top - height).toReversed();
  const isTravelling = margin === MARGINS.scrolling && showsSpacer(geometry, margin);
  const [least, most] = [margin * height, (isTravelling ? margin : MARGINS.idle) * height];
  const batchMax = margin === MARGINS.idle ? IDLE_BATCH_MAX : BATCH_MAX;
  const from = Math.max(1, range.from - growthOf(above, least, most, batchMax));
  const to = Math.min(total, range.to + growthOf(below, least, most, batchMax));
  const grows = from < range.from || to > range.to;
  return grows || boxes.length - (to - from + 1) > 2 * BATCH ? { from, to } : range;
}

/** Rows to add on one side; negative to drop. `reaches` is how far each row extends beyond the viewport there, outermost first. */
function growthOf(
  reaches: readonly number[],
  least: number,
  most: number,
  batchMax: number,
): number {
  const [outermost = 0] = reaches;
  if (outermost < 0) return Math.max(BATCH, rowsIn(-outermost));
  const outside = reaches.filter((reach) => reach >= 0).length;
  if (outermost < least && outside < MARGIN_ROWS_MAX)
    return Math.min(batchFor(least - outermost, reaches), batchMax);
  const distant = reaches.filter((reach) => reach >= most).length;
  return Math.min(0, BATCH - Math.max(distant, outside - MARGIN_ROWS_MAX));
}

/**
 * As many rows as fill `length`, judging by the mounted ones, and one to spare. A fling thus mounts a few rows in each frame, where a fixed
 * batch would leave some frames idle and give others two.
 */
function batchFor(length: number, reaches: readonly number[]): number {
  const rowHeight = ((reaches[0] ?? 0) - (reaches.at(-1) ?? 0)) / (reaches.length - 1);
  const rows = rowHeight > 0 ? Math.ceil(length / rowHeight) + 1 : BATCH;
  return Math.max(BATCH_MIN, rows);
}

/** Whether a part of the viewport, widened by `margin`, lies in a spacer. */
export function showsSpacer(
  { boxes, height, range, top, total }: ListGeometry,
  margin = 0,
): boolean {
  return (
    (range.from > 1 && top - margin * height < (boxes[0]?.top ?? 0)) ||
    (range.to < total && top + (1 + margin) * height > (boxes.at(-1)?.bottom ?? 0))
  );
}

/** The row for a viewport that is deep in a spacer or at its far end, as after a drag of the scrollbar. Otherwise null. */
export function rowInSpacer({ boxes, height, range, top, total }: ListGeometry): RowIndex | null {
  const start = boxes[0]?.top ?? 0;
  if (range.from > 1 && start - top > (top <= 0 ? 1 : 2) * height)
    return 1 + Math.floor(((range.from - 1) * Math.max(0, top)) / start);
  const rows = total - range.to;
  if (rows === 0) return null;
  const depth = top - (boxes.at(-1)?.bottom ?? 0);
  const spacer = spacerHeight(rows, total);
  // While a mounted row is in view this is an ordinary scroll, which must not skip rows that are taller than their estimate.
  if (depth > 0 && depth + height >= spacer) return total;
  return depth > height ? range.to + Math.ceil((rows * depth) / spacer) : null;
}

/**
 * The window after a change of the conversation. It moves with the row at `anchor`, whose index changes if it is pending and
 * earlier messages arrive, or if rows above it leave. A window at the end takes in a few new rows.
 */
export function windowAfter(
  range: RowRange,
  anchor: RowIndex,
  before: ConversationState,
  after: ConversationState,
): RowRange {
  const total = totalRowCount(after);
  const shift = indexAfter(anchor, before, after) - anchor;
  const moved = fitted({ from: range.from + shift, to: range.to + shift }, total);
  const keepsEnd = range.to === totalRowCount(before) && total - moved.to <= MARGIN_ROWS_MAX;
  // After a small shift, the rows above the inserted ones may still be in view.
  const from = shift <= BATCH ? Math.min(range.from, moved.from) : moved.from;
  return { from, to: keepsEnd ? total : moved.to };
}

function indexAfter(index: RowIndex, before: ConversationState, after: ConversationState) {
  const id = before.foldedPending.rows[index - before.rowCount - 1]?.id;
  if (id === undefined) return finalIndexAfter(index, before, after);
  const pending = after.foldedPending.rows.findIndex((row) => row.id === id);
  if (pending !== -1) return after.rowCount + pending + 1;
  for (let final = after.rowCount; final > before.rowCount; final -= 1)
    if (finalRowAt(after, final)?.id === id) return final;
  return index;
}

/** A row that has left is replaced by the next one that stays. */
function finalIndexAfter(index: RowIndex, before: ConversationState, after: ConversationState) {
  for (let next = index; next <= index + MARGIN_ROWS_MAX; next += 1) {
    const id = finalRowAt(before, next)?.id;
    if (id === undefined || finalRowAt(after, next)?.id === id) break;
    const moved = loadedRow(after, id);
    if (moved !== undefined) return moved.rowIndex;
  }
  return index;
}
