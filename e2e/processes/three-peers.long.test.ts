/** A backlog that is larger than a connection’s send buffer. */
import { expect, test } from 'vitest';
import { plainNetwork, withTrial } from './trial.ts';

test('a pending backlog larger than a connection’s send buffer is committed', async () => {
  await withTrial({ ids: [1, 2], wiring: plainNetwork }, async (group) => {
    await group.peer(2).kill();
    await group.peer(1).statusWhere('no quorum', ({ established }) => !established);
    const texts: string[] = [];
    while (texts.length < 700) {
      const more = group.send(1, 100, 'x'.repeat(50_000));
      await group.accepted(1, more);
      texts.push(...more);
    }
    await group.start(2);
    await group.final([1, 2], texts);
    expect(await group.atRest()).toEqual([]);
  });
});
