import { linkOf, startPeer, valueOf } from '../../peer/testing/peers.ts';
import { joinRouteOf } from '../opening-attempt/join-route.ts';
import { inviteSummary } from '../opening-attempt/open-params.ts';
import { expect, test } from 'vitest';

test('an invite names its inviter, and a link for a device names none', async () => {
  const { peer } = await startPeer(1, { name: 'Ben' });
  const { link } = valueOf(await peer.devices.makeInvite({ kind: 'link' }));
  expect(inviteSummary(joinRouteOf({ invite: await linkOf(peer) })).by).toBe('Ben');
  expect(inviteSummary(joinRouteOf({ invite: link, isDevice: true })).by).toBe('');
});
