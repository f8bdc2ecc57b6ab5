/** Why no other member is connected, as far as the status shows it. Pure. */
import { t } from '../../shared/i18n/texts.ts';
import { canPostMail, hasUsableRelay, relayUrlsOf } from '../../shared/mailbox/availability.ts';
import { areClubRelays } from '../../shared/mailbox/club-server.ts';
import { isFormerMember } from '../../shared/model.ts';
import type { PeerStatus } from '../../shared/status/peer.ts';
import { isAdmin, offlineNamesText, peopleOf } from './selectors.ts';

/**
 * - `local`: the others are offline, or in another network. Nothing tells which.
 * - `returning`: this member has missed the mailbox, and its link waits for a member.
 * - `by-mail`: texts travel all the same.
 * - `no-ipv4`: the DHT needs IPv4. `no-ipv4-by-mail`: and texts travel all the same.
 * - `away`: nothing is known to be in the way.
 */
export type AloneReason =
  | 'no-network'
  | 'other-network'
  | 'local'
  | 'unanswered'
  | 'stays-out'
  | 'no-relay'
  | 'no-ipv4'
  | 'no-ipv4-by-mail'
  | 'returning'
  | 'by-mail'
  | 'away';

export function aloneReasonOf(status: PeerStatus): AloneReason {
  const { lacksIpv4, mailbox, natTraversal, reach, whereabouts } = status;
  if (whereabouts === 'no-network') return 'no-network';
  if (status.awaitsConsent) return 'unanswered';
  if (mailbox !== undefined && mailbox.state !== 'opted-out') {
    // A club server that is down has a notice of its own.
    if (!hasUsableRelay(mailbox)) return areClubRelays(relayUrlsOf(status)) ? 'away' : 'no-relay';
    if (mailbox.state === 'joining') return status.commit > 0 ? 'returning' : 'away';
    if (!canPostMail(status)) return 'away';
    return lacksIpv4 ? 'no-ipv4-by-mail' : 'by-mail';
  }
  if (natTraversal === 'blocked') return lacksIpv4 ? 'no-ipv4' : 'no-relay';
  if (natTraversal !== 'off' || whereabouts === undefined) return 'away';
  if (mailbox !== undefined || reach?.isAnywhere === true) return 'stays-out';
  return whereabouts === 'other-network' ? 'other-network' : 'local';
}

/** Whether this is a restored backup that knows no other device. Only the user can tell whether one has joined since it was made. */
export function isLoneOldCopy(status: PeerStatus | null): boolean {
  if (status?.stale !== true || status.established || status.healing === 'fetching') return false;
  return status.members.every((member) => member.key === status.key || isFormerMember(member));
}

/** The reason with its remedy. Empty if there is nothing to do. */
export function describeAlone(status: PeerStatus): string {
  // Its notice asks whether there is anybody to wait for.
  if (isLoneOldCopy(status)) return '';
  const reason = aloneReasonOf(status);
  const { offline } = peopleOf(status);
  const { alone } = t.reach;
  switch (reason) {
    case 'by-mail':
      return '';
    case 'away':
      return t.health.alone(offlineNamesText(offline));
    case 'local':
      return alone.local(offlineNamesText(offline));
    case 'other-network':
      return isAdmin(status) ? alone.otherNetworkForAdmin : alone[reason](adminNames(status));
    default:
      return alone[reason];
  }
}

export function adminNames(status: PeerStatus): readonly string[] {
  const { offline, online } = peopleOf(status);
  return [...online, ...offline].filter((person) => person.isAdmin).map(({ name }) => name);
}
