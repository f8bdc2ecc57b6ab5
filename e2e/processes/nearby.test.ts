/**
 * mDNS discovery between three hosts whose stored addresses are stale. One host is on two networks, each of the others
 * on one of them. Needs root and `ip`.
 */
import { test } from 'vitest';
import { MIDDLE, canRun, cluster, moveTo, waitForConnections } from './fixtures/nearby.ts';

test.runIf(canRun).each([
  ['IPv4', '10.81', '10.82'],
  ['IPv6', 'fd00:81', 'fd00:82'],
])(
  'with only %s, an invite link still works after the inviter’s address has changed',
  async (_, before, after) => {
    moveTo(before);
    const maker = await cluster.startPeer(MIDDLE, ['--nearby']);
    const link = await maker.invite();
    moveTo(after);
    await cluster.startPeer(1, ['--nearby'], { joinBy: ['--invite', link] });
    await waitForConnections([1]);
  },
);
