/** Whom the links of real peers name. */
import { parseInvite } from '../keys/invite.ts';
import { finalAt, joinPeer, linkOf, startPeer, startVoter, valueOf } from '../testing/peers.ts';
import { expect, test } from 'vitest';

test.each([1, 50])('a link for %i names the group and its maker, and nobody else', async (uses) => {
  const { peer: ada } = await startPeer(1, { name: 'Ada Łuk', groupName: 'Choir' });
  const { peer: ben } = await startVoter(2, { inviteLink: await linkOf(ada), name: 'Ben Okafor' });
  const { peer: third } = await joinPeer(3, ada);
  await finalAt(ben, third.messages.sendText({ text: 'hello' }));
  const { link } = valueOf(await ben.membership.makeInvite({ until: 0, uses }));
  expect(valueOf(parseInvite(link))).toMatchObject({
    groupName: 'Choir',
    inviterName: 'Ben Okafor',
  });
  expect(new Set(new URL(link).searchParams.keys())).toEqual(
    new Set(['invite', 'name', 'by', 'seed', 'group']),
  );
});
