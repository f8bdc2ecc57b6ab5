import { createIdentity } from '../keys/identity.ts';
import { formatInvite, parseInvite } from '../keys/invite.ts';
import {
  finalAt,
  linkOf,
  openTestPeer,
  startPeer,
  startVoter,
  until,
  valueOf,
} from '../testing/peers.ts';
import { expect, test } from 'vitest';

async function isRefused(name: string, inviteLink: string): Promise<void> {
  const { events } = await openTestPeer(3, { inviteLink, name });
  await until(() => expect(events.map(({ kind }) => kind)).toContain('error'));
}

test('the inviter learns whom her full invite has refused, unless the link is forged, revoked or a removed member’s', async () => {
  const { events, peer: ada } = await startPeer(9);
  const full = await linkOf(ada);
  const { peer: ben } = await startVoter(2, { inviteLink: full });
  const revoked = valueOf(await ada.membership.makeInvite({ until: 0, uses: 1 }));
  await finalAt(ada, ada.membership.revokeInvite({ inviteKey: revoked.key }));
  await isRefused('Revoked', revoked.link);
  const real = valueOf(parseInvite(full));
  const invite = {
    ...real.bearerInvite.invite,
    signature: createIdentity().sign(Uint8Array.of(1)),
  };
  await isRefused(
    'Forged',
    formatInvite({ ...real, bearerInvite: { ...real.bearerInvite, invite } }),
  );
  await isRefused('Cleo', full);
  const told = () => events.findLast(({ kind }) => kind === 'status').status.turnedAway;
  await until(() => expect(told()).toMatchObject([{ name: 'Cleo', why: 'used' }]));
  expect(ben.status().turnedAway).toBeUndefined();
  await finalAt(ada, ada.membership.removeMember({ who: ben.status().key }));
  await isRefused('Ben again', full);
  expect(ada.status().turnedAway).toHaveLength(1);
});
