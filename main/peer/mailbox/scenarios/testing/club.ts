/** A group without typed ids, whose members have joined by mail. */
import { expect } from 'vitest';
import { APP_FOUNDER_ID } from '../../../../../shared/model.ts';
import { personKeyOf } from '../../../../../shared/persons.ts';
import { must } from '../../../../../shared/util/assert.ts';
import type { PeerOptions } from '../../../assembly/peer.ts';
import { finalAt, until, valueOf } from '../../../testing/peers.ts';
import { PHONE } from './blobs.ts';
import { namesAt, type Person, quit, requestToJoin, type World } from './world.ts';

/** Ada is the sole voter, Ben the other admin, and Cleo a member. All are closed. */
export async function club(
  world: World,
  adaOptions: Partial<PeerOptions> = PHONE,
): Promise<{ ada: Person; ben: Person; cleo: Person; inviteLink: string }> {
  const [ada, ben, cleo] = [
    world.person(APP_FOUNDER_ID, 'Ada'),
    world.person(2, 'Ben'),
    world.person(1, 'Cleo'),
  ];
  let peer = await ada.start(adaOptions);
  await until(() => expect(peer.status().mailbox?.state).toBe('on'));
  const inviteLink = valueOf(await peer.membership.makeInvite({ until: 0, uses: 0 })).link;
  await quit(peer);
  for (const guest of [ben, cleo]) await requestToJoin(guest, inviteLink, PHONE);
  peer = await ada.start(adaOptions);
  await until(() => expect(namesAt(peer)).toHaveLength(3));
  const who = personKeyOf(
    must(
      peer.status().members.find(({ name }) => name === 'Ben'),
      'Ben has joined',
    ),
  );
  await finalAt(peer, peer.membership.setAdmin({ who, isAdmin: true }));
  const { commit } = peer.status();
  await quit(peer);
  for (const guest of [ben, cleo]) {
    peer = await guest.start({ ...PHONE, inviteLink });
    await until(() => expect(peer.status().commit).toBeGreaterThanOrEqual(commit));
    await quit(peer);
  }
  return { ada, ben, cleo, inviteLink };
}
