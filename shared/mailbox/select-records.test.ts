import { chain, epoch, idOf, keyOf, messageOf } from '../protocol/testing/entries.ts';
import type { Entry } from '../protocol/types.ts';
import { ackRangesOf, selectMail, sizeOf, type Urgency, withRepeats } from './select-records.ts';
import { describe, expect, test } from 'vitest';

const ROOM = 1_000;
/** Records 1 to n of author 1. */
const written = (n: number) => Array.from({ length: n }, (_, i) => messageOf(i + 1, 1, i || null));
const head = (first: number | null, last: number) => ({
  author: keyOf(1),
  first: first === null ? null : idOf(first),
  last: idOf(last),
});

describe('selectMail', () => {
  const as = <Item>(items: readonly Item[], urgencies: readonly Urgency[]) =>
    items.map((item, i) => ({ item, urgency: urgencies[i] as Urgency }));

  test('repeats alone, or entries without a message, are no reason to post', () => {
    const entries = as(chain(epoch(1, 1), [messageOf(1, 1), 'leader', [1, 2]]), [
      'repeat',
      'due',
      'due',
    ]);
    expect(selectMail(entries, as(written(1), ['repeat']), ROOM)).toBeNull();
  });

  test('due records go first, and the newest repeats fill the rest, in author order', () => {
    const records = written(12);
    const due = as(records, Array<Urgency>(12).fill('due'));
    expect(selectMail([], due, ROOM)).toMatchObject({
      messages: records.slice(0, 7),
      isFull: true,
    });
    const repeats = as(records, [...Array<Urgency>(11).fill('repeat'), 'due']);
    const selection = selectMail([], repeats, ROOM);
    expect(withRepeats(selection, 0).messages).toEqual(records.slice(11));
    expect(withRepeats(selection, 3 * sizeOf(records[11])).messages).toEqual(records.slice(8));
  });

  test('a large record does not keep the records before it from being repeated', () => {
    const body = new Uint8Array(20_000);
    const records = written(3).map((record, i) => (i === 1 ? { ...record, body } : record));
    const selection = selectMail([], as(records, ['repeat', 'repeat', 'due']), ROOM);
    expect(withRepeats(selection, 600).messages).toEqual([records[0], records[2]]);
  });

  test('entries stay consecutive, and begin after those that every member holds', () => {
    const entries = chain(epoch(1, 1), [...written(4), 'leader']);
    const selection = selectMail(
      as(entries, ['acknowledged', 'repeat', 'due', 'due', 'due']),
      [],
      ROOM,
    );
    expect(selection?.entries.map(({ seq }) => seq)).toEqual([3, 4, 5]);
    expect(withRepeats(selection, 600).entries.map(({ seq }) => seq)).toEqual([2, 3, 4, 5]);
    expect(selection?.dueBytes).toBe(sizeOf(entries[2] as Entry) + sizeOf(entries[3] as Entry));
  });

  test('a record that is larger than an envelope goes alone', () => {
    const large = { ...messageOf(1, 1), body: new Uint8Array(60_000) };
    expect(selectMail([], as([large, messageOf(2, 1, 1)], ['due', 'due']), ROOM)?.messages).toEqual(
      [large],
    );
  });
});

test('a receipt names detached records only if mail can’t fill the gap before them', () => {
  const detached = [messageOf(3, 1, 2), messageOf(6, 1, 5), messageOf(7, 1, 6)];
  expect(ackRangesOf([messageOf(1, 1)], detached, false)).toEqual([head(null, 1)]);
  expect(ackRangesOf([], detached, true)).toEqual([head(6, 7)]);
});
