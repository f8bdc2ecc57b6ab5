import { isDeepEqual } from './deep-equal.ts';
import { isDeepStrictEqual } from 'node:util';
import { expect, test } from 'vitest';

test("agrees with Node's isDeepStrictEqual on plain data", () => {
  const leaves = [null, undefined, 0, -0, Number.NaN, '0', false, [], {}];
  const values = leaves.flatMap((a) => [a, [a], { 0: a }, { a }, { a, b: [1] }, { b: [1], a }]);
  for (const a of values) {
    for (const b of structuredClone(values))
      expect(isDeepEqual(a, b)).toBe(isDeepStrictEqual(a, b));
  }
});
