/** The list on a scroller that, like that of iOS, ignores writes to `scrollTop` during a drag or a fling. */
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { ListController } from './list-controller.ts';

/** Rows are much taller than their estimate, so the upper spacer runs out. */
const [ROW, SCREEN, TOTAL] = [150, 600, 60];

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function openList() {
  const scroller = document.createElement('div');
  scroller.innerHTML = `<div class="list-sizer"><div class="list-spacer"></div><div class="list-rows"></div><div class="list-spacer"></div></div>`;
  const [sizer, spacer, rows] = scroller.querySelectorAll('div');
  const px = (length) => Number.parseFloat(length) || 0;
  const system = { top: 0, isScrolling: false, lastLine: 0 };
  let content = { range: { from: 55, to: TOTAL }, total: TOTAL, missed: null };
  const topOf = (row) =>
    px(spacer.style.height) + px(spacer.style.marginTop) + (row - content.range.from) * ROW;
  Object.defineProperties(scroller, {
    clientHeight: { value: SCREEN },
    clientWidth: { value: 400 },
    scrollHeight: { get: () => px(sizer.style.height) },
    scrollTop: {
      get: () => system.top,
      set(top) {
        if (!system.isScrolling || scroller.style.overflowY === 'hidden') system.top = top;
      },
    },
  });
  rows.getBoundingClientRect = () => ({ height: rows.children.length * ROW + system.lastLine });
  function setRange(range) {
    content = { ...content, range };
    rows.replaceChildren();
    for (let row = range.from; row <= range.to; row += 1) {
      const slot = rows.appendChild(document.createElement('div'));
      slot.dataset.rowIndex = row;
      slot.getBoundingClientRect = () => ({ top: topOf(row), bottom: topOf(row + 1) });
    }
    list.update(content);
  }
  const list = new ListController(scroller, content, {
    trackScreen: () => undefined,
    setRange,
    setState: vi.fn(),
    isTyping: () => false,
  });
  onTestFinished(() => list.close());
  setRange(content.range);
  return {
    list,
    system,
    /** The viewport's distance from the top of the first row. */
    place: () => system.top - topOf(1),
    scrollUp: (most) => {
      const distance = Math.min(most, system.top);
      system.top -= distance;
      scroller.dispatchEvent(new Event('scroll'));
      return distance;
    },
    /** Returns the function that lifts the finger. */
    drag: () => {
      const touched = rows.lastChild;
      const fire = (type) => touched.dispatchEvent(new Event(type, { bubbles: true }));
      fire('touchstart');
      fire('touchmove');
      system.isScrolling = true;
      return () => fire('touchend');
    },
  };
}

test('dragging, holding and flinging reach the first row without a skip', () => {
  const { drag, place, scrollUp, system } = openList();
  let expected = place();
  for (let gesture = 0; gesture < 20; gesture += 1) {
    const lift = drag();
    for (let step = 0; step < 30; step += 1) {
      expected -= scrollUp(100);
      vi.advanceTimersByTime(step === 15 ? 1_000 : 16);
      if (step === 20) lift();
      expect(place()).toBe(expected);
    }
    system.isScrolling = false;
    vi.advanceTimersByTime(1_000);
  }
  expect(place()).toBe(0);
});

test('a jump stops a fling', () => {
  const { drag, list, place, scrollUp } = openList();
  drag()();
  scrollUp(300);
  list.jump({ kind: 'end' });
  expect(place()).toBe(TOTAL * ROW - SCREEN);
});

test('a line that appears at the end is shown whole, also while a row is the target', () => {
  const { list, place, system } = openList();
  list.jump({ kind: 'row', rowIndex: 57, offsetTop: 0 });
  system.lastLine = 18;
  list.update();
  expect(place()).toBe(TOTAL * ROW + 18 - SCREEN);
});

test('a line that goes and comes back within one frame is shown whole', () => {
  // As specified: an element is reported after `observe`, and if its size differs from the one reported last.
  const reported = new Map();
  let report;
  vi.stubGlobal(
    'ResizeObserver',
    class {
      observe = (element) => reported.set(element, reported.get(element));
      disconnect = () => reported.clear();
      constructor(callback) {
        report = callback;
      }
    },
  );
  onTestFinished(() => void vi.unstubAllGlobals());
  const paint = () => {
    vi.advanceTimersToNextFrame();
    for (const [element, before] of reported) {
      reported.set(element, element.getBoundingClientRect().height);
      if (reported.get(element) !== before) report([]);
    }
  };
  const { list, place, system } = openList();
  system.lastLine = 18;
  paint();
  system.lastLine = 0;
  list.update();
  system.lastLine = 18;
  paint();
  expect(place()).toBe(TOTAL * ROW + 18 - SCREEN);
});
