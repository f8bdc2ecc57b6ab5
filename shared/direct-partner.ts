/** Direct chats: finds the other person, and decides whether a chat with a member can begin. Pure. */
import { hasFeature, LIMITATION } from './features.ts';
import type { Capabilities } from './ipc/capabilities.ts';
import {
  isCurrentMember,
  isAuthorised,
  type MemberDevice,
  type MemberPerson,
  type PersonKey,
} from './model.ts';
import { devicesOf, personsOf, personKeyOf } from './persons.ts';
import type { PeerStatus } from './status/peer.ts';

/** The other person in a direct chat, also after leaving it; null until one has joined. */
export function partnerOf(
  chat: Pick<PeerStatus, 'key' | 'members' | 'person'>,
): MemberPerson | null {
  const self = personKeyOf(chat);
  return (
    personsOf(chat.members).find((person) => person.key !== self && isAuthorised(person)) ?? null
  );
}

export function currentDevicesOf(
  person: PersonKey,
  { members }: Pick<PeerStatus, 'members'>,
): readonly MemberDevice[] {
  return devicesOf(person, members).filter(isCurrentMember);
}

/**
 * Why no direct chat can begin.
 * - `gone`: the user or the addressee is not a current member, or both are the same person.
 * - `needs-mailbox`: a browser accepts no connections, so it can be reached only through the mailbox, or by the computer that
 *   serves its page.
 * - `no-relays`: one of the two uses a page that reaches no relay, so only the computer that serves it can begin a chat.
 * - `server`: the addressee is a headless peer.
 * - `keeps-nothing`: this browser would lose the only copy of the chat at a reload.
 */
export type DirectObstacle = 'gone' | 'needs-mailbox' | 'no-relays' | 'server' | 'keeps-nothing';

export function directObstacle(
  status: PeerStatus,
  addressee: PersonKey,
  host: Pick<Capabilities, 'listens' | 'relays' | 'retention'> & { readonly servesPage: boolean },
): DirectObstacle | null {
  const self = personKeyOf(status);
  const devices = currentDevicesOf(addressee, status);
  const isSelfMember = currentDevicesOf(self, status).some(({ key }) => key === status.key);
  if (addressee === self || devices.length === 0 || !isSelfMember) return 'gone';
  const allHave = (bit: number): boolean =>
    devices.every(({ features = 0 }) => hasFeature(features, bit));
  if (allHave(LIMITATION.oneGroup)) return 'server';
  if (host.retention !== 'everything') return 'keeps-nothing';
  const mayServePage = host.listens && host.servesPage;
  if (host.relays === 'none' || (allHave(LIMITATION.noRelays) && !mayServePage)) return 'no-relays';
  if (status.mailbox?.state === 'on') return null;
  const hasComputer = devices.some(({ learner }) => learner !== true);
  return host.listens && (hasComputer || host.servesPage) ? null : 'needs-mailbox';
}
