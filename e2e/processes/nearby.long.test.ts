/** Members on three computers find each other again by mDNS after every move. Needs root and `ip`. */
import { expect, test } from 'vitest';
import type { PeerProcess, StatusEvent } from './peer-process.ts';
import {
  MIDDLE,
  others,
  canRun,
  cluster,
  holdPort,
  moveTo,
  waitForConnections,
  releasePort,
} from './fixtures/nearby.ts';

/** Starts a peer without a seed, so that it has only its data folder and mDNS. */
function comeBack(id: number): Promise<PeerProcess> {
  return cluster.startPeer(id, ['--nearby'], { joinBy: [] });
}

/** Waits until the middle peer reports all others as on its network. */
async function allAreIn(network: string): Promise<void> {
  const isThere = ({ members }: StatusEvent, id: number): boolean =>
    members.some((member) => member.id === id && member.address === `${network}.${id}.2:6001`);
  await cluster
    .peer(MIDDLE)
    .statusWhere(`all are in ${network}`, (status) => others.every((id) => isThere(status, id)));
}

test.runIf(canRun)(
  'members find each other in every network, after a move, and when the port of mDNS is free again',
  async () => {
    moveTo('10.81');
    await cluster.startPeer(MIDDLE);
    for (const id of others) {
      await cluster.startPeer(id, [], { joinBy: ['--seed', `10.81.${id}.1:6001`] });
    }
    await waitForConnections(others);
    await Promise.all(cluster.running().map((peer) => peer.quit()));

    moveTo('10.82');
    await holdPort(1);
    const [first] = await Promise.all([1, 2, MIDDLE].map(comeBack));
    await waitForConnections([2]);
    await expect.poll(() => first?.stderr).toContain('EADDRINUSE');
    expect(first?.exit).toBeNull();
    await releasePort();
    await waitForConnections(others);

    moveTo('10.83');
    await allAreIn('10.83');
    await waitForConnections(others);

    // Back where they were before.
    moveTo('10.82');
    await allAreIn('10.82');
    await waitForConnections(others);
  },
);
