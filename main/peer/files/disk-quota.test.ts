import { DiskQuota, type QuotaTenant } from './disk-quota.ts';
import { expect, test } from 'vitest';

/** A group with one 10-byte file per letter, least recently used first. Other peers keep the upper-case ones. */
function group(digests: string): QuotaTenant & { digests: string } {
  return {
    digests,
    get bytes() {
      return this.digests.length * 10;
    },
    files() {
      return Promise.resolve(digests.split('').map((digest, i) => ({ digest, usedAt: i })));
    },
    mayEvict: (digest) => Promise.resolve(digest === digest.toUpperCase()),
    drop(digest) {
      this.digests = this.digests.replace(digest, '');
      return Promise.resolve();
    },
  };
}

test('evicts the least recently used files across all groups, if other peers keep them', async () => {
  const [friends, team] = [group('aBC'), group('DEf')];
  const quota = new DiskQuota(() => 60);
  quota.add(friends);
  quota.add(team);
  let isIn = false;
  await quota.admit({ size: 20, usedAt: 9 }, () => {
    isIn = true;
  });
  expect([isIn, quota.isFull, friends.digests, team.digests]).toEqual([true, false, 'aC', 'Ef']);
});

test('refuses new files while nothing can be evicted', async () => {
  let limit = 30;
  const friends = group('abC');
  const quota = new DiskQuota(() => limit);
  quota.add(friends);
  const taken: string[] = [];
  // C was used later.
  await quota.admit({ size: 10, usedAt: 1 }, () => taken.push('old'));
  expect([quota.isFull, taken, friends.digests]).toEqual([true, [], 'abC']);
  limit = 40;
  expect(quota.isFull).toBe(false);
  await quota.admit({ size: 10, usedAt: 9 }, () => taken.push('new'));
  expect(taken).toEqual(['new']);
});
