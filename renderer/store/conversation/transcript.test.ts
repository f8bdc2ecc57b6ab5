import { expect, test } from 'vitest';
import { conversationOf, joinedRow, SAMPLE_NOW, status, textRow } from '../../testing/samples.ts';
import { conversationFromSnapshot } from './conversation.ts';
import { rowAt, totalRowCount } from './rows.ts';
import { transcriptOf } from './transcript.ts';
import type { Row } from '../../../shared/view/row.ts';

const HOUR_MS = 3_600_000;

function copied(...rows: readonly Row[]): string {
  const conversation = conversationFromSnapshot(conversationOf(rows), []);
  const all = Array.from({ length: totalRowCount(conversation) }, (_, i) =>
    rowAt(conversation, i + 1),
  );
  return transcriptOf(all, status(), SAMPLE_NOW + 24 * HOUR_MS);
}

test('several messages get names and times; a single one is only its text', () => {
  const one = textRow(1, { text: 'one **two**', writtenAt: SAMPLE_NOW });
  const code = textRow(2, { text: '```js\nf();\n```', writtenAt: SAMPLE_NOW + HOUR_MS });
  expect(copied(one)).toBe('one two');
  expect(copied(one, code, joinedRow(3, [3]))).toMatch(
    /^Ben Okafor, \d+:00.*, one two\nBen Okafor, \d+:00.*, f\(\);$/,
  );
});

test('each of several days begins with its date', () => {
  const rows = [0, 1, 24].map((hours, i) =>
    textRow(i + 1, { writtenAt: SAMPLE_NOW + hours * HOUR_MS }),
  );
  const lines = copied(...rows).split('\n');
  expect(lines.map((line) => line.replace(/.*, /, ''))).toEqual([
    'Yesterday',
    'message 1',
    'message 2',
    'Today',
    'message 3',
  ]);
});
