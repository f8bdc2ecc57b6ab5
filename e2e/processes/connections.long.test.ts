/** Three real peers on connections that are slow, break, or silently drop data. */
import { expect, test } from 'vitest';
import { ProxyNetwork } from './chaos-proxy.ts';
import { withTrial } from './trial.ts';
import { bothWays, oneWay } from './test-network.ts';

const ids = [1, 2, 3];
const three = { ids, wiring: (all: readonly number[]) => ProxyNetwork.open(all) };

test('slow connections that break repeatedly under load lose and duplicate nothing', async () => {
  await withTrial(three, async (group) => {
    const { network } = group;
    network.delay(bothWays([1], [2, 3]), 30);
    network.delay(oneWay([3], [2]), 5);
    const all: string[] = [];
    for (let round = 0; round < 12; round++) {
      const texts = ids.flatMap((id) => group.send(id, 20));
      all.push(...texts);
      // Break mid-round, as soon as any peer has received some of its messages.
      const mark = group.peer(2).final.length;
      await group.peer(2).until('something arrives', () => group.peer(2).final.length > mark);
      network.reset(1 + (round % 2), 3);
      if (round % 3 === 0) network.reset(1, 2);
    }
    await group.final(ids, all);
    expect(await group.atRest()).toEqual([]);
  });
});

test('connections black-holed in one and in both directions, without namespaces', async () => {
  await withTrial(three, async (group) => {
    const { network } = group;
    network.cut(oneWay([3], [1]));
    await group
      .peer(1)
      .statusWhere('3 is not heard', ({ peers }) =>
        peers.some(({ id, connected }) => id === 3 && !connected),
      );
    await group.final(
      ids,
      ids.flatMap((id) => group.send(id, 20)),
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
    await group.final(ids, open);
    expect(await group.atRest()).toEqual([]);
  });
});
