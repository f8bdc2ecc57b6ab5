import { expect, test } from 'vitest';
import { parseText } from '../../../shared/markup/parse-text.ts';
import { tableSourceOf } from '../../../shared/markup/tables.ts';
import { firstNodes, weightOf } from './first-nodes.ts';

test.each([
  ['a table', tableSourceOf(Array.from({ length: 200 }, (_, row) => [`${row}`, 'a', 'b']))],
  ['formulas', 'so $x^2$ holds\n'.repeat(100)],
])('%s can be cut near any weight, and is whole at its own', (_, text) => {
  const nodes = parseText(text);
  expect(weightOf(nodes)).toBeGreaterThan(800);
  expect(weightOf(firstNodes(nodes, 400))).toBeGreaterThanOrEqual(400);
  expect(weightOf(firstNodes(nodes, 400))).toBeLessThan(440);
  expect(firstNodes(nodes, weightOf(nodes))).toEqual(nodes);
});
