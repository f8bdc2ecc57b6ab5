/** Tests of the displayed rows: messages, system notes, grouping and day boundaries. */
import { describe, expect, test } from 'vitest';
import type { Row } from '../../../shared/view/row.ts';
import {
  SAMPLE_NOW,
  conversationOf,
  foundedRow,
  joinedRow,
  keyOf,
  protocolRun,
  status,
  textRow,
  textRows,
  waitingMessage,
} from '../../testing/samples.ts';
import {
  conversationFromSnapshot,
  finalRowAt,
  PAGE_SIZE,
  PAGES_MAX,
  withRows,
} from './conversation.ts';
import {
  continuesAuthorRun,
  describeRow,
  describeProtocolSummary,
  latestTimestampsAbove,
  type SystemRowContent,
  rowAt,
  totalRowCount,
} from './rows.ts';

describe('system notes', () => {
  const { id, rowIndex, protocolEventsBefore, writtenAt, seq } = textRow(1);
  const base = {
    id,
    rowIndex,
    protocolEventsBefore: protocolEventsBefore,
    writtenAt: writtenAt,
    seq,
    author: keyOf(2),
  };
  const notes: readonly (readonly [Row, string])[] = [
    [foundedRow(), 'Ann started the group'],
    [joinedRow(2, [2]), 'Ben Okafor joined'],
    [joinedRow(2, [1, 3]), 'Ann and Chiara joined'],
    [joinedRow(2, [9]), 'Somebody new joined'],
    [
      { ...base, kind: 'group-name', name: 'Lake\nweekend' },
      'Ben Okafor named the group “Lake weekend”',
    ],
    [
      { ...base, kind: 'member-name', name: 'Ben', previousName: 'Benjamin' },
      'Benjamin is now called Ben',
    ],
    [{ ...base, kind: 'member-name', name: 'Ben', previousName: '' }, 'Somebody is now called Ben'],
  ];
  test.each(notes)('name the member (%#)', (row, words) => {
    expect(describeRow(status(), row as SystemRowContent)).toBe(words);
  });

  test.each([
    [protocolRun(4, 4), 'Chiara was elected · epoch 4'],
    [
      protocolRun(4, 9, { returnedVoters: [keyOf(1)], droppedVoters: [keyOf(2), keyOf(3)] }),
      '6 elections · Chiara was elected · epoch 4 · Ann is back · Ben Okafor and Chiara are away',
    ],
    [protocolRun(4, 5, { formerLeaders: [2] }), /^Ben Okafor led · Chiara was elected · epoch 4$/],
    [
      protocolRun(4, 9, { formerLeaders: [1, 2] }),
      '6 elections · Ann led · Ben Okafor led · Chiara',
    ],
    [{ ...protocolRun(4, 4), elections: 0, leader: null }, /same people/],
  ])('summarise protocol events (%#)', (run, words) => {
    expect(describeProtocolSummary(status(), run)).toMatch(words);
  });
});

test('pending messages follow final ones, and pending deletions already apply', () => {
  const waiting = [
    waitingMessage('a', { id: 'a', provisionalSeq: 1 }),
    waitingMessage('', { payload: { kind: 'deletion', message: 'm2' }, author: keyOf(2) }),
    waitingMessage('b', { id: 'b' }),
  ];
  const conversation = conversationFromSnapshot(conversationOf(textRows(1, 2)), waiting);
  const rows = Array.from({ length: totalRowCount(conversation) + 1 }, (_, i) => {
    const row = rowAt(conversation, i + 1);
    if (row.kind !== 'message') return row.kind;
    return [row.state, row.content.kind === 'text' ? row.content.text : row.content.kind];
  });
  expect(rows).toEqual([
    ['final', 'message 1'],
    ['final', 'erased'],
    ['awaiting-quorum', 'a'],
    ['in-flight', 'b'],
    'placeholder',
  ]);
});

describe('groups of rows', () => {
  const conversation = conversationFromSnapshot(
    conversationOf([
      ...textRows(1, 2),
      textRow(3, { author: keyOf(3) }),
      textRow(4, { author: keyOf(3), writtenAt: SAMPLE_NOW + 3_600_000 }),
      joinedRow(5, [3]),
      textRow(6, { author: keyOf(3) }),
      ...[7, 8].map((seq) => textRow(seq, { author: keyOf(3), program: 'CI' })),
    ]),
    [],
  );
  test.each([
    [1, false],
    [2, true],
    [3, false],
    [4, false],
    [5, false],
    [6, false],
    [7, false],
    [8, false],
  ])('row %i continues the group: %s', (rowIndex, expected) => {
    const above = rowIndex === 1 ? null : rowAt(conversation, rowIndex - 1);
    expect(continuesAuthorRun(rowAt(conversation, rowIndex), above)).toBe(expected);
  });
});

describe('the latest timestamp above a row', () => {
  const at = (day: number) => ({ writtenAt: SAMPLE_NOW + day * 86_400_000 });
  const rows = [textRow(1, at(1)), textRow(2, at(3)), textRow(501, at(2))];
  const waiting = [
    waitingMessage('a', { ...at(4), provisionalSeq: 1 }),
    waitingMessage('b', at(2)),
  ];
  const conversation = conversationFromSnapshot(conversationOf(rows), waiting);

  test.each([
    [1, [0, 1, 3]],
    [2, [1, 3]],
    // The rows in between are not loaded.
    [501, [3, 3, 4]],
    [503, [4]],
  ])('from row %i', (from, days) => {
    const times = days.map((day) => (day === 0 ? 0 : at(day).writtenAt));
    const range = { from, to: from + days.length - 1, until: Infinity };
    expect(latestTimestampsAbove(conversation, range)).toEqual(times);
  });

  test('includes evicted pages', () => {
    const pages = Array.from({ length: PAGES_MAX + 5 }, (_, page) =>
      textRow(1_000 + page * PAGE_SIZE),
    );
    const later = withRows({ ...conversation, rowCount: 9_000, viewport: 5_000 }, pages);
    expect(finalRowAt(later, 2)).toBeUndefined();
    const range = { from: 900, to: 900, until: Infinity };
    expect(latestTimestampsAbove(later, range)).toEqual([at(3).writtenAt]);
  });

  test.each([8.64e15, 2 ** 53])('ignores future timestamps: %d', (writtenAt) => {
    const ahead = withRows(conversation, [textRow(3, { writtenAt })]);
    const until = at(4).writtenAt;
    for (const from of [4, 500]) {
      expect(latestTimestampsAbove(ahead, { from, to: from, until })).toEqual([at(3).writtenAt]);
    }
  });
});

test('a row keeps its identity when other pages load, so it is not re-rendered', () => {
  const before = { ...conversationFromSnapshot(conversationOf(textRows(1, 2)), []), rowCount: 900 };
  const after = withRows(before, textRows(500, 501));
  expect(rowAt(after, 500).kind).toBe('message');
  expect(rowAt(after, 2)).toBe(rowAt(before, 2));
});

test('a line of several joins names only the uninvited person as such', () => {
  const members = status().members.map((one) => (one.id === 3 ? { ...one, uninvited: true } : one));
  expect(describeRow(status({ members }), joinedRow(2, [1, 3]))).toBe(
    'Ann joined · Chiara joined, and nobody has invited them',
  );
});
