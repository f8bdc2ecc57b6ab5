/**
 * Gives a group that the server has founded its first human admin: the guest of one single-use invite. Each step follows from the log
 * and the stored key of that invite, so it is safe to repeat, and to interrupt.
 */
import {
  type InviteKey,
  type InviteView,
  isCurrentMember,
  isInviteUsable,
  type PersonKey,
} from '../../shared/model.ts';
import { personKeyOf, personsOf } from '../../shared/persons.ts';
import { payloadOf } from '../../shared/record/payload.ts';
import { DAY_MS } from '../../shared/util/durations.ts';
import type { Peer } from '../peer/assembly/peer.ts';

/**
 * Takes the next step, for a peer that is an admin and has the whole log. Resolves with the invite whose key must be stored for the next
 * call; null if no first admin is needed.
 */
export async function advanceFirstAdmin(
  peer: Peer,
  inviteKey: InviteKey | null,
  now: number,
): Promise<InviteView | null> {
  const { membership } = peer;
  const status = peer.status();
  const others = personsOf(status.members).filter(({ key }) => key !== personKeyOf(status));
  if (inviteKey === null && others.length > 0) return null;
  const invite = membership.invites().find(({ key }) => key === inviteKey) ?? null;
  if (invite !== null && invite.used > 0) {
    const guest = others.find(({ invitedWith }) => invitedWith === inviteKey);
    // Of two guests who use the link at once, only the final log says which one it has admitted.
    if (guest?.admissionSeq === undefined) return invite;
    if (!isCurrentMember(guest) || (await hasAppointment(peer, guest.key))) return null;
    return (await membership.setAdmin({ who: guest.key, isAdmin: true })).ok ? null : invite;
  }
  const hasAdmin = others.some((person) => person.admin === true && isCurrentMember(person));
  if (invite !== null && !hasAdmin && isInviteUsable(invite, now)) return invite;
  // By mail an expired invite would admit for some days more.
  if (invite?.isRevoked === false) await membership.revokeInvite({ inviteKey: invite.key });
  if (hasAdmin) return null;
  const made = await membership.makeInvite({ uses: 1, until: now + DAY_MS });
  return made.ok ? made.value : invite;
}

/** Whether this peer has appointed the person before. If they are no admin now, they were dismissed. */
async function hasAppointment(peer: Peer, person: PersonKey): Promise<boolean> {
  const { key: self } = peer.status();
  for await (const entries of peer.history.all('control-records', Infinity)) {
    for (const { author, body } of entries) {
      const payload = author === self ? payloadOf(body) : null;
      if (payload?.kind === 'appointment' && payload.who === person) return true;
    }
  }
  return false;
}
