/** A group in which one peer is reachable only through HyperDHT, here a small test network on loopback. */
import { expect, test } from 'vitest';
import { openLocalDht } from '../../main/platform/network/testing/local-dht.ts';
import { plainNetwork, withTrial } from './trial.ts';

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
