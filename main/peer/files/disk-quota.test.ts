import { expect, test } from 'vitest';
import { DiskQuota, type Tenant } from './disk-quota.ts';

/** A group whose files have 10 bytes each, the first of them used first. Others keep those in capital letters. */
function group(digests: string): Tenant & { digests: string } {
  return {
    digests,
    get bytes() {
      return this.digests.length * 10;
    },
    files() {
      return Promise.resolve(digests.split('').map((digest, i) => ({ digest, usedAt: i })));
    },
    isKept: (digest) => Promise.resolve(digest === digest.toUpperCase()),
    drop(digest) {
      this.digests = this.digests.replace(digest, '');
      return Promise.resolve();
    },
  };
}

test('what was used longest ago goes first, from all groups, if others keep it', async () => {
  const [friends, team] = [group('aBC'), group('DEf')];
  const room = new DiskQuota(() => 60);
  room.add(friends);
  room.add(team);
  let isIn = false;
  await room.admit({ size: 20, usedAt: 9 }, () => {
    isIn = true;
  });
  expect([isIn, room.isFull, friends.digests, team.digests]).toEqual([true, false, 'aC', 'Ef']);
});

test('if nothing can go, new files stay away until there is room', async () => {
  let limit = 30;
  const friends = group('abC');
  const room = new DiskQuota(() => limit);
  room.add(friends);
  const taken: string[] = [];
  // C was used later.
  await room.admit({ size: 10, usedAt: 1 }, () => taken.push('old'));
  expect([room.isFull, taken, friends.digests]).toEqual([true, [], 'abC']);
  limit = 40;
  expect(room.isFull).toBe(false);
  await room.admit({ size: 10, usedAt: 9 }, () => taken.push('new'));
  expect(taken).toEqual(['new']);
});
