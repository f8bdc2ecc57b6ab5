import { INVITE_GRACE_MS } from '../../../shared/invites/grace.ts';
import { ok } from '../../../shared/util/result.ts';
import { createInvite, formatInvite, bearerInviteOf } from '../../peer/keys/invite.ts';
import { founder, testGroup } from '../../peer/keys/testing/groups.ts';
import { makeCopiedLink, offersIn } from './copied-links.ts';
import { expect, test } from 'vitest';

test('a copy revokes this device’s earlier ones while they still admit, also by mail', async () => {
  const link = { device: 'link', makerDevice: 'self', uses: 1, used: 0, isRevoked: false };
  const invites = [
    { ...link, key: 'open', until: Date.now() + 60_000 },
    { ...link, key: 'in its grace', until: Date.now() - 60_000 },
    { ...link, key: 'ended', until: Date.now() - INVITE_GRACE_MS - 60_000 },
    { ...link, key: 'in a note', until: 0 },
    { ...link, key: 'of another device', until: Date.now() + 60_000, makerDevice: 'other' },
  ];
  const revoked = [];
  const peer = {
    devices: { invites: () => invites, makeInvite: async () => ok({ link: 'x?a&group=g' }) },
    membership: { revokeInvite: async ({ inviteKey }) => revoked.push(inviteKey) },
  };
  await makeCopiedLink({ peer, syncState: { offeredBy: [] }, status: { key: 'self' } });
  expect(revoked).toEqual(['open', 'in its grace']);
});

test('of the devices that a pasted link names, the last 16 are kept', () => {
  const bearerInvite = bearerInviteOf(
    founder,
    createInvite(founder, { until: 1, uses: 1, device: 'link' }),
  );
  const link = formatInvite({
    groupId: testGroup.id,
    bearerInvite,
    person: founder.publicKey,
    groupName: '',
    seeds: ['1:127.0.0.1:6001'],
  });
  const via = Array.from({ length: 17 }, (_, i) => String(i).padStart(64, '0'));
  const pasted = link.replace('&group=', `&via=${via.join()}&group=`);
  expect(offersIn(pasted, 'Ada')).toMatchObject([{ offeredBy: via.slice(1) }]);
});
