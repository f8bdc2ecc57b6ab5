/** Tests of the conversation cache: any arrival order, idempotence and bounded memory. */
import { describe, expect, test } from 'vitest';
import {
  changeTo,
  conversationOf,
  textRow,
  textRows,
  waitingMessage,
} from '../../testing/samples.ts';
import {
  conversationFromSnapshot,
  EMPTY_CONVERSATION,
  finalRowAt,
  isPageComplete,
  PAGE_SIZE,
  pageOf,
  PAGES_MAX,
  withRowsUpdate,
  withPendingMessages,
  withRows,
} from './conversation.ts';

/** A conversation of `rowCount` rows, none of them loaded. */
function long(rowCount: number) {
  return conversationFromSnapshot(conversationOf([], { rowCount, seq: rowCount }), []);
}

test('inserting rows is idempotent and independent of order', () => {
  const parts = [textRows(95, 105), textRows(1, 94), textRows(106, 106)];
  const once = parts.reduce(withRows, long(107));
  const again = [...parts, ...parts.toReversed()].reduce(withRows, long(107));
  expect(again).toEqual(once);
  expect(finalRowAt(once, 100)).toEqual(textRow(100));
  expect(finalRowAt(once, 107)).toBeUndefined();
});

test('a page is complete when all its rows up to the end are loaded', () => {
  const some = withRows(long(130), textRows(50, 130));
  expect([0, 1, 2].map((page) => isPageComplete(some, page))).toEqual([false, true, false]);
  expect(isPageComplete(withRows(some, textRows(1, 49)), 0)).toBe(true);
});

test.each([
  [1, 0],
  [PAGE_SIZE, 0],
  [PAGE_SIZE + 1, 1],
])('position %i is on page %i', (rowIndex, page) => {
  expect(pageOf(rowIndex)).toBe(page);
});

describe('pending messages', () => {
  const a = waitingMessage('a', { id: 'a' });
  const b = waitingMessage('b', { id: 'b' });

  test('keep their acceptance order until they have a position', () => {
    const both = withPendingMessages(EMPTY_CONVERSATION, [a, b]);
    expect(both.pending).toEqual([a, b]);
    const ordered = withPendingMessages(both, [{ ...b, provisionalSeq: 1 }]);
    expect(ordered.pending.map((one) => one.id)).toEqual(['b', 'a']);
    const moved = withPendingMessages(ordered, [
      { ...a, provisionalSeq: 1 },
      { ...b, provisionalSeq: 2 },
    ]);
    expect(moved.pending.map((one) => [one.id, one.provisionalSeq])).toEqual([
      ['a', 1],
      ['b', 2],
    ]);
  });

  test('a late accepted event does not erase the position', () => {
    const ordered = withPendingMessages(EMPTY_CONVERSATION, [{ ...a, provisionalSeq: 3 }]);
    expect(withPendingMessages(ordered, [a]).pending).toEqual([{ ...a, provisionalSeq: 3 }]);
  });

  test('are removed once final, and do not return', () => {
    const waiting = withPendingMessages(EMPTY_CONVERSATION, [a, b]);
    const final = withRowsUpdate(waiting, changeTo(textRow(1, { id: 'a' })));
    expect(final.pending).toEqual([b]);
    expect(withPendingMessages(final, [{ ...a, provisionalSeq: 1 }])).toBe(final);
  });
});

test('pages far from the viewport and from the end are evicted', () => {
  let conversation = { ...long(200 * PAGE_SIZE), viewport: 50 * PAGE_SIZE };
  for (let page = 0; page < 200; page += 1) {
    conversation = withRows(conversation, textRows(page * PAGE_SIZE + 1, (page + 1) * PAGE_SIZE));
  }
  expect(conversation.pages.size).toBe(PAGES_MAX);
  expect(finalRowAt(conversation, conversation.rowCount)).toBeDefined();
  expect(finalRowAt(conversation, 50 * PAGE_SIZE)).toBeDefined();
  expect(finalRowAt(conversation, 1)).toBeUndefined();
});
