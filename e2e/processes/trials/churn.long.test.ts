/** Any members who are online together can exchange messages. churn.ts generates more such scenarios. */
import { expect, test } from 'vitest';
import { restartPeers, quit, exchangeMessages } from '../churn-scenario.ts';
import { plainNetwork, withTrial } from '../trial.ts';

test('three quit one after the other; the first two meet in the morning, then the third comes', async () => {
  await withTrial({ ids: [1, 2, 3], wiring: plainNetwork }, async (group) => {
    await exchangeMessages(group, [1, 2, 3]);
    for (const id of [1, 2, 3]) await quit(group, id);
    await restartPeers(group, [1, 2]);
    await exchangeMessages(group, [1, 2]);
    await restartPeers(group, [3]);
    expect(await group.atRest()).toEqual([]);
  });
});
