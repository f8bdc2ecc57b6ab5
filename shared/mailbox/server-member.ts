/** The club server and programs as members of a group. They are listed, because their operators read along, but count as no persons. */
import { hasFeature, LIMITATION } from '../features.ts';
import {
  APP_FOUNDER_ID,
  type DeviceOrPersonKey,
  isCurrentMember,
  type MemberDevice,
  type MemberPerson,
} from '../model.ts';
import { devicesOf, personOf, personsOf, selfMemberOf } from '../persons.ts';
import type { PeerStatus } from '../status/peer.ts';
import { relayUrlsOf, chosenRelaysOf } from './availability.ts';
import { areClubRelays } from './club-server.ts';
import { isRelayUnavailable } from '../status/mailbox.ts';

type Group = Pick<PeerStatus, 'mailbox' | 'members'>;

/** Any member can announce the feature bit, so it counts only for the founder or an admin, and on a single device. */
export function isServerMember(group: Group, who: DeviceOrPersonKey): boolean {
  const devices = devicesOf(personOf(who, group.members), group.members);
  if (devices[0] === undefined || devices.length > 1) return false;
  const { admin, features = 0, id, invitedBy } = devices[0];
  return (
    hasFeature(features, LIMITATION.oneGroup) &&
    (admin === true || (id === APP_FOUNDER_ID && invitedBy === undefined)) &&
    areClubRelays(relayUrlsOf(group))
  );
}

/** Whether this member is the club server, or has only devices that say that they are programs. */
export function isProgramMember(group: Group, who: DeviceOrPersonKey): boolean {
  const devices = devicesOf(personOf(who, group.members), group.members).filter(isCurrentMember);
  const isProgram = ({ features = 0 }: MemberDevice): boolean =>
    hasFeature(features, LIMITATION.program);
  return (devices.length > 0 && devices.every(isProgram)) || isServerMember(group, who);
}

/** `personsOf` without the club server and programs. */
export function humansOf(group: Group): readonly MemberPerson[] {
  return personsOf(group.members).filter(({ key }) => !isProgramMember(group, key));
}

/** A club server's default name. Its invite links name this inviter even if it has another. */
export const SERVER_NAME = 'Server';

export function isLinkByServer(link: {
  readonly inviterName?: string;
  readonly relays?: readonly string[];
}): boolean {
  return link.inviterName === SERVER_NAME && areClubRelays(link.relays ?? []);
}

/** The name of the person who invites with a link; empty if it has none, or is a club server's. */
export function invitingPersonOf(link: Parameters<typeof isLinkByServer>[0]): string {
  return isLinkByServer(link) ? '' : (link.inviterName ?? '');
}

/** Whether the group's mailbox is on club servers, and this peer reaches none of them. */
export function isClubServerLost(group: Pick<Group, 'mailbox'>): boolean {
  return areClubRelays(relayUrlsOf(group)) && chosenRelaysOf(group).every(isRelayUnavailable);
}

/** Whether this device's user can move the group to a new server. */
export function mayMoveClub(status: PeerStatus): boolean {
  return (
    isClubServerLost(status) &&
    selfMemberOf(status)?.admin === true &&
    status.members.some(({ features = 0 }) => hasFeature(features, LIMITATION.oneGroup))
  );
}
