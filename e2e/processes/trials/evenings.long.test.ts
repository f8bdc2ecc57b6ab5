/** Large groups that quit or crash. evenings.ts generates and measures more such scenarios. */
import { expect, test } from 'vitest';
import { comeBack, quit, talk } from '../evening.ts';
import { exodus } from '../exodus.ts';
import { plain, trial } from '../trial.ts';

test('four of five crash; two peers join through the fifth with the same id, and neither loses a message', async () => {
  await trial({ ids: [1, 2, 3, 4, 5], wiring: plain }, async (group) => {
    await Promise.all([2, 3, 4, 5].map((id) => group.peer(id).kill()));
    const invite = await group.peer(1).invite();
    const asNine = { joinBy: ['--invite', invite, '--id', '9'] };
    await group.start(7, asNine);
    await talk(group, [1, 7]);
    await quit(group, 7);
    await group.start(8, asNine);
    await talk(group, [1, 8]);
    await comeBack(group, [2, 3, 4, 5]);
    await group.peer(8).statusWhere('is a voter', ({ voters }) => voters.includes(9));
    const late = group.cluster.spawnPeer(7, [], asNine);
    expect(await late.event('error')).toMatchObject({ code: 'ID_TAKEN' });
    await late.ended();
    // The peer continues under another id, with its messages.
    await comeBack(group, [7]);
    await talk(group, [1, 7, 8]);
    expect(await group.comesToRest(30_000, 'any')).toEqual([]);
    expect(await group.histories.atRest(group.cluster.running())).toEqual([]);
  });
});

test('nine quit at the same instant; any two of the last three voters are a quorum', async () => {
  expect(await exodus(9, 0)).toEqual([]);
});
