/** Tests of collapsing long texts. */
import { expect, test } from 'vitest';
import { foldText } from './message-text.tsx';

const lines = (count: number) => Array.from({ length: count }, (_, i) => `line ${i}`).join('\n');

test('a long text is collapsed at a line or word boundary, and a shorter one is left whole', () => {
  expect(foldText(lines(20))).toBe(lines(20));
  expect(foldText(lines(21))).toBe(lines(12));
  const words = 'word '.repeat(400);
  expect(foldText(words)).toMatch(/^(?:word )+word$/);
  expect(foldText(words).length).toBeGreaterThan(950);
  expect(foldText('x'.repeat(2_000))).toHaveLength(1_000);
});
