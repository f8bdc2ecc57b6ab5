/** Tests that the row window covers the viewport, stays bounded, and comes to rest. */
import { expect, test } from 'vitest';
import {
  changeTo,
  conversationOf,
  textRow,
  textRows,
  waitingMessage,
} from '../../testing/samples.ts';
import { conversationFromSnapshot, withRowsUpdate } from './conversation.ts';
import {
  type ListGeometry,
  MARGINS,
  nextWindow,
  rowInSpacer,
  showsSpacer,
  spacerHeight,
  toleratesSpacer,
  windowAfter,
  windowAt,
} from './row-window.ts';
import type { RowRange } from './rows.ts';

const TOTAL = 1_000;
const HEIGHT = 600;

function geometry(range: RowRange, top: number, rowHeight = 44): ListGeometry {
  const boxes = Array.from({ length: range.to - range.from + 1 }, (_, at) => {
    const rowIndex = range.from + at;
    return { rowIndex, top: (rowIndex - 1) * rowHeight, bottom: rowIndex * rowHeight };
  });
  return { range, boxes, total: TOTAL, top, height: HEIGHT };
}

test.each([10, 26, 70, 900])(
  'rows of %i px fill the margins, which then stay as they are',
  (px) => {
    const next = (range: RowRange) => nextWindow(geometry(range, 500 * px, px), MARGINS.idle);
    let range = windowAt(500, TOTAL, HEIGHT);
    for (let batch = 0; batch < 20; batch++) range = next(range);
    expect(next(range)).toBe(range);
    expect(501 - range.from).toBeGreaterThanOrEqual(Math.min(59, (3 * HEIGHT) / px));
    expect(range.to - range.from).toBeLessThan(200);
  },
);

test.each([-200, 200])(
  'scrolling by %i px a frame shows no spacer, and drops rows behind',
  (step) => {
    let range = { from: 470, to: 540 };
    for (let top = 22_000; top > 0 && top < 44 * TOTAL - HEIGHT; top += step) {
      expect(showsSpacer(geometry(range, top))).toBe(false);
      range = nextWindow(geometry(range, top), MARGINS.scrolling);
      expect(range.to - range.from).toBeLessThan(75);
    }
  },
);

test('a fling mounts no more rows in a frame than it passes, and one to spare', () => {
  const [step, px] = [400, 100];
  let range = { from: 489, to: 518 };
  for (let top = 500 * px - step; top > 400 * px; top -= step) {
    const next = nextWindow(geometry(range, top, px), MARGINS.scrolling);
    expect(range.from - next.from).toBeLessThanOrEqual(step / px + 1);
    expect(showsSpacer(geometry(next, top - step, px), MARGINS.least)).toBe(false);
    range = next;
  }
});

test('a viewport deep in a spacer gets the row of its position', () => {
  const tops = [0, 4_400, 21_500, 22_000, 35_200, 44 * TOTAL - HEIGHT];
  const rows = tops.map((top) => rowInSpacer(geometry({ from: 500, to: 520 }, top)));
  expect(rows).toEqual([1, 101, null, null, 800, TOTAL]);
});

test('a spacer for millions of rows can be laid out, and leaves room to scroll near the start', () => {
  expect([0, 10, 5e6].map((rows) => spacerHeight(rows, 5e6))).toEqual([0, 440, 2_000_000]);
});

test('a moving list resets the upper spacer only near the top', () => {
  expect(toleratesSpacer(20_000, 40_000, true)).toBe(true);
  expect(toleratesSpacer(20_000, 40_000, false)).toBe(false);
  expect(toleratesSpacer(-5, 400, true)).toBe(false);
  expect(toleratesSpacer(30, 0, true)).toBe(false);
});

test('a window at the end takes in a few new rows, but not a whole history', () => {
  const before = conversationFromSnapshot(conversationOf(textRows(1, 20)), []);
  const after = (last: number) =>
    windowAfter({ from: 5, to: 20 }, 8, before, withRowsUpdate(before, changeTo(textRow(last))));
  expect([after(22).to, after(5_000).to]).toEqual([22, 20]);
});

test('the window stays with a pending row when the history arrives above it', () => {
  const before = conversationFromSnapshot(conversationOf([]), [waitingMessage('recent')]);
  const after = withRowsUpdate(before, changeTo(textRow(5_000)));
  expect(windowAfter({ from: 1, to: 1 }, 1, before, after)).toEqual({ from: 5_001, to: 5_001 });
});

test('a scroll to the end of a short spacer skips none of its rows', () => {
  expect(rowInSpacer(geometry({ from: 980, to: 998 }, 44 * TOTAL - HEIGHT))).toBeNull();
  expect(rowInSpacer(geometry({ from: 3, to: 20 }, 0))).toBeNull();
});
