/** A dismissed admin removes a member by mail, and neither has heard of the dismissal. */
import { selfMemberOf } from '../../../../shared/persons.ts';
import { finalAt, linkOf, until, valueOf } from '../../testing/peers.ts';
import { finalTexts, namesAt, quit, requestToJoin, World } from './testing/world.ts';
import { expect, test } from 'vitest';

const OPEN = { staysOpenIfExcluded: true };
const isRemoved = (peer) => selfMemberOf(peer.status()).excluded === true;

test('the member is out until the group’s mail shows that the removal is void', async () => {
  const world = await World.create();
  const [ada, ben] = await world.pairByMail();
  const cleo = world.person(3, 'Cleo');
  let peer = await ada.startAndRead();
  const keyOf = (name) => peer.status().members.find((member) => member.name === name).key;
  await finalAt(peer, peer.membership.setAdmin({ who: keyOf('Ben'), isAdmin: true }));
  const inviteLink = await linkOf(peer);
  await quit(peer);
  await requestToJoin(cleo, inviteLink);
  peer = await ada.start();
  await until(() => expect(namesAt(peer)).toContain('Cleo'));
  await quit(peer);
  peer = await cleo.start({ inviteLink });
  await until(() => expect(peer.status().mailbox?.state).toBe('on'));
  await quit(peer);

  peer = await ada.start({ mailbox: undefined });
  await finalAt(peer, peer.membership.setAdmin({ who: keyOf('Ben'), isAdmin: false }));
  await peer.close();
  peer = await ben.startAndRead();
  valueOf(await peer.membership.removeMember({ who: keyOf('Cleo') }));
  await quit(peer);
  peer = await cleo.start(OPEN);
  await until(() => expect(isRemoved(peer)).toBe(true));
  await peer.stop();
  peer = await cleo.startAndRead(OPEN);
  expect(isRemoved(peer)).toBe(true);
  await peer.stop();

  await quit(await ada.startAndRead());
  peer = await cleo.start(OPEN);
  await until(() => expect(isRemoved(peer)).toBe(false));
  valueOf(await peer.messages.sendText({ text: 'still here' }));
  await quit(peer);
  peer = await ada.start();
  await until(async () => expect(await finalTexts(peer)).toEqual(['still here']));
});
