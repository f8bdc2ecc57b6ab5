import { linkOf, startPeer, valueOf } from '../../peer/testing/peers.ts';
import { JoinProgress } from './join-progress.ts';
import { joinTargetOf } from './join-target.ts';
import { expect, test } from 'vitest';

const inviteSummary = (target) => new JoinProgress(target).phase.invited;

test('an invite names its inviter, and a link for a device names none', async () => {
  const { peer } = await startPeer(1, { name: 'Ben' });
  const { link } = valueOf(await peer.devices.makeInvite({ kind: 'link' }));
  expect(inviteSummary(joinTargetOf({ inviteLink: await linkOf(peer) })).inviterName).toBe('Ben');
  expect(inviteSummary(joinTargetOf({ inviteLink: link, isDevice: true })).inviterName).toBe('');
});
