/** When rows leave the view, everything that is addressed by a row index stays with its message. */
import { expect, test } from 'vitest';
import { changeTo, conversationOf, textRow, textRows } from '../../testing/samples.ts';
import { applyEvent, INITIAL_STATE } from '../reducer.ts';
import { conversationFromSnapshot, finalRowAt, isPageComplete } from './conversation.ts';
import { windowAfter } from './row-window.ts';

const before = {
  ...INITIAL_STATE,
  conversation: conversationFromSnapshot(conversationOf(textRows(101, 600)), []),
  attention: {
    ...INITIAL_STATE.attention,
    ...{ lastSeenRow: 149, dividerIndex: 150, unreadCount: 451, hasMissedMessages: true },
  },
};

function without(removed) {
  const shift = { seq: 600, rowCount: 600 - removed.length, isShifted: true, removed };
  return applyEvent(before, { kind: 'rows-changed', payload: { ...changeTo(), ...shift } });
}

test('the row window and the unread divider stay with their messages', () => {
  const { attention, conversation } = without([1, 2, 3, 150, 160]);
  const idAt = (rowIndex) => finalRowAt(conversation, rowIndex)?.id;
  expect([idAt(attention.dividerIndex), attention.unreadCount]).toEqual(['m151', 449]);
  const range = windowAfter({ from: 200, to: 220 }, 205, before.conversation, conversation);
  expect([idAt(range.from), idAt(range.to)]).toEqual(['m200', 'm220']);
});

test('the divider goes with the last unread message', () => {
  const { attention } = without(textRows(150, 600).map(({ rowIndex }) => rowIndex));
  expect(attention).toMatchObject({ dividerIndex: null, unreadCount: 0, hasMissedMessages: false });
});

test('a page whose rows have moved is loaded again', () => {
  const moved = without([1]);
  expect(isPageComplete(moved.conversation, 2)).toBe(false);
  const loaded = { kind: 'rows-loaded', list: 'conversation', page: 2, rows: [textRow(201)] };
  expect(isPageComplete(applyEvent(moved, loaded).conversation, 2)).toBe(true);
});
