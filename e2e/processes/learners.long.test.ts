/** Released peers stay in a group with learners: as the admitter, and as a founding learner's successor. */
import { expect, test } from 'vitest';
import { finalAt, joinPeer, linkOf, startPeer, until } from '../../main/peer/testing/peers.ts';
import { group, sendAndCommitOnAll } from './fixtures/released.ts';
import { released, RELEASES } from './releases.ts';

test.each(RELEASES)(
  '%s admits a learner, and goes on when browsers are forbidden',
  async (release) => {
    const { peer: admin } = await startPeer(1);
    const older = await group.startPeer(2, ['--invite', await linkOf(admin)], released(release));
    await until(() => expect(admin.status().voterSets).toEqual([[1, 2]]));
    const { peer: mia } = await startPeer(9, { inviteLink: await older.invite(), learner: true });
    await finalAt(mia, mia.messages.sendText({ text: 'from a phone' }));
    await until(() =>
      expect(admin.status().members.at(-1)).toMatchObject({ id: 9, learner: true }),
    );
    await finalAt(admin, admin.membership.allowBrowsers({ isAllowed: false }));
    await joinPeer(3, admin);
    await sendAndCommitOnAll(older, 'from the older app');
    expect(older.texts()).toEqual(['from a phone', 'from the older app']);
    expect(admin.status().voters).toEqual([1, 2, 3]);
  },
);

test.each(RELEASES)(
  '%s takes over the vote of a learner that founded the group',
  async (release) => {
    const { peer: mia } = await startPeer(1_000_000, { learner: true });
    const older = await group.startPeer(2, ['--invite', await linkOf(mia)], released(release));
    await until(() => expect(mia.status()).toMatchObject({ leader: 2, voterSets: [[2]] }));
    await mia.close();
    await sendAndCommitOnAll(older, 'without the phone');
  },
);
