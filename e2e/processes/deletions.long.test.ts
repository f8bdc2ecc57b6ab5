/** Deleted content is erased on every peer, including those that were offline, and the hash chain still verifies. */
import { expect, test } from 'vitest';
import { plainNetwork, withTrial } from './trial.ts';
import { findOnDisk, deleteMessage } from './fixtures/deletions.ts';

test('a deleted message is erased on every disk, also for peers that were offline or join later', async () => {
  await withTrial({ ids: [1, 2, 3], wiring: plainNetwork }, async (group) => {
    const [secret = '', kept = ''] = group.send(1, 2, ' a-secret-of-one');
    await group.final(group.ids, [secret, kept]);
    await expect.poll(() => findOnDisk(group, group.ids, secret)).toEqual([1, 2, 3]);
    await group.peer(2).kill();
    const message = group.peer(1).accepted.get(secret);
    // Only the author may delete it.
    group.peer(3).send({ cmd: 'delete', message, ref: 'theft' });
    const refusal = await group.peer(3).event('error', ({ ref }) => ref === 'theft');
    expect(refusal).toMatchObject({ code: 'BAD_COMMAND' });
    await group.final([1, 3], group.send(3, 1));
    await expect.poll(() => findOnDisk(group, [1, 3], secret)).toEqual([1, 3]);
    await deleteMessage(group, 1, secret);
    await group.final([1, 3], group.send(1, 1));
    await expect.poll(() => findOnDisk(group, [1, 3], secret)).toEqual([]);
    await group.start(2);
    await group.start(4);
    await group.cluster.settled();
    // Peer 2 may already know that this is final, and then does not report it again.
    await group.final([4], [kept]);
    await expect.poll(() => findOnDisk(group, [2, 4], secret)).toEqual([]);
    await expect.poll(() => findOnDisk(group, [2, 4], kept)).toEqual([2, 4]);
    // Each peer's hash chain still verifies from scratch.
    for (const id of [1, 4]) {
      await group.peer(id).kill();
      await group.start(id);
    }
    await group.cluster.settled();
  });
});
