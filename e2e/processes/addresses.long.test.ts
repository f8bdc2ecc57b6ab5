/** Computers whose addresses change while their peers run, and computers that can't reach each other. Needs root and `ip`. */
import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { needs } from '../../main/platform/testing/needs.ts';
import {
  canRun,
  cluster,
  holdPort,
  MIDDLE,
  moveTo,
  others,
  releasePort,
  waitForConnections,
} from './fixtures/nearby.ts';
import { NamespaceNetwork } from './network.ts';
import type { PeerProcess, StatusEvent } from './peer-process.ts';
import { bothWays } from './test-network.ts';
import { type Trial, withTrial } from './trial.ts';

/** Runs a command on the computer of this peer. */
function runAt(network: NamespaceNetwork, id: number, ...words: readonly string[]): string {
  const [command = '', ...inside] = network.wrapOf(id);
  return String(execFileSync(command, [...inside, ...words]));
}

test.runIf(canRun)(
  'a service waits for its listen address, reports that, and is reachable once the address exists',
  async () => {
    const wiring = (ids: readonly number[]) => NamespaceNetwork.open(ids);
    await withTrial({ ids: [1, 2], wiring }, async (group) => {
      const { network } = group;
      const run = (...words: readonly string[]): string => runAt(network, 1, ...words);
      await group.peer(1).quit();
      run('ip', 'addr', 'del', `${network.hostOf(1)}/24`, 'dev', 'wire');
      const service = await group.start(1);
      await service.event('error', ({ code }) => code === 'NO_ADDRESS');
      run('ip', 'addr', 'add', `${network.hostOf(1)}/24`, 'dev', 'wire');
      run('ip', 'route', 'add', 'default', 'via', '10.77.1.1');
      await expect
        .poll(() => run('ss', '--listening', '--tcp', '--numeric'))
        .toContain(`${network.hostOf(1)}:6001`);
      await group.cluster.settled();
      service.send({ cmd: 'check', ref: 1 });
      const { findings } = await service.event('findings', ({ ref }) => ref === 1);
      expect(findings).toContainEqual({ kind: 'called' });
    });
  },
);

test.runIf(canRun)(
  "a joining peer that has the inviter's private address itself reports that, and joins on the inviter's network",
  async () => {
    const wiring = () => NamespaceNetwork.open([1, 2]);
    await withTrial({ ids: [1], wiring }, async ({ cluster, network }) => {
      const [theirs, own] = [`${network.hostOf(1)}/24`, `${network.hostOf(2)}/24`];
      const link = await cluster.peer(1).invite();
      runAt(network, 2, 'ip', 'addr', 'add', theirs, 'dev', 'wire');
      runAt(network, 2, 'ip', 'addr', 'del', own, 'dev', 'wire');
      const joinBy = ['--host', '0.0.0.0', '--invite', link];
      const newcomer = cluster.spawnPeer(2, [], { joinBy });
      cluster.peers.set(2, newcomer);
      await newcomer.event('error', ({ message }) => message.includes('this computer itself'));
      runAt(network, 2, 'ip', 'addr', 'add', own, 'dev', 'wire');
      runAt(network, 2, 'ip', 'addr', 'del', theirs, 'dev', 'wire');
      await newcomer.event('ready');
    });
  },
);

const ids = [1, 2, 3];

/** All peers listen on all interfaces, and join through peer 1. */
const three = {
  ids,
  wiring: (all: readonly number[]) => NamespaceNetwork.open(all),
  start: (id: number) => ({
    joinBy: ['--host', '0.0.0.0', ...(id === 1 ? [] : ['--seed', '10.77.1.2:6001'])],
  }),
};

/** Waits until peer 2 knows peer 3's address. */
async function told(group: Trial<NamespaceNetwork>, hosts: readonly string[]): Promise<void> {
  const address = hosts.map((host) => `${host}:6001`).join(',');
  await group
    .peer(2)
    .statusWhere(`peer 3 at ${address}`, ({ members }) =>
      members.some((member) => member.id === 3 && member.address === address),
    );
}

test.runIf(canRun)(
  'a leader that changes its network is found there, without a new election',
  async () => {
    await withTrial(three, async (group) => {
      const { network } = group;
      const { epoch } = await group.peer(2).status();
      const [before, after] = [network.hostOf(3), network.secondHostOf(3)];
      network.plugIn(3);
      await told(group, [before, after]);
      network.unplug(3);
      await group.final(ids, group.send(3, 5));
      await told(group, [after]);
      network.plug(3);
      await told(group, [before, after]);
      expect(await group.atRest()).toEqual([]);
      expect((await group.peer(2).status()).epoch).toEqual(epoch);
    });
  },
);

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

async function findingsOf(peer: PeerProcess, ref: string): Promise<readonly object[]> {
  peer.send({ cmd: 'check', ref });
  return (await peer.event('findings', (event) => event.ref === ref)).findings;
}

const canFilter = ((): boolean => {
  try {
    execFileSync('nft', ['list', 'tables'], { stdio: 'ignore' });
    return true;
  } catch {
    // Not Linux, not root, or not installed.
    return false;
  }
})();

test.runIf(needs('root and nft', canFilter))(
  'diagnostics distinguish a firewall, a peer that is not open, and another network',
  async () => {
    const wiring = (ids: readonly number[]) => NamespaceNetwork.open(ids);
    await withTrial({ ids: [1, 2, 3], wiring }, async (group) => {
      const [one, two] = [group.peer(1), group.peer(2)];
      expect(await findingsOf(one, 'all')).toEqual([{ kind: 'all-linked' }, { kind: 'called' }]);
      group.network.blockInbound(2);
      expect(await findingsOf(two, 'shut')).toContainEqual(
        expect.objectContaining({ kind: 'not-called', port: 6001 }),
      );
      await group.peer(3).kill();
      const missing = { kind: 'not-linked', who: 'peer_3', place: '10.77.3.2:6001' };
      await one.statusWhere('3 is gone', ({ peers }) =>
        peers.every((p) => p.id !== 3 || !p.connected),
      );
      expect(await findingsOf(one, 'closed')).toContainEqual({ ...missing, answer: 'not-running' });
      group.network.cut(bothWays([1], [3]));
      const findings = await findingsOf(one, 'cut');
      expect(findings).toContainEqual({ ...missing, answer: 'other-network' });
      expect(findings).toContainEqual({ kind: 'elsewhere-off' });
    });
  },
);
