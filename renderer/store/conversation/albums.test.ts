/** Tests of album layout. */
import { expect, test } from 'vitest';
import { conversationOf, keyOf, textRow } from '../../testing/samples.ts';
import { tilesIn } from './albums.ts';
import { conversationFromSnapshot } from './conversation.ts';

const file = {
  digest: '07'.repeat(32),
  size: 9,
  media: 'picture',
  width: 3,
  height: 2,
  name: 'a.jpg',
  thumbnail: new Uint8Array(0),
} as const;

/** Notation: the line's length, `›` if more pictures follow in the line, and the column. */
function tiles(...texts: readonly (string | null)[]): readonly string[] {
  const rows = texts.map((text, i) =>
    textRow(i + 1, { author: keyOf(2), text: text ?? '', ...(text !== 'words' && { file }) }),
  );
  const conversation = conversationFromSnapshot(conversationOf(rows), []);
  const range = { from: 1, to: rows.length, isApart: () => false };
  return tilesIn(conversation, range).map(({ column, columns, isOpen }) =>
    columns === 1 ? 'alone' : `${columns} ${isOpen ? '› ' : ''}${column}`,
  );
}

test('consecutive pictures are laid out side by side', () => {
  expect(tiles(null)).toEqual(['alone']);
  expect(tiles('words', 'our trip', null, 'words', null)).toEqual([
    ...['alone', '2 › 0', '2 1', 'alone', 'alone'],
  ]);
  expect(tiles(null, null, null, null, null)).toEqual([
    ...['2 › 0', '2 1', '3 › 0', '3 › 1', '3 2'],
  ]);
  expect(tiles(null, null, 'another trip', null)).toEqual(['2 › 0', '2 1', '2 › 0', '2 1']);
});
