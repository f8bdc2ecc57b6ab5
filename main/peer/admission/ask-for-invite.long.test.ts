/** Invite requests to the port of a real peer. */
import { once } from 'node:events';
import { connect } from 'node:net';
import { expect, test, vi } from 'vitest';
import { err } from '../../../shared/util/result.ts';
import {
  INVITE_REQUEST_PROTOCOL,
  sendInviteRequest,
} from '../../platform/network/invite-request.ts';
import { beginTls, bindingOf } from '../../platform/network/tls-transport.ts';
import { parseInvite } from '../keys/invite.ts';
import { InviteRequests } from '../network/invite-requests.ts';
import type { PeerOptions } from '../peer-options.ts';
import { openTestPeer, NO_INVITES, startPeer, until, valueOf } from '../testing/peers.ts';
import { askForInvite, groupInviteIn } from './ask-for-invite.ts';
import { createGroup } from '../keys/group-id.ts';
import { founder } from '../keys/testing/groups.ts';
import { InviteCredentials } from './invite-credentials.ts';

const nothing = (): void => undefined;

async function startMember(options: Partial<PeerOptions> = {}) {
  const list = new InviteRequests<null>(
    {
      audienceOf: () => 'local',
      inviteTo: () => Promise.resolve(peer.membership.requestedLink()),
      onAdded: nothing,
      onRemoved: nothing,
    },
    () => performance.now(),
  );
  const { events, peer } = await startPeer(1_000_000, {
    ...options,
    onInviteRequest: (requester) => list.handle(null, requester),
  });
  const place = { host: '127.0.0.1', port: events.find(({ kind }) => kind === 'ready').port };
  /** Gives up instead of asking again. */
  const ask = () => {
    const abort = new AbortController();
    const lost = (): void => abort.abort();
    return askForInvite([place], 'Ben', { shown: nothing, lost, signal: abort.signal });
  };
  return { ask, list, peer, place };
}

test('a request stays while the group is made to work from anywhere', async () => {
  // Without bootstrap nodes, the DHT node stays on loopback and contacts nobody.
  const { ask, list, peer } = await startMember({ bootstrap: [], followsReach: true });
  const asking = ask();
  await until(() => expect(list.pending).toHaveLength(1));
  const [request] = list.pending;
  valueOf(await peer.reach.choose({ isAnywhere: true }));
  await until(() => expect(peer.status().natTraversal).toBe('blocked'));
  expect(list.pending).toEqual([request]);
  list.settle(request.id, 'admitted');
  expect((await asking).ok).toBe(true);
});

test('thirty guests who are admitted at once all get in, and leave no open invite', async () => {
  const { list, peer, place } = await startMember();
  const joining = Array.from({ length: 30 }, async (_, at) => {
    const stream = beginTls(connect({ ...place, localAddress: `127.0.0.${at + 2}` }), [
      INVITE_REQUEST_PROTOCOL,
    ]);
    await once(stream, 'secureConnect');
    const link = valueOf(
      await sendInviteRequest({ stream, binding: bindingOf(stream) }, `Guest ${at}`, nothing),
    );
    stream.destroy();
    const guest = await openTestPeer(at + 2, {
      inviteLink: groupInviteIn(link),
      isInviteRequested: true,
    });
    await vi.waitFor(
      () => expect(guest.events.map(({ kind }) => kind)).toContain('ready'),
      120_000,
    );
    // One thread can't carry the 465 connections of the whole class.
    await guest.peer.close();
  });
  await until(() => expect(list.pending).toHaveLength(30));
  for (const { id } of list.pending) list.settle(id, 'admitted');
  await Promise.all(joining);
  await until(() =>
    expect(peer.membership.invites().map(({ used, uses }) => [used, uses])).toEqual(
      Array.from({ length: 30 }, () => [1, 1]),
    ),
  );
});

test('an unused answer is listed nowhere and expires, and a closing peer ends its requests', async () => {
  const { ask, list, peer } = await startMember();
  const { invite } = valueOf(parseInvite(peer.membership.requestedLink())).bearerInvite;
  expect([invite.uses, invite.until > 0, peer.membership.invites()]).toEqual([1, true, []]);
  const answer = ask();
  await until(() => expect(list.pending).toHaveLength(1));
  await peer.close();
  expect(await answer).toEqual(err('unreachable'));
  await until(() => expect(list.pending).toEqual([]));
});

test('a chat of two takes no request', async () => {
  const { ask } = await startMember({ isDirect: true });
  expect(await ask()).toEqual(err('closed'));
});

test('an answer leads into a group, and never into a chat of two', () => {
  const isAccepted = (isDirect: boolean): boolean => {
    const { id: groupId, roots } = createGroup(founder.publicKey, isDirect);
    const guest = new InviteCredentials(
      founder,
      { parsedLink: { groupId }, code: null, isInviteRequested: true },
      NO_INVITES,
    );
    const credentials = { kind: 'member', roots, seq: 1, inviteChain: [] };
    return (
      guest.authorise({
        credentials,
        groupId,
        knock: groupId,
        peer: { key: founder.publicKey },
      }) === null
    );
  };
  expect([isAccepted(false), isAccepted(true)]).toEqual([true, false]);
});

test.each(['link', 'recovery'] as const)(
  'a %s invite is no answer, also in disguise',
  async (kind) => {
    const { peer } = await startMember();
    const { link } = await until(async () => valueOf(await peer.devices.makeInvite({ kind })));
    expect([link, link.replace('//device', '//join')].map(groupInviteIn)).toEqual([null, null]);
  },
);
