/**
 * Peers of 5cbec3fa refuse a new higher-id candidate for an hour in every group; current peers do not. A mixed group
 * must still keep one leader.
 */
import { expect, test } from 'vitest';
import { group, sendAndCommitOnAll } from './fixtures/released.ts';
import { released } from './releases.ts';

test.each([
  { older: [1], leader: 1 },
  { older: [3], leader: 2 },
])(
  'where peer $older is of 5cbec3fa, peer $leader leads in one epoch',
  async ({ leader, older }) => {
    for (const id of [1, 2, 3]) {
      await group.startPeer(id, [], older.includes(id) ? released('5cbec3fa') : {});
      await group.allStatus(
        `${id} voters`,
        ({ established, voters }) => established && voters.length === id,
      );
    }
    await group.allStatus(
      `all follow ${leader}`,
      (status) => status.established && status.leader === leader,
    );
    const { epoch } = await group.peer(leader).status();
    for (let round = 0; round < 30; round++)
      await sendAndCommitOnAll(group.peer(1 + (round % 3)), `round ${round}`);
    for (const peer of group.running())
      expect(await peer.status()).toMatchObject({ epoch, leader });
  },
);
