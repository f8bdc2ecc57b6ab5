import { provesAlias } from '../keys/alias.ts';
import { finalAt, linkOf, openTestPeer, startPeer, until, valueOf } from '../testing/peers.ts';
import { expect, test, vi } from 'vitest';

const BEN = { group: new Uint8Array(16), person: 'b'.repeat(64), name: 'Ben' };

async function refusalOf(inviteLink: string): Promise<string | undefined> {
  const { events } = await openTestPeer(7, { inviteLink });
  return until(() => {
    const [error] = events.flatMap((event) => (event.kind === 'error' ? [event.error] : []));
    expect(error).toBeDefined();
    return `${error.code}: ${error.message}`;
  });
}

test('a direct chat admits one person by its one invite, and has no admin, not even after a fork', async () => {
  const ada = await startPeer(2);
  const earlier = await linkOf(ada.peer);
  valueOf(await ada.peer.direct.begin(BEN));
  const inviteLink = ada.peer.direct.link() ?? '';
  expect(await refusalOf(earlier)).toMatch(/does not let this peer in/);

  // The invite that a peer leaves for others on its machine.
  const put = vi.fn().mockResolvedValue({ ok: true });
  const ben = await startPeer(1, { inviteLink, inviteStore: { put } });
  await until(() => expect(ben.peer.status().voterSets).toMatchObject([{ length: 2 }]));
  expect(ben.peer.status().direct).toEqual({ founder: ada.peer.status().key, to: 'Ben' });
  expect(await refusalOf(inviteLink)).toMatch(/^INVITE_USED/);
  for (const { peer } of [ada, ben]) {
    expect(peer.status().members.map(({ admin }) => admin)).toEqual([undefined, undefined]);
    expect((await peer.membership.makeInvite({ until: 0, uses: 1 })).ok).toBe(false);
    expect((await peer.membership.makeJoinCode()).ok).toBe(false);
  }
  expect(
    await refusalOf(ben.peer.membership.inviteLinkOf(put.mock.lastCall[0].bearerInvite) ?? ''),
  ).toMatch(/does not let this peer in/);
  expect((await ada.peer.membership.removeMember({ who: ben.peer.status().key })).ok).toBe(false);

  await Promise.all([ada.peer.close(), ben.peer.close()]);
  const { peer } = await startPeer(1, { data: ben.data, fork: { kind: 'create' } });
  await finalAt(peer, peer.messages.sendText({ text: 'alone' }));
  expect(peer.status().members.some(({ admin }) => admin)).toBe(false);
});

test('a group with a second person cannot become a direct chat', async () => {
  const ada = await startPeer(2);
  await startPeer(1, { inviteLink: await linkOf(ada.peer) });
  expect(await ada.peer.direct.begin(BEN)).toMatchObject({ error: { code: 'BAD_COMMAND' } });
});

test('an alias proves its own claim and no other', async () => {
  const { peer } = await startPeer(1);
  const { groupId: origin = '', key: device } = peer.status();
  const claim = { origin, device, chat: 'c'.repeat(32), person: BEN.person };
  const alias = peer.direct.signAlias(claim.chat, claim.person);
  expect(provesAlias([alias], claim)).toBe(true);
  for (const [field, value] of Object.entries(claim)) {
    expect(provesAlias([alias], { ...claim, [field]: '1'.repeat(value.length) })).toBe(false);
  }
  // Every member of the group can compute the tag.
  expect(provesAlias([alias.fill(0, 16)], claim)).toBe(false);
});

test('a group that was founded as a chat admits nobody by an ordinary invite, even if it never begins', async () => {
  const ada = await startPeer(2, { isDirect: true });
  expect(await refusalOf(await linkOf(ada.peer))).toMatch(/does not let this peer in/);
});
