/** Founds or joins the group behind a direct chat, and keeps it on the servers of the group that both people share. */
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import { relayUrlsOf } from '../../../shared/mailbox/availability.ts';
import { areClubRelays } from '../../../shared/mailbox/club-server.ts';
import { isClubServerLost } from '../../../shared/mailbox/server-member.ts';
import type { PeerError } from '../../../shared/model.ts';
import { ok, type Result } from '../../../shared/util/result.ts';
import { parseInvite } from '../../peer/keys/invite.ts';
import { bytesOfHex } from '../../util/bytes.ts';
import type { ActiveMembership } from '../common/active-membership.ts';
import type { ServiceDeps } from '../common/lazy-service.ts';
import {
  type Contact,
  copyServers,
  foundThrough,
  joinThrough,
  recordedNameOf,
} from '../common/through-carrier.ts';
import { impossible } from '../jobs/attempt.ts';
import type { ReceivedInvitation } from './chat-finder.ts';

/** Idempotent: see {@link foundThrough}. */
export async function createDirectChat(
  deps: ServiceDeps,
  { carrier, person }: Contact,
  ref: GroupRef,
): Promise<Result<GroupRef, PeerError>> {
  const terms = {
    group: bytesOfHex(carrier.origin),
    person,
    name: recordedNameOf({ carrier, person }) ?? t.common.somebody,
  };
  const begin = async ({ peer }: ActiveMembership): Promise<Result<null, PeerError>> =>
    peer.direct.terms === null ? peer.direct.begin(terms) : ok(null);
  const chat = await foundThrough(deps, carrier, {
    ref,
    groupName: null,
    title: terms.name,
    begin,
  });
  return chat.ok ? ok(chat.value.session.ref) : chat;
}

export async function joinChat(
  deps: ServiceDeps,
  received: ReceivedInvitation,
): Promise<Result<GroupRef, PeerError>> {
  const parsed = parseInvite(received.invitation.link);
  if (!parsed.ok) return impossible(t.invitation.damaged);
  const groupName = recordedNameOf(received) ?? t.common.somebody;
  return joinThrough(deps, received, { ...parsed.value, groupName });
}

/** Moves a chat from a club server that a group of both its people has left to that group's new one. */
export async function followClub(
  chat: ActiveMembership,
  partners: readonly Contact[],
): Promise<void> {
  const relays = relayUrlsOf(chat.session.currentStatus ?? chat.peer.status());
  const isStillUsed = partners.some(
    ({ carrier }) =>
      relayUrlsOf(carrier.status).join() === relays.join() && !isClubServerLost(carrier.status),
  );
  if (relays.length === 0 || isStillUsed) return;
  const hasLeft = ({ session }: ActiveMembership, urls: readonly string[]): boolean =>
    urls.every((url) => session.settings?.formerClubRelays?.includes(url) === true);
  const moved = partners.find(({ carrier }) => {
    const next = relayUrlsOf(carrier.status);
    // A chat that has been on the new server was taken back by its people. It stays until only the new one answers.
    const isStranded = isClubServerLost(chat.peer.status()) && !isClubServerLost(carrier.status);
    return areClubRelays(next) && hasLeft(carrier, relays) && (!hasLeft(chat, next) || isStranded);
  });
  if (moved !== undefined) await copyServers(chat.peer, moved.carrier.status);
}
