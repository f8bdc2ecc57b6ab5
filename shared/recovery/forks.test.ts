/** Ada is an admin, Ben was one until a dismissal that is still pending, and Cleo is a member. A fork is its id, and none descends from another. */
import { judgeForks, weightAfter } from './forks.ts';
import { expect, test } from 'vitest';

const isAdmin = (key) => key !== 'cleo';

function judged(claims, judge = {}) {
  return judgeForks(
    claims.map(([by, fork, ...followers]) => ({
      by,
      fork,
      sharedTo: 10,
      followers: new Set(followers),
    })),
    {
      ...{ self: 'dan', own: null, successor: null },
      ...{ descends: () => false, hasLowerId: (a, b) => a < b, lastSharedSeq: () => 10 },
      ...{ isAdmin, wasAdminAt: isAdmin, isMember: () => true, isRemoved: () => false },
      isDismissed: (key) => key === 'ben',
      weightOf: () => null,
      ...judge,
    },
  );
}

const THREE = [
  ['cleo', 1],
  ['ada', 3],
  ['ben', 2],
];

test('without weights, admins’ forks come first, and then the lower id', () => {
  expect(judged(THREE).map(({ fork }) => fork)).toEqual([2, 3, 1]);
});

test('weights rank forks whoever this log takes for an admin', () => {
  const forks = judged(THREE, {
    weightOf: (id) => (id === 2 ? 0 : 1),
    own: { by: 'ada', fork: 4 },
  });
  expect(forks.map(({ fork, rivalry }) => [fork, rivalry.prevails])).toEqual([
    [1, true],
    [3, true],
    [2, false],
  ]);
});

test('only an admin adds weight, and forks without a weight count in full', () => {
  const after = (weight, by) => weightAfter({ weight, forks: 3 }, by);
  expect([after(1, 'member'), after(1, 'admin'), after(null, 'member')]).toEqual([1, 2, 3]);
});

test('a dismissed admin’s fork is entitled only if an admin has followed it', () => {
  const forks = judged([
    ['ben', 1, 'cleo'],
    ['ben', 2, 'ada'],
  ]);
  expect(forks.map(({ isEntitled }) => isEntitled)).toEqual([false, true]);
});
