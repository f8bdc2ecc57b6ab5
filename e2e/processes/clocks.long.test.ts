/** Clock skew: a member with a wrong clock is warned, and does not block joining peers. */
import { expect, test } from 'vitest';
import { plainNetwork, withTrial } from './trial.ts';
import { clockAhead } from './clock-skew.ts';

const DAY_MS = 86_400_000;

test('a member whose clock is ten days ahead is warned, and blocks no joining peer', async () => {
  await withTrial({ ids: [1, 2], wiring: plainNetwork }, async (group) => {
    // The peer trusts the time of two members, who must already be members when it connects to them.
    const odd = await group.start(3, { env: clockAhead(10 * DAY_MS) });
    await group.cluster.settled();
    expect((await odd.event('error')).code).toBe('CLOCK');
    const link = await group.peer(1).invite({ hours: 24 });
    const [before, ...seeds] = link.split('&seed=');
    // The joining peer dials the member with the skewed clock first.
    const port = group.cluster.portOf(3);
    const first = [before, `127.0.0.1:${port}`, ...seeds].join('&seed=');
    await group.start(8, { joinBy: ['--invite', first] });
    await group.final([1, 2, 3, 8], group.send(8, 1));
    for (const id of [1, 2]) {
      const errors = group.peer(id).events.filter((event) => event.event === 'error');
      // Clocks are compared every few seconds. From then on an inviter is rightly warned of peer 3.
      expect(errors.filter(({ message }) => !message.includes('behind that of peer_3'))).toEqual(
        [],
      );
    }
  });
});
