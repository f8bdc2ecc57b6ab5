/** Tests how “joined” rows are folded, and under which day they stand. */
import { expect, test } from 'vitest';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { conversationOf, joinedRow, keyOf, SAMPLE_NOW, textRow } from '../../testing/samples.ts';
import { conversationFromSnapshot } from './conversation.ts';
import { calendarTimeAt, collapsedJoinsAt } from './join-rows.ts';
import { latestTimestampsAbove } from './rows.ts';

const [YESTERDAY, TODAY] = [SAMPLE_NOW - DAY_MS, SAMPLE_NOW];

/** One row for each letter: a join or a text, today in lower case and yesterday in upper case. */
function conversationFrom(letters: string) {
  const rows = letters.split('').map((letter, index) => ({
    ...(letter.toLowerCase() === 'j' ? joinedRow(index + 1, [index + 1]) : textRow(index + 1)),
    writtenAt: letter === letter.toLowerCase() ? TODAY : YESTERDAY,
  }));
  return conversationFromSnapshot(conversationOf(rows), []);
}

test.each([
  ['jjt', [null, null, null]],
  ['jjjt', [[], [], [1, 2, 3], null]],
  ['tjjjj', [null, [], [], [], [2, 3, 4, 5]]],
  ['JJjjj', [null, null, [], [], [3, 4, 5]]],
])('three or more joins of one day share a line: %s', (letters, lines) => {
  const conversation = conversationFrom(letters);
  expect(lines.map((_, index) => collapsedJoinsAt(conversation, index + 1))).toEqual(
    lines.map((ids) => ids?.map((id) => keyOf(id)) ?? null),
  );
});

test('a join stands under the day of the greeting that follows it, so that the greeting is not late', () => {
  const conversation = conversationFrom('TjjTj');
  const times = [1, 2, 3, 4, 5].map((rowIndex) => calendarTimeAt(conversation, rowIndex));
  expect(times).toEqual([YESTERDAY, YESTERDAY, YESTERDAY, YESTERDAY, TODAY]);
  const range = { from: 4, to: 4, until: Infinity };
  expect(latestTimestampsAbove(conversation, range)).toEqual([YESTERDAY]);
});
