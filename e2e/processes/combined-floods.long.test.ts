/**
 * Simultaneous floods by unauthenticated clients, holders of an old invite, and a member. A peer with little memory
 * must keep serving its group.
 */
import { expect, test } from 'vitest';
import type { RawPeer } from '../../main/peer/network/testing/raw-peer.ts';
import { peakMbOf } from '../usage.ts';
import { startConnectionFlood, startSlowloris, connectAttacker } from './attacker.ts';
import { plainNetwork, withTrial } from './trial.ts';

/** The memory of a small virtual server, MB. */
const MEMORY_MAX = 256;
const NEWCOMERS = 20;
const CALLS_PER_SECOND = 500;

test('a peer with little memory serves its group under all floods at once', async () => {
  await withTrial({ ids: [1, 2, 3], wiring: plainNetwork }, async (group) => {
    const victim = group.peer(3);
    const links: RawPeer[] = [];
    const ends: (() => void)[] = [];
    try {
      for (let n = 0; n < NEWCOMERS; n++)
        links.push(await connectAttacker(victim, { id: 100 + n }));
      ends.push(
        startConnectionFlood(group.cluster.portOf(3), CALLS_PER_SECOND),
        startSlowloris(links),
      );
      const flood = group.send(1, 100, 'x'.repeat(48_000));
      for (let n = 0; n < 10; n++) await group.final(group.ids, group.send(2, 1));
      await group.final(group.ids, flood);
    } finally {
      for (const end of ends) end();
      for (const link of links) link.destroy();
    }
    // Memory figures exist only on Linux.
    if (process.platform === 'linux') expect(peakMbOf(victim.pid)).toBeLessThan(MEMORY_MAX);
    expect(await group.atRest()).toEqual([]);
  });
});
