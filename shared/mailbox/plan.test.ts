import { describe, expect, test } from 'vitest';
import { chain, epoch, idOf, keyOf, messageOf } from '../protocol/testing/entries.ts';
import type { Entry } from '../protocol/types.ts';
import { REDUCED_PICTURE } from '../record/record.ts';
import {
  entryUrgency,
  firstWantedSeq,
  headsOf,
  planMessages,
  REPOST_MS,
  RETENTION_MS,
  selectMail,
  sizeOf,
  type Urgency,
} from './plan.ts';

const NOW = 100 * REPOST_MS;
const SPACE = { bytes: 1_000, fillBytes: 600 };
const away = { seen: 0, heads: [], refillAt: 0 };
/** Records 1 to n of author 1, written just now. */
const written = (n: number) =>
  Array.from({ length: n }, (_, i) => ({ ...messageOf(i + 1, 1, i || null), sentAt: NOW }));
const input = (change = {}) => ({
  now: NOW,
  readers: [away],
  posted: new Map(),
  mayRefill: true,
  ...change,
});
const head = (first: number | null, last: number) => ({
  author: keyOf(1),
  first: first === null ? null : idOf(first),
  last: idOf(last),
});

test.each([
  ['no head', [], ['fresh', 'fresh', 'fresh']],
  ['a head among the pending records', [head(null, 2)], ['held', 'held', 'fresh']],
  ['a head that is committed here', [head(null, 50)], ['fresh', 'fresh', 'fresh']],
  ['a head ahead of this peer', [head(null, 99)], ['held', 'held', 'held']],
  ['a run without its beginning', [head(2, 2)], ['fresh', 'held', 'fresh']],
])('a member with %s lacks the rest', (_, heads, urgencies) => {
  const planned = planMessages(
    input({ readers: [{ ...away, heads }] }),
    written(3),
    new Set([idOf(50)]),
  );
  expect(planned.map(({ urgency }) => urgency)).toEqual(urgencies);
});

test.each([
  ['posted an hour ago', { postedMs: 3_600_000 }, 'repeat'],
  ['posted three days ago', { postedMs: 1.5 * REPOST_MS }, 'repost'],
  [
    'posted three days ago, and older than two weeks',
    { postedMs: 1.5 * REPOST_MS, ageMs: RETENTION_MS },
    'repeat',
  ],
  [
    'older than two weeks, after a reported gap',
    { postedMs: 9, ageMs: RETENTION_MS, refillAt: NOW },
    'refill',
  ],
  [
    'after a reported gap, once the budget is spent',
    { postedMs: 9, refillAt: NOW, mayRefill: false },
    'repeat',
  ],
  ['posted since the gap was reported', { postedMs: 9, refillAt: NOW - 10 }, 'repeat'],
])('a record without a receipt, %s', (_, given: Record<string, number | boolean>, urgency) => {
  const { ageMs = 0, mayRefill = true, postedMs = 0, refillAt = 0 } = given;
  const posted = new Map([[idOf(1), NOW - Number(postedMs)]]);
  const record = { ...messageOf(1, 1), sentAt: NOW - Number(ageMs) };
  const [planned] = planMessages(
    input({ posted, mayRefill, readers: [{ ...away, refillAt }] }),
    [record],
    new Set(),
  );
  expect(planned?.urgency).toBe(urgency);
});

test('a long history is posted only as a refill, and a very long one never', () => {
  const asking = { readers: [{ ...away, refillAt: NOW }] };
  expect(firstWantedSeq(input(), 5_000)).toBe(5_000 - 2_047);
  expect(entryUrgency(input(), 5_000, 1)).toBe('held');
  expect(entryUrgency(input(asking), 5_000, 1)).toBe('refill');
  expect(entryUrgency(input({ ...asking, mayRefill: false }), 5_000, 1)).toBe('repeat');
  expect(entryUrgency(input(asking), 1_000_000, 1)).toBe('held');
});

describe('selectMail', () => {
  const as = <Item>(items: readonly Item[], urgencies: readonly Urgency[]) =>
    items.map((item, i) => ({ item, urgency: urgencies[i] as Urgency }));

  test('repeats alone, or entries without a message, are no reason to post', () => {
    const entries = as(chain(epoch(1, 1), [messageOf(1, 1), 'leader', [1, 2]]), [
      'repeat',
      'fresh',
      'fresh',
    ]);
    expect(selectMail(entries, as(written(1), ['repeat']), SPACE)).toBeNull();
  });

  test('a fresh record goes before reposts, and the newest repeats fill the rest, in author order', () => {
    const records = written(12);
    const reposts = as(records, [...Array<Urgency>(11).fill('repost'), 'fresh']);
    expect(selectMail([], reposts, SPACE)?.messages).toEqual([...records.slice(0, 6), records[11]]);
    const repeats = as(records, [...Array<Urgency>(11).fill('repeat'), 'fresh']);
    expect(selectMail([], repeats, SPACE)?.messages).toEqual(records.slice(8));
  });

  test('a reduced picture does not keep the records before it from being repeated', () => {
    const body = new Uint8Array(20_000).fill(REDUCED_PICTURE);
    const records = written(3).map((record, i) => (i === 1 ? { ...record, body } : record));
    const selection = selectMail([], as(records, ['repeat', 'repeat', 'fresh']), SPACE);
    expect(selection?.messages).toEqual([records[0], records[2]]);
  });

  test('entries stay consecutive, and begin after those that every member holds', () => {
    const entries = chain(epoch(1, 1), [...written(4), 'leader']);
    const selection = selectMail(
      as(entries, ['held', 'repeat', 'refill', 'fresh', 'fresh']),
      [],
      SPACE,
    );
    expect(selection?.entries.map(({ seq }) => seq)).toEqual([2, 3, 4]);
    expect(selection?.refillBytes).toBe(sizeOf(entries[2] as Entry));
  });

  test('a record that is larger than an envelope goes alone', () => {
    const large = { ...messageOf(1, 1), body: new Uint8Array(60_000) };
    expect(
      selectMail([], as([large, messageOf(2, 1, 1)], ['fresh', 'fresh']), SPACE)?.messages,
    ).toEqual([large]);
  });
});

test('a receipt names detached records only if mail can’t fill the gap before them', () => {
  const detached = [messageOf(3, 1, 2), messageOf(6, 1, 5), messageOf(7, 1, 6)];
  expect(headsOf([messageOf(1, 1)], detached, false)).toEqual([head(null, 1)]);
  expect(headsOf([], detached, true)).toEqual([head(6, 7)]);
});
