import { expect, test } from 'vitest';
import { hashesDiffer } from '../protocol/hole-hash.ts';
import { acrossHoles, fillingsIn, holeAt, wholeAmong } from './holes.ts';
import { rangesWithout } from '../util/seq-ranges.ts';

const epoch = { number: 1, leader: 1 };

/** It mixes in the body alone, which is all that these entries differ in. */
const chainHash = acrossHoles((previous, { body }) =>
  Uint8Array.from({ length: 32 }, (_, at) => 1 + ((previous[at] * 31 + body[0] + at) % 255)),
);

function chain(bodies, first = 1, start = new Uint8Array(32).fill(1)) {
  let hash = start;
  return bodies.map((byte, at) => {
    const entry = { seq: first + at, epoch, kind: 'message', author: 'a', body: [byte] };
    return { ...entry, hash: (hash = chainHash(hash, entry)) };
  });
}

const LOG = chain([1, 2, 3, 4, 5, 6]);

function fill(holes, entries, { isTrusted = false, prevHash = LOG[entries[0].seq - 2].hash } = {}) {
  const own = LOG.map((one) => (holes.includes(one.seq) ? holeAt(one.seq, one) : one));
  const offer = { entries, isTrusted, prevHash };
  const found = fillingsIn(offer, new Map(own.map((one) => [one.seq, one])), chainHash);
  return found && found.map(({ seq }) => seq);
}

test('any member fills a hole with entries that lead to an own one', () => {
  expect(fill([3, 4], LOG.slice(2, 5))).toEqual([3, 4]);
  expect(fill([3, 4], LOG.slice(2, 4))).toEqual([3, 4]);
  expect(fill([2, 3, 4], LOG.slice(3, 5))).toEqual([4]);
});

test('only a signer fills a hole with entries that the chain does not prove', () => {
  expect(fill([3, 4], LOG.slice(2, 3))).toEqual([]);
  expect(fill([3, 4], LOG.slice(2, 3), { isTrusted: true })).toEqual([3]);
  const behindHole = { prevHash: holeAt(3, LOG[2]).hash };
  expect(fill([3, 4], [{ ...LOG[3], body: [99] }, LOG[4]], behindHole)).toEqual([]);
});

test('an entry of another history fills nothing, whoever sends it', () => {
  const forged = chain([99], 3, LOG[1].hash);
  expect(fill([3], forged, { isTrusted: true })).toBeNull();
  const behindHole = { prevHash: holeAt(2, LOG[1]).hash, isTrusted: true };
  expect(fill([3], [{ ...LOG[2], body: [99] }], behindHole)).toBeNull();
});

test('a hole shows no difference between two logs', () => {
  expect(hashesDiffer(LOG[1].hash, LOG[2].hash)).toBe(true);
  expect(hashesDiffer(holeAt(3, LOG[2]).hash, LOG[2].hash)).toBe(false);
  expect(hashesDiffer(LOG[2].hash, holeAt(3, LOG[2]).hash)).toBe(false);
});

test('a log gives what it has whole', () => {
  expect(
    rangesWithout(
      [[1, 9]],
      [
        [2, 3],
        [9, 12],
      ],
    ),
  ).toEqual([
    [1, 1],
    [4, 8],
  ]);
  expect(
    wholeAmong(
      [
        [2, 4],
        [7, 9],
      ],
      { commit: 7, holes: [[3, 3]] },
    ),
  ).toEqual([
    [2, 2],
    [4, 4],
    [7, 7],
  ]);
});
