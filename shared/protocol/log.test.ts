/** The in-memory log tail: positions, truncation, voter sets, each author's last message, and eviction. */
import { Log } from './log.ts';
import {
  chain,
  durable,
  epoch,
  hashZero,
  idOf,
  keyOf,
  memberOf,
  messageOf,
} from './testing/entries.ts';
import { POSITION_ZERO } from './types.ts';
import { describe, expect, test } from 'vitest';

const first = chain(epoch(0, 1), [[1]]);
const second = chain(
  epoch(1, 1),
  ['leader', messageOf(1, 1), messageOf(2, 1, 1), messageOf(3, 2), [1, 2]],
  first[0],
);
const entries = [...first, ...second];

describe('positions', () => {
  test('of an empty log', () => {
    const log = new Log(durable([], 0));
    expect([log.last, log.first, log.lastHash, log.voterSets]).toEqual([
      POSITION_ZERO,
      1,
      hashZero,
      [],
    ]);
    expect(log.positionAt(0)).toEqual(POSITION_ZERO);
    expect(log.positionAt(1)).toBeUndefined();
  });

  test('of a log with entries', () => {
    const log = new Log(durable(entries, 3));
    expect(log.last.seq).toBe(6);
    expect(log.at(3)).toBe(entries[2]);
    expect(log.at(7)).toBeUndefined();
    expect(log.epochAt(1)).toEqual(epoch(0, 1));
    expect(log.hashAt(6)).toBe(entries[5]?.hash);
    expect(log.slice(2, 4)).toEqual(entries.slice(1, 4));
    expect(() => log.slice(2, 7)).toThrow('in memory');
  });

  test('the one just before the tail is known, older ones are not', () => {
    const [, prev] = entries;
    const place = { position: { epoch: epoch(1, 1), seq: 2 }, hash: prev?.hash ?? hashZero };
    const log = new Log({ ...durable(entries.slice(2), 3), tailPrev: place });
    expect([log.first, log.epochAt(2), log.epochAt(1)]).toEqual([3, epoch(1, 1), undefined]);
    expect(log.headOf(keyOf(9))).toBeUndefined();
  });
});

describe('append accepts', () => {
  test('only the next seq', () => {
    const log = new Log(durable(first, 1));
    expect(() => log.append(entries[2] as (typeof entries)[0])).toThrow('without a gap');
  });

  test('no lower epoch', () => {
    const log = new Log(durable(entries, 3));
    const [low] = chain(epoch(0, 9), ['leader'], entries[5]);
    expect(() => log.append(low as (typeof entries)[0])).toThrow('never decrease');
  });

  test('no message twice', () => {
    const log = new Log(durable(entries, 3));
    const [twice] = chain(epoch(1, 1), [messageOf(2, 1, 1)], entries[5]);
    expect(() => log.append(twice as (typeof entries)[0])).toThrow('once');
  });
});

describe('the head of each author', () => {
  test('is its last message', () => {
    const log = new Log(durable(entries, 3));
    expect([log.headOf(keyOf(1)), log.headOf(keyOf(2)), log.headOf(keyOf(3))]).toEqual([
      idOf(2),
      idOf(3),
      null,
    ]);
  });

  test('is rolled back by a truncation', () => {
    const log = new Log(durable(entries, 1));
    log.truncateAfter(3);
    expect([log.headOf(keyOf(1)), log.headOf(keyOf(2))]).toEqual([idOf(1), null]);
    expect([log.has(idOf(1)), log.has(idOf(2)), log.seqOf(idOf(3))]).toEqual([
      true,
      false,
      undefined,
    ]);
    log.truncateAfter(2);
    expect(log.headOf(keyOf(1))).toBeNull();
  });
});

describe('voter sets', () => {
  test('are added by entries and removed by truncation', () => {
    const log = new Log(durable(entries, 1));
    const one = { seq: 1, voters: [memberOf(1)] };
    const both = [one, { seq: 6, voters: [memberOf(1), memberOf(2)] }];
    expect(log.voterSets).toEqual(both);
    expect(log.truncateAfter(5).map(({ seq }) => seq)).toEqual([6]);
    expect(log.voterSets).toEqual([one]);
  });
});

describe('trimming', () => {
  const many = [
    ...first,
    ...chain(
      epoch(1, 1),
      Array.from({ length: 99 }, (_, i) => messageOf(i + 1, 1)),
      first[0],
    ),
  ];

  test('keeps the commit index, all later entries, and about as many earlier ones as requested', () => {
    const log = new Log(durable(many, 90));
    log.trim(90, { entries: 20, bytes: 1e9 });
    expect(log.first).toBe(71);
    expect(log.epochAt(70)).toEqual(epoch(1, 1));
    expect([log.has(idOf(69)), log.has(idOf(70))]).toEqual([false, true]);
    expect(log.last.seq).toBe(100);
  });

  test('by bytes stops at the commit index', () => {
    const log = new Log(durable(many, 90));
    log.trim(90, { entries: 1_000, bytes: 0 });
    expect(log.first).toBe(91);
    expect(log.hashAt(90)).toBe(many[89]?.hash);
  });

  test('is deferred until enough entries can be evicted', () => {
    const log = new Log(durable(many, 90));
    log.trim(90, { entries: 80, bytes: 1e9 });
    expect(log.first).toBe(1);
  });

  test('reports the head of an author as unknown if it may have been evicted', () => {
    const log = new Log(durable(many, 90));
    log.trim(90, { entries: 20, bytes: 1e9 });
    expect([log.headOf(keyOf(1)), log.headOf(keyOf(2))]).toEqual([idOf(99), undefined]);
  });
});
