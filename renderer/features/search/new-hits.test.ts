/** Tests of searching messages that the last full-text search did not cover. */
import { expect, test } from 'vitest';
import { conversationOf, keyOf, status, textRow, waitingMessage } from '../../testing/samples.ts';
import { conversationFromSnapshot } from '../../store/conversation/conversation.ts';
import { findNewHits, isGoneSince } from './new-hits.ts';

const written = new Date(2026, 10, 23, 12).getTime();
const waiting = [
  waitingMessage('Who brings the **big** pot?', { writtenAt: written, author: keyOf(2) }),
  waitingMessage('The pot is here', { writtenAt: written }),
];
const state = {
  conversation: conversationFromSnapshot(conversationOf([]), waiting),
  referencedRows: new Map(),
  status: status(),
};

test.each([
  ['pot', [1, 0]],
  ['po big', [0]],
  ['"pot is"', [1]],
  ['from:ben', [0]],
  ['pot from:ann', [1]],
  ['pot after:2026-11-23 before:2026-11-24', [1, 0]],
  ['pot before:2026-11-23', []],
  ['lake', []],
  ['', []],
  ['#2', []],
])('%j finds %j', (query, found) => {
  const ids = findNewHits(state, query, 0).map(({ row }) => row.id);
  expect(ids).toEqual(found.map((index) => waiting[index]?.id));
});

test('from: finds a program by its name', () => {
  const rows = [textRow(1, { program: 'Alertmanager' }), textRow(2)];
  const conversation = conversationFromSnapshot(conversationOf(rows), []);
  const found = findNewHits({ ...state, conversation }, 'from:alert', 0);
  expect(found.map(({ row }) => row.id)).toEqual(['m1']);
});

test('finds messages that became final since the last search, newest first', () => {
  const rows = [1, 2, 3, 4].map((seq) => textRow(seq, { text: seq === 3 ? 'lake' : 'a pot' }));
  const conversation = conversationFromSnapshot(conversationOf(rows), waiting.slice(0, 1));
  const found = findNewHits({ ...state, conversation }, 'pot', 1).map(({ row }) => row.id);
  expect(found).toEqual([waiting[0]?.id, 'm4', 'm2']);
});

test('an indexed message with a pending edit is found by its new text only', () => {
  const rows = [textRow(1, { text: 'Friday at six', author: keyOf(1) })];
  const edit = waitingMessage('', {
    payload: { kind: 'edit', message: 'm1', text: 'Friday at seven' },
  });
  const conversation = conversationFromSnapshot(conversationOf(rows), [edit]);
  const found = (query) =>
    findNewHits({ ...state, conversation }, query, 1).map(({ row }) => row.text);
  expect([found('seven'), found('six')]).toEqual([['Friday at seven'], []]);
});

test('a hit disappears once its message is deleted or hidden, even by a pending record', () => {
  const rows = [1, 2, 3, 4].map((seq) => textRow(seq, { text: 'a pot', author: keyOf(1) }));
  const changes = [
    waitingMessage('', { payload: { kind: 'deletion', message: 'm1' } }),
    waitingMessage('', { payload: { kind: 'hiding', message: 'm2', isHidden: true } }),
    waitingMessage('', { payload: { kind: 'deletion', message: 'm3' }, author: keyOf(2) }),
  ];
  const now = rows.map((row) => (row.seq === 4 ? { ...row, kind: 'erased' as const } : row));
  const conversation = conversationFromSnapshot(conversationOf(now), changes);
  const gone = rows.map((row) => isGoneSince(conversation, { row, marks: [] }, {}));
  expect(gone).toEqual([true, true, false, true]);
});
