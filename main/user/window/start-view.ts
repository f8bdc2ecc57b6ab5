/** What the start screen shows without knowing the user's groups. A browser's page shows it before its worker has loaded. */
import type { InviteLinkInfo, StartView } from '../../../shared/ipc/contract.ts';
import { areClubRelays } from '../../../shared/mailbox/club-server.ts';
import { relayName } from '../../../shared/mailbox/relay-text.ts';
import { invitingPersonOf, isLinkByServer } from '../../../shared/mailbox/server-member.ts';
import type { InviteRoute } from '../../peer/keys/invite-route.ts';
import { ALL_INTERFACES, FIRST_PROPOSED_PORT } from '../../util/addresses.ts';
import { hexOf } from '../../util/bytes.ts';

export function emptyStartView(version: string): StartView {
  const proposed = { id: null, name: '', host: ALL_INTERFACES, port: FIRST_PROPOSED_PORT };
  return { proposed, inviteLink: '', isFromClipboard: false, error: null, version };
}

/** A link's contents, for a user who is not in its group. */
export function inviteInfoOf(link: InviteRoute): InviteLinkInfo {
  const { groupId, groupName, hasPeople, origin, relays, seeds } = link;
  return {
    groupId: hexOf(groupId),
    groupName,
    inviterName: invitingPersonOf(link),
    seeds,
    existingGroup: null,
    ...(relays && { usesMailbox: true }),
    ...(areClubRelays(relays ?? []) && { usesClubServer: true }),
    ...(areClubRelays(relays ?? []) && origin && { isMovedClub: true }),
    ...(isLinkByServer(link) && !hasPeople && { newServer: relayName(relays?.[0] ?? '') }),
  };
}
