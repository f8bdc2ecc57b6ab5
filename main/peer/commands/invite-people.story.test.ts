/** Whom the links of real peers name. */
import { keyOf } from '../../../shared/protocol/testing/entries.ts';
import { must } from '../../../shared/util/assert.ts';
import { parseInvite } from '../keys/invite.ts';
import {
  finalAt,
  joinPeer,
  linkOf,
  linkPeer,
  startPeer,
  startVoter,
  until,
  valueOf,
} from '../testing/peers.ts';
import { expect, test } from 'vitest';

test('a link counts current persons and names its maker first; a device link names nobody', async () => {
  const { peer: ada } = await startPeer(1, { name: 'Ada' });
  const { peer: ben } = await startVoter(2, { inviteLink: await linkOf(ada), name: 'Ben Okafor' });
  await linkPeer(3, ada);
  const { peer: nameless } = await joinPeer(4, ada);
  const peopleAtBen = async () => valueOf(parseInvite(await linkOf(ben))).people;
  await finalAt(ben, nameless.messages.sendText({ text: 'hello' }));
  expect(await peopleAtBen()).toEqual({ count: 3, names: ['Ben', 'Ada'] });
  await finalAt(ben, ada.membership.removeMember({ who: nameless.status().key }));
  expect(await peopleAtBen()).toEqual({ count: 2, names: ['Ben', 'Ada'] });
  expect(valueOf(await ben.devices.makeInvite({ kind: 'link' })).link).not.toContain('people=');
});

test('the link of a chat of two names nobody', async () => {
  const { peer: ada } = await startPeer(1, { name: 'Ada' });
  valueOf(await ada.direct.begin({ group: new Uint8Array(16), person: keyOf(2), name: 'Ben' }));
  const inviteLink = await until(() => must(ada.direct.link(), 'the chat has begun'));
  const { peer: ben } = await startPeer(2, { inviteLink, name: 'Ben' });
  await finalAt(ada, ben.messages.sendText({ text: 'hello' }));
  expect(ada.direct.link()).not.toContain('people=');
});
