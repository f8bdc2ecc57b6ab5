/** Detached messages and long backlogs in the renderer's conversation. */
import { expect, test } from 'vitest';
import { findNewHits } from '../../features/search/new-hits.ts';
import { EMPTY_CONVERSATION, withOrder, withPendingMessages } from './conversation.ts';
import { totalRowCount, rowWithNeighbours } from './rows.ts';

const idOf = (n) => `message ${n}`;
const keyOf = (n) => `member ${n}`;

function pending(n, others = {}) {
  const payload = { kind: 'text', text: `text ${n}` };
  return {
    id: idOf(n),
    author: keyOf(n % 200),
    after: null,
    sentAt: n,
    writtenAt: n,
    provisionalSeq: null,
    payload,
    ...others,
  };
}

const timesIn = ({ foldedPending }) => foldedPending.rows.map(({ sentAt }) => sentAt);
const gapsIn = (conversation) =>
  Array.from(
    { length: totalRowCount(conversation) },
    (_, i) => rowWithNeighbours(conversation, i + 1).isBelowHistoryGap,
  );

test('detached messages stand below one gap line, until they are attached', () => {
  const detached = [1, 2].map((n) => pending(n, { isDetached: true, after: 'lost' }));
  const shown = withPendingMessages(EMPTY_CONVERSATION, [
    pending(3, { provisionalSeq: 1 }),
    ...detached,
  ]);
  expect([timesIn(shown), gapsIn(shown)]).toEqual([
    [1, 2, 3],
    [true, false, false],
  ]);
  expect(gapsIn(withPendingMessages(shown, [pending(1), pending(2)]))).not.toContain(true);
});

const NAME = { kind: 'member-name', name: 'Ada' };
const PICTURE = { kind: 'text', text: '', file: { media: 'picture' } };

test.each([
  ['nothing', [[null, NAME], [1], [2]], false],
  ['a record before the first message', [[null, NAME], ['lost'], [2]], true],
  ['a record between two messages', [[null, NAME], [1], ['lost']], true],
  ['a picture’s reduced copy', [[null, PICTURE], ['lost'], [2]], false],
  ['more than a picture’s reduced copy', [[null, PICTURE], ['lost'], ['lost too']], true],
])('a chain of detached records that lacks %s', (_, chain, hasGap) => {
  const detached = chain.map(([after, payload], i) =>
    pending(i + 1, {
      author: keyOf(1),
      isDetached: true,
      after: after && idOf(after),
      ...(payload && { payload }),
    }),
  );
  expect(gapsIn(withPendingMessages(EMPTY_CONVERSATION, detached)).includes(true)).toBe(hasGap);
});

test('with the mailbox, the order of a backlog replaces the provisional positions', () => {
  const shown = withPendingMessages(EMPTY_CONVERSATION, [
    pending(2, { provisionalSeq: 1 }),
    pending(3, { provisionalSeq: 2 }),
  ]);
  const mailed = withPendingMessages(shown, [pending(1)]);
  expect(timesIn(mailed)).toEqual([2, 3, 1]);
  expect(timesIn(withOrder(mailed, { kind: 'backlog', self: keyOf(9) }))).toEqual([1, 2, 3]);
});

test('an arrival behind 10,000 pending messages makes the search read none of them again', () => {
  let reads = 0;
  const many = Array.from({ length: 10_000 }, (_, i) => {
    const list = {
      get options() {
        reads += 1;
        return [];
      },
    };
    return pending(i + 1, { payload: { kind: 'text', text: 'hay', list } });
  });
  const search = (conversation, query) =>
    findNewHits({ conversation, referencedRows: new Map(), status: null }, query, 0, 50);
  const before = withPendingMessages(EMPTY_CONVERSATION, many);
  expect([search(before, 'hay').length, reads]).toEqual([50, 50]);
  expect(search(before, 'text')).toEqual([]);
  reads = 0;
  expect([search(withPendingMessages(before, [pending(10_001)]), 'text').length, reads]).toEqual([
    1, 0,
  ]);
});
