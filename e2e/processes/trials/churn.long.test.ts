/** Large groups that quit or crash. churn.ts generates and measures more such scenarios. */
import { expect, test } from 'vitest';
import { restartPeers, quit, exchangeMessages } from '../churn-scenario.ts';
import { runMassQuit } from '../mass-quit.ts';
import { plainNetwork, withTrial } from '../trial.ts';

test('four of five crash; two peers join through the fifth with the same id, and neither loses a message', async () => {
  await withTrial({ ids: [1, 2, 3, 4, 5], wiring: plainNetwork }, async (group) => {
    await Promise.all([2, 3, 4, 5].map((id) => group.peer(id).kill()));
    const invite = await group.peer(1).invite();
    const asNine = { joinBy: ['--invite', invite, '--id', '9'] };
    await group.start(7, asNine);
    await exchangeMessages(group, [1, 7]);
    await quit(group, 7);
    await group.start(8, asNine);
    await exchangeMessages(group, [1, 8]);
    await restartPeers(group, [2, 3, 4, 5]);
    await group.peer(8).statusWhere('is a voter', ({ voters }) => voters.includes(9));
    const late = group.cluster.spawnPeer(7, [], asNine);
    expect(await late.event('error')).toMatchObject({ code: 'ID_TAKEN' });
    await late.ended();
    // The peer continues under another id, with its messages.
    await restartPeers(group, [7]);
    await exchangeMessages(group, [1, 7, 8]);
    expect(await group.waitForConvergence(30_000, 'any')).toEqual([]);
    expect(await group.histories.atRest(group.cluster.running())).toEqual([]);
  });
});

test('nine quit at the same instant; any two of the last three voters are a quorum', async () => {
  expect(await runMassQuit(9, 0)).toEqual([]);
});
