import { Cursors } from './cursors.ts';
import { freshState, stateAfterFork } from './state.ts';
import { expect, test } from 'vitest';

/** In seconds, like the ranges. */
const [NOW, HOUR] = [1_800_000_000, 3_600];

/** A start of the app at the time `at`. It watches the author `ada` and the tag `invite` at one relay. */
function start(state = freshState(0), at = NOW, targets = {}) {
  const cursors = new Cursors(state);
  const wall = at * 1_000;
  const keys = {
    authors: ['ada'],
    tags: ['invite'],
    invites: ['invite'],
    endedInvites: [],
    welcome: null,
  };
  cursors.watch({ relays: ['r'], ...keys, ...targets });
  cursors.beginRead('r');
  const unread = {
    ada: cursors.unread('r', 'ada', wall),
    tag: cursors.unread('r', 'invite', wall),
  };
  const serve = (second, author = 'ada', tag = null) =>
    cursors.trackServed('r', { id: '', author, createdAt: second * 1_000, tag }, wall);
  const stored = () => {
    cursors.store(cursors.snapshot());
    return state;
  };
  return { cursors, serve, state, stored, unread, sync: () => cursors.synced('r', wall) };
}

const asks = (ranges, second) => ranges.some(([from, to]) => from <= second && second <= to);

test('a page that is cut leaves unread all but the seconds of its events', () => {
  const first = start();
  for (const second of [10, 30]) first.serve(second);
  expect(start(first.stored()).unread.ada).toEqual([
    [0, 9],
    [11, 29],
    [31, Infinity],
  ]);
});

test('only a stored snapshot counts at the next start', () => {
  const { cursors, serve, state } = start();
  serve(30);
  const snapshot = cursors.snapshot();
  serve(20);
  cursors.store(snapshot);
  const { ada } = start(state).unread;
  expect([asks(ada, 20), asks(ada, 30)]).toEqual([true, false]);
});

test('all after an author’s newest event stays unread, however far its clock is behind', () => {
  const first = start();
  first.serve(NOW - 72 * HOUR);
  first.sync();
  expect(start(first.stored()).unread.ada).toEqual([[NOW - 72 * HOUR + 1, Infinity]]);
});

test('late events are looked for between the eight newest, until a read two hours later', () => {
  const first = start();
  const seconds = Array.from({ length: 100 }, (_, n) => NOW - 10 * n);
  for (const second of seconds) first.serve(second);
  first.sync();
  const second = start(first.stored(), NOW + 3 * HOUR);
  expect(second.unread.ada).toHaveLength(8);
  expect(asks(second.unread.ada, NOW - 65)).toBe(true);
  expect(seconds.filter((known) => asks(second.unread.ada, known))).toEqual([]);
  second.sync();
  expect(start(second.stored(), NOW + 3 * HOUR).unread.ada).toEqual([[NOW + 1, Infinity]]);
});

test('an invite’s tag is swept again only after a complete read', () => {
  const first = start();
  first.serve(30, 'guest', 'invite');
  const second = start(first.stored(), NOW + 5 * HOUR);
  expect(asks(second.unread.tag, 30)).toBe(false);
  second.sync();
  expect(start(second.stored(), NOW + 5 * HOUR).unread.tag).toEqual([[0, Infinity]]);
});

test('a read that was cut still finds a welcome from a clock that is behind', () => {
  const joining = { invites: [], welcome: 'invite' };
  const first = start(freshState(0), NOW, joining);
  first.cursors.trackRead('r', 'invite', [0, Infinity], NOW * 1_000);
  expect(asks(start(first.stored(), NOW + 60, joining).unread.tag, NOW - 72 * HOUR)).toBe(true);
});

test('after a fork, the mail since its first letter is read again', () => {
  const first = start();
  for (const hours of [1, 10, 20]) first.serve(NOW - hours * HOUR);
  first.sync();
  const { ada } = start(stateAfterFork(first.stored(), 0, (NOW - 10 * HOUR) * 1_000)).unread;
  expect([1, 10, 20].map((hours) => asks(ada, NOW - hours * HOUR))).toEqual([true, true, false]);
});

test('a known join request is fetched again only while its invite is open', () => {
  const first = start();
  first.sync();
  first.serve(NOW + 5, 'guest', 'invite');
  const stored = first.stored();
  expect(asks(start(stored, NOW + 60).unread.tag, NOW + 5)).toBe(true);
  const ended = start(stored, NOW + 60, { invites: [], endedInvites: ['invite'] });
  expect(ended.unread.tag).toEqual([
    [NOW - 2 * HOUR, NOW + 4],
    [NOW + 6, Infinity],
  ]);
});

test('tags that were read within minutes of each other get the same range', () => {
  const [early, late] = [10, 200].map((seconds) => {
    const first = start(freshState(0), NOW + seconds);
    first.sync();
    return start(first.stored(), NOW + HOUR / 2).unread.tag;
  });
  expect(early).toEqual(late);
});
