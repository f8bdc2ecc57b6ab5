/** An invite admits by mail for three days after its end, so it must stay revocable for that long. */
import { INVITE_GRACE_MS } from '../../../shared/invites/grace.ts';
import { finalAt, joinPeer, startPeer, until, valueOf } from '../../peer/testing/peers.ts';
import { GroupInvites } from '../open-group/group-invites.ts';
import { expect, test } from 'vitest';

test('the app lists an invite during its grace, without a link to share', () => {
  const invites = [60_000, INVITE_GRACE_MS + 60_000].map((ago) => ({
    until: Date.now() - ago,
    uses: 0,
    used: 0,
    isRevoked: false,
    link: 'lockstep://x',
  }));
  const listed = (mailbox?: object) => {
    const peer = {
      status: () => ({ mailbox }),
      memory: { membership: { invites: () => invites } },
    };
    return new GroupInvites({ peerHandle: peer, site: () => null }).getInvites();
  };
  expect(listed({ state: 'on' })).toEqual([{ ...invites[0], link: null }]);
  expect(listed()).toEqual([]);
});

test('a removal revokes an invite that has just ended', async () => {
  const ada = (await startPeer(5)).peer;
  const ben = (await joinPeer(2, ada)).peer;
  await until(() => expect(ada.status().voters).toEqual([2, 5]));
  const { key } = valueOf(await ada.membership.makeInvite({ uses: 0, until: Date.now() + 1 }));
  const invite = () => ada.membership.invites().find((one) => one.key === key);
  await until(() => expect(Date.now()).toBeGreaterThan(invite().until));
  await finalAt(ada, ada.membership.removeMember({ who: ben.status().key, revokesInvites: true }));
  expect(invite().isRevoked).toBe(true);
});
