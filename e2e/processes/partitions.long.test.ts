/** Real peers behind one-way cuts, with a paused leader, on connections that break, and through the DHT. */
import { expect, test } from 'vitest';
import { openLocalDht } from '../../main/platform/network/testing/local-dht.ts';
import { ProxyNetwork } from './chaos-proxy.ts';
import { converse, ids, onFive, waitForSameLeader } from './fixtures/partitions.ts';
import { bothWays, oneWay } from './test-network.ts';
import { plainNetwork, withTrial } from './trial.ts';

const behindProxies = { ids: [1, 2, 3], wiring: (all) => ProxyNetwork.open(all) };

test('connections black-holed in one and in both directions, without namespaces', async () => {
  await withTrial(behindProxies, async (group) => {
    const { network } = group;
    network.cut(oneWay([3], [1]));
    await group
      .peer(1)
      .statusWhere('3 is not heard', ({ peers }) =>
        peers.some(({ id, connected }) => id === 3 && !connected),
      );
    await group.final(
      group.ids,
      group.ids.flatMap((id) => group.send(id, 20)),
    );
    network.cut(bothWays([1], [2, 3]));
    await group.peer(1).statusWhere('alone', ({ established }) => !established);
    await group.final([2, 3], group.send(2, 20));
    const open = group.send(1, 20);
    await group.accepted(1, open);
    expect(
      group
        .peer(1)
        .texts()
        .filter((text) => open.includes(text)),
    ).toEqual([]);
    network.heal();
    await group.final(group.ids, open);
    expect(await group.atRest()).toEqual([]);
  });
});

test('slow connections that break repeatedly under load lose and duplicate nothing', async () => {
  await withTrial(behindProxies, async (group) => {
    const { network } = group;
    network.delay(bothWays([1], [2, 3]), 30);
    network.delay(oneWay([3], [2]), 5);
    const all: string[] = [];
    for (let round = 0; round < 12; round++) {
      const texts = group.ids.flatMap((id) => group.send(id, 20));
      all.push(...texts);
      // Break mid-round, as soon as any peer has received some of its messages.
      const mark = group.peer(2).final.length;
      await group.peer(2).until('something arrives', () => group.peer(2).final.length > mark);
      network.reset(1 + (round % 2), 3);
      if (round % 3 === 0) network.reset(1, 2);
    }
    await group.final(group.ids, all);
    expect(await group.atRest()).toEqual([]);
  });
});

test('a leader reachable only through the DHT orders messages, and fails over to the next peer', async () => {
  const network = await openLocalDht();
  const bootstrap = network.bootstrap.flatMap((node) => ['--bootstrap', node]);
  // The leader cannot dial the others' TCP ports, and they do not dial its port.
  const alone = ['--anywhere', '--dial', '1=127.0.0.1:1', '--dial', '2=127.0.0.1:1'];
  const start = () => ({ joinBy: [...bootstrap, ...alone] });
  try {
    await withTrial({ ids: [3], wiring: plainNetwork, start }, async (group) => {
      const invite = await group.peer(3).invite();
      const seed = /seed=(3:[0-9a-f]{64}\.dht\.alt:1)/.exec(invite)?.[1] ?? '';
      const joinBy = [...bootstrap, '--seed', seed, '--dial', seed.replace(':', '=')];
      for (const id of [1, 2]) await group.start(id, { joinBy });
      await group.cluster.settled();
      const texts = [1, 2, 3].flatMap((id) => group.send(id, 50));
      await group.final([1, 2, 3], texts);
      await group.peer(3).kill();
      await group.cluster.settled();
      await group.final([1, 2], group.send(1, 5));
      expect(await group.atRest()).toEqual([]);
    });
  } finally {
    await network.close();
  }
});

test('a peer that cannot hear the leader, but is heard, misses nothing', async () => {
  await onFive(async (group) => {
    await converse(group, ids);
    group.network.cut([{ from: 5, to: 1 }]);
    // On a busy machine, another peer may be suspected for a moment, too.
    await group.peer(1).statusWhere('5 alone is heard only through others', ({ members }) => {
      const heard = members.filter((member) => member.heard === true);
      return heard.length === 1 && heard[0]?.id === 5;
    });
    await converse(group, ids);
    group.network.heal();
    await converse(group, ids);
    expect(await group.atRest()).toEqual([]);
  });
});

test('a paused leader is replaced, and returns without losing a message', async () => {
  await onFive(async (group) => {
    await converse(group, ids);
    const old = group.peer(5);
    // The leader holds some of these when it is paused.
    const open = ids.flatMap((id) => group.send(id, 100));
    await old.until('some are final', () => old.texts().length > 60);
    old.signal('SIGSTOP');
    const said = old.events.length;
    const others = [1, 2, 3, 4];
    await waitForSameLeader(group, others, 4);
    await converse(group, others);
    const mark = (await group.peer(4).status()).commit;
    old.signal('SIGCONT');
    await old.until('it has caught up', () => (old.final.at(-1)?.seq ?? 0) >= mark);
    await group.final(ids, open);
    expect(await group.atRest()).toEqual([]);
    const roles = old.events
      .slice(said)
      .flatMap((event) => (event.event === 'status' ? [event] : []));
    const back = roles.findIndex(({ leader, role }) => leader === 4 && role === 'follower');
    expect(back, 'it followed its successor before it led again').toBeGreaterThan(-1);
  });
});

test('a leader that hears all and is heard by none is replaced', async () => {
  await onFive(async (group) => {
    await converse(group, ids);
    group.network.cut(oneWay([5], [1, 2, 3, 4]));
    await waitForSameLeader(group, [1, 2, 3, 4], 4);
    await converse(group, [1, 2, 3, 4]);
    const open = group.send(5, 10);
    await group.accepted(5, open);
    group.network.heal();
    await group.final(ids, open);
    expect(await group.atRest()).toEqual([]);
  });
});
