/** Five real processes under a network partition and a simultaneous crash. */
import { expect, test } from 'vitest';
import { ids, onFive, converse, partitionAndHeal } from './fixtures/partitions.ts';

test('a leader cut off with one follower commits nothing', async () => {
  await onFive((group) => partitionAndHeal(group, [4, 5]));
});

test('all processes die at once and come back with everything', async () => {
  await onFive(async (group) => {
    await converse(group, ids);
    const { accepted } = group.peer(1);
    const [own = []] = ids.map((id) => group.send(id, 50));
    const kept = (): readonly string[] => own.filter((text) => accepted.has(text));
    await group.peer(1).until('some are accepted', () => kept().length > 20);
    await Promise.all(ids.map((id) => group.peer(id).kill()));
    await Promise.all(ids.map((id) => group.start(id)));
    await group.cluster.settled();
    await converse(group, ids);
    // Later messages of the same author are final.
    group.peer(5).send({ cmd: 'history', limit: 1_000 });
    const { entries } = await group.peer(5).event('history');
    expect(entries.map(({ text }) => text)).toEqual(expect.arrayContaining([...kept()]));
    expect(await group.atRest()).toEqual([]);
  });
});
