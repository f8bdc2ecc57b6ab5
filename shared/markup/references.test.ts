/** Mentions and message references. */
import { parseText } from './parse-text.ts';
import { withReferences } from './references.ts';
import type { TextNode } from './text-node.ts';
import { expect, test } from 'vitest';

const mentions = [
  { name: 'Ben', who: 'ben' },
  { name: 'Ben (O.)', who: 'other' },
  { name: 'Anna-Lena /\\^$*+?[1]{2}|', who: 'anna' },
  { name: 'all', who: null },
  { name: '小明', who: 'ming' },
];

function referencesIn(nodes: readonly TextNode[]): readonly (string | number | null)[] {
  return nodes.flatMap((node) => {
    if (typeof node === 'string') return [];
    if (node.tag === 'number') return [node.seq ?? 0];
    return node.tag === 'mention' ? [node.who ?? null] : referencesIn(node.children);
  });
}

test.each<[string, readonly (string | number | null)[]]>([
  ['see #1042, and **#7**', [1042, 7]],
  ['> #3\n\n(#4)', [3, 4]],
  ['@Ben (O.) and @Ben: @all', ['other', 'ben', null]],
  ['#1042を見て、第#7。请@小明看一下', [1042, 7, 'ming']],
  ['> @Ben, see #3', [3]],
  ['and @Anna-Lena /\\^$*+?[1]{2}|, too', ['anna']],
  ['@Benny ben@all #0 #12a a#1 ##2 https://a.example/#5 `#6 @Ben`', []],
])('%s', (text, found) => {
  const nodes = withReferences(parseText(text), mentions);
  expect(referencesIn(nodes)).toEqual(found);
  expect(textIn(nodes)).toBe(textIn(parseText(text)));
});

function textIn(nodes: readonly TextNode[]): string {
  return nodes.map((node) => (typeof node === 'string' ? node : textIn(node.children))).join('');
}

test('a reference may be typed in full-width characters', () => {
  expect(withReferences(['＃１２を見て'], [])).toEqual([
    { tag: 'number', children: ['＃１２'], seq: 12 },
    'を見て',
  ]);
});
