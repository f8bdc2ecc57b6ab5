/** Ada is an admin, Ben was one until a dismissal that is still pending, and Cleo is a member. A fork is its id, and none descends from another. */
import { judgeForks } from './forks.ts';
import { expect, test } from 'vitest';

const isAdmin = (key) => key !== 'cleo';

function judged(...claims) {
  return judgeForks(
    claims.map(([by, fork, ...followers]) => ({
      by,
      fork,
      sharedTo: 10,
      followers: new Set(followers),
    })),
    {
      ...{ self: 'dan', own: null, successor: null },
      ...{ descends: () => false, supersedes: (a, b) => a < b, lastSharedSeq: () => 10 },
      ...{ isAdmin, wasAdminAt: isAdmin, isMember: () => true, isRemoved: () => false },
      isDismissed: (key) => key === 'ben',
    },
  );
}

test('admins’ forks come first, and then the lower id', () => {
  expect(judged(['cleo', 1], ['ada', 3], ['ben', 2]).map(({ fork }) => fork)).toEqual([2, 3, 1]);
});

test('a dismissed admin’s fork is entitled only if an admin has followed it', () => {
  const forks = judged(['ben', 1, 'cleo'], ['ben', 2, 'ada']);
  expect(forks.map(({ isEntitled }) => isEntitled)).toEqual([false, true]);
});
