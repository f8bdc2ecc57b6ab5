/** Founds or joins the group behind a direct chat. It inherits the connection settings of the group that both people share. */
import { currentDevicesOf } from '../../../shared/direct-partner.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupRef, RequestedProfile } from '../../../shared/ipc/contract.ts';
import { relayUrlsOf } from '../../../shared/mailbox/availability.ts';
import type { PeerError, PersonKey } from '../../../shared/model.ts';
import { personKeyOf } from '../../../shared/persons.ts';
import { RELAYS_MAX } from '../../../shared/record/mailbox.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { must } from '../../../shared/util/assert.ts';
import { ok, type Result } from '../../../shared/util/result.ts';
import { formatInvite, parseInvite } from '../../peer/keys/invite.ts';
import { bytesOfHex } from '../../util/bytes.ts';
import { joinTargetOf } from '../opener/join-target.ts';
import { foundParams } from '../opener/open-params.ts';
import { notReady } from '../error-text.ts';
import type { GroupManager } from '../group-manager.ts';
import type { SettingsStore } from '../settings/settings-store.ts';
import { type ActiveMembership, activeMembershipOf } from '../user/active-membership.ts';
import type { Contact, ReceivedInvitation } from './chat-finder.ts';
import { beginJoin, type JoinsDeps } from '../joins.ts';
import { areClubRelays } from '../../../shared/mailbox/club-server.ts';
import { isClubServerLost } from '../../../shared/mailbox/server-member.ts';

export interface ChatOpenerDeps {
  readonly manager: JoinsDeps['manager'] & Pick<GroupManager, 'leavePermanently'>;
  readonly settingsStore: SettingsStore;
}

export function personNameOf(person: PersonKey, status: PeerStatus): string {
  return currentDevicesOf(person, status)[0]?.name ?? t.common.somebody;
}

export async function createDirectChat(
  { manager, settingsStore }: ChatOpenerDeps,
  contact: Contact,
): Promise<Result<GroupRef, PeerError>> {
  const { carrier } = contact;
  const ref = settingsStore.newRef();
  const opening = foundParams({ ...identityIn(carrier, settingsStore), groupName: '' });
  const usesNatTraversal = carrier.status.natTraversal !== 'off';
  const opened = await manager.addAndOpen(
    ref,
    { ...opening, options: { usesNatTraversal, isDirect: true } },
    true,
  );
  if (!opened.ok) return notReady(opened.error.message);
  const chat = activeMembershipOf(manager.get(ref));
  if (chat === null) return notReady(t.errors.notOpen);
  if (!(await beginChat(chat, contact))) {
    await manager.leavePermanently(chat.session);
    return notReady(t.errors.notOpen);
  }
  chat.session.inheritChoicesFrom(carrier.session);
  return ok(ref);
}

/** Copies the shared group's mailbox servers to the new group, and makes it a direct chat. False if a record was refused. */
async function beginChat(
  { peer }: ActiveMembership,
  { person, carrier }: Contact,
): Promise<boolean> {
  if (!(await copyServers(peer, carrier.status))) return false;
  const name = personNameOf(person, carrier.status);
  return (await peer.direct.begin({ group: bytesOfHex(carrier.origin), person, name })).ok;
}

async function copyServers(
  { mailbox }: ActiveMembership['peer'],
  from: PeerStatus,
): Promise<boolean> {
  if (from.mailbox?.state !== 'on') return true;
  const servers = from.mailbox.fileServers;
  // Sent together, so that they share one write.
  const sent = await Promise.all([
    mailbox.servers.chooseRelays({ relays: relayUrlsOf(from).slice(0, RELAYS_MAX) }),
    servers && mailbox.servers.chooseFileServers({ servers }),
  ]);
  return sent.every((outcome) => outcome?.ok !== false);
}

/** Moves a chat from a club server that a group of both its people has left to that group's new one. */
export async function followClub(
  settingsStore: SettingsStore,
  chat: ActiveMembership,
  partners: readonly Contact[],
): Promise<void> {
  const relays = relayUrlsOf(chat.peer.status());
  const isStillUsed = partners.some(
    ({ carrier }) =>
      relayUrlsOf(carrier.status).join() === relays.join() && !isClubServerLost(carrier.status),
  );
  if (relays.length === 0 || isStillUsed) return;
  const hasLeft = ({ session }: ActiveMembership, urls: readonly string[]): boolean =>
    urls.every((url) => settingsStore.group(session.ref)?.formerClubRelays?.includes(url) === true);
  const moved = partners.find(({ carrier }) => {
    const next = relayUrlsOf(carrier.status);
    // A chat that has been on the new server was taken back by its people. It stays until only the new one answers.
    const isStranded = isClubServerLost(chat.peer.status()) && !isClubServerLost(carrier.status);
    return areClubRelays(next) && hasLeft(carrier, relays) && (!hasLeft(chat, next) || isStranded);
  });
  if (moved !== undefined) await copyServers(chat.peer, moved.carrier.status);
}

/** Resolves once the join is stored; it continues in the background, also after a restart. */
export async function joinChat(
  { manager, settingsStore }: ChatOpenerDeps,
  { invitation, person, carrier }: ReceivedInvitation,
): Promise<Result<GroupRef, PeerError>> {
  const parsed = parseInvite(invitation.link);
  if (!parsed.ok) return notReady(t.invitation.damaged);
  const hasOptedOut = carrier.status.mailbox?.state === 'opted-out';
  // The names in a link are not authenticated.
  const name = personNameOf(person, carrier.status);
  const invite = formatInvite({
    ...parsed.value,
    groupName: name,
    inviterName: name,
    ...(hasOptedOut && { relays: [] }),
  });
  const ref = settingsStore.newRef();
  const requested = identityIn(carrier, settingsStore);
  const join = { ref, requested, target: joinTargetOf({ inviteLink: invite }) };
  const opened = await beginJoin({ manager, settingsStore }, join, true);
  if (!opened.ok) return notReady(opened.error.message);
  if (hasOptedOut) await manager.get(ref)?.mailboxSetup.setMailboxOptOut({ isOptedOut: true });
  return ok(ref);
}

function identityIn(
  { session, status }: ActiveMembership,
  settingsStore: SettingsStore,
): RequestedProfile {
  const host = must(settingsStore.group(session.ref), 'an open group is stored').host;
  return { id: null, name: personNameOf(personKeyOf(status), status), host, port: 0 };
}
