/** Founds or joins a group for people who share another one, the *carrier*. The new group inherits its connection settings. */
import { currentDevicesOf } from '../../../shared/direct-partner.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { FormError, GroupRef, RequestedProfile } from '../../../shared/ipc/contract.ts';
import { relayUrlsOf } from '../../../shared/mailbox/availability.ts';
import type { PeerError, PeerKey, PersonKey } from '../../../shared/model.ts';
import { devicesOf, selfMemberOf } from '../../../shared/persons.ts';
import { RELAYS_MAX } from '../../../shared/record/mailbox.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { must } from '../../../shared/util/assert.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { formatInvite, type ParsedInviteLink } from '../../peer/keys/invite.ts';
import { hasDhtAddress } from '../../util/addresses.ts';
import { notReady, rejectionText } from '../../groups/error-text.ts';
import { beginJoin } from '../../groups/joins.ts';
import { joinTargetOf } from '../../groups/opener/join-target.ts';
import { foundParams } from '../../groups/opener/open-params.ts';
import { impossible, isForGood } from '../jobs/attempt.ts';
import { type ActiveMembership, activeMembershipOf } from './active-membership.ts';
import type { ServiceDeps } from './lazy-service.ts';

/** A person in a group that the user is also in. That group is the `carrier`: it carries the notes between the two. */
export interface Contact {
  readonly carrier: ActiveMembership;
  readonly person: PersonKey;
}

/** A contact whose group may be closed. */
export interface StoredContact {
  readonly carrier: Pick<ActiveMembership, 'origin'>;
  readonly person: PersonKey;
}

/** The keys of a contact's current devices. */
export function deviceKeysOf({ carrier, person }: Contact): readonly PeerKey[] {
  return currentDevicesOf(person, carrier.status).map(({ key }) => key);
}

/** The name as the log has it, for records and links. Screens show `nameOf`. */
export function recordedNameOf({ carrier, person }: Contact): string | undefined {
  return devicesOf(person, carrier.status.members)[0]?.name;
}

interface Founding {
  /** The caller has stored it with the rest of its intent. */
  readonly ref: GroupRef;
  /** Null for a direct chat. */
  readonly groupName: string | null;
  /** See `OpenParams.title`; by default `groupName`. */
  readonly title?: string;
  /** The user's name; by default the one in the carrier. */
  readonly name?: string | undefined;
  /** Writes the group's further first records. */
  readonly begin?: (founded: ActiveMembership) => Promise<Result<unknown, PeerError>>;
}

/** Takes the steps that an earlier call with this `ref` has left. The group is deleted if one of its first records is refused for good. */
export async function foundThrough(
  { leaving, manager }: ServiceDeps,
  carrier: ActiveMembership,
  { begin, groupName, name, ref, title = groupName ?? '' }: Founding,
): Promise<Result<ActiveMembership, PeerError>> {
  const requested = identityIn(carrier, name);
  // The name is a step of its own: a peer writes it only into a new folder, and an earlier attempt may have left one.
  const opening = foundParams({ ...requested, groupName: '' });
  const usesNatTraversal = carrier.status.natTraversal !== 'off' || null;
  const stayedOutAt = stayedOutAtIn(carrier);
  const options = {
    ...(groupName === null ? { isDirect: true } : opening.options),
    usesNatTraversal,
  };
  const begun = manager.get(ref);
  await begun?.opener.whenStarted();
  const opened =
    begun === null
      ? await manager.addAndOpen(ref, { ...opening, options, stayedOutAt, title }, true)
      : ok(null);
  if (!opened.ok) return notOpened(opened.error);
  const founded = activeMembershipOf(manager.get(ref));
  if (founded === null) return notReady(t.errors.notOpen);
  const { peer, status } = founded;
  const inheritsYes =
    groupName !== null && carrier.status.reach?.isAnywhere === true && stayedOutAt === undefined;
  if (groupName && status.groupName === '') {
    const named = await peer.info.renameGroup({ name: groupName });
    if (!named.ok) return notReady(t.errors.notOpen);
  }
  if (inheritsYes && status.reach === undefined) await peer.reach.choose({ isAnywhere: true });
  const copied =
    peer.mailbox.servers.relays.length > 0 ? ok(null) : await copyServers(peer, carrier.status);
  const written = copied.ok && begin !== undefined ? await begin(founded) : copied;
  if (written.ok) return ok(activeMembershipOf(founded.session) ?? founded);
  if (!isForGood(written.error)) return notReady(t.errors.notOpen);
  if (!manager.isShutDown) await leaving.leave(founded.session);
  return impossible(rejectionText(written.error));
}

/** Keeps the code, by which the job list tells whether the failure may pass. */
function notOpened({ code, message }: FormError): Result<never, PeerError> {
  return err({ code: code as PeerError['code'], message, fatal: false });
}

/** Copies a group's mailbox servers to another group. */
export async function copyServers(
  { mailbox }: ActiveMembership['peer'],
  from: PeerStatus,
): Promise<Result<unknown, PeerError>> {
  if (from.mailbox?.state !== 'on') return ok(null);
  const servers = from.mailbox.fileServers;
  // Sent together, so that they share one write.
  const sent = await Promise.all([
    mailbox.servers.chooseRelays({ relays: relayUrlsOf(from).slice(0, RELAYS_MAX) }),
    servers && mailbox.servers.chooseFileServers({ servers }),
  ]);
  return sent.find((outcome) => outcome?.ok === false) ?? ok(null);
}

/**
 * Joins with a link that `sender` has sent in a note, under `name` or the user's name in the carrier. Resolves once the join is stored; it
 * continues in the background, also after a restart.
 */
export async function joinThrough(
  { manager, settingsStore }: ServiceDeps,
  { carrier, person }: Contact,
  link: ParsedInviteLink,
  name?: string,
): Promise<Result<GroupRef, PeerError>> {
  const { awaitsConsent, mailbox } = carrier.status;
  const hasOptedOut = mailbox?.state === 'opted-out' && awaitsConsent !== true;
  // The sender's own choice for the DHT is no yes of the user's.
  const isOnDht = carrier.status.natTraversal !== 'off';
  const seeds = link.seeds.filter((seed) => isOnDht || !hasDhtAddress(seed));
  // The names in a link are not authenticated.
  const inviterName = recordedNameOf({ carrier, person }) ?? t.common.somebody;
  const inviteLink = formatInvite({
    ...link,
    inviterName,
    seeds,
    ...(hasOptedOut && { relays: [] }),
  });
  const ref = settingsStore.newRef();
  const requested = identityIn(carrier, name);
  const stayedOutAt = stayedOutAtIn(carrier);
  const join = { ref, requested, stayedOutAt, target: joinTargetOf({ inviteLink }) };
  const opened = await beginJoin({ manager, settingsStore }, join, true);
  if (!opened.ok) return notOpened(opened.error);
  if (hasOptedOut) await manager.get(ref)?.reach.setMailboxOptOut({ isOptedOut: true });
  return ok(ref);
}

/** When the user chose to stay out of this group's mailbox and DHT; undefined if they take part. */
function stayedOutAtIn({ session, status }: ActiveMembership): number | undefined {
  // An opt-out that an earlier version has stored has no time.
  return status.staysOut ? (session.settings?.stayedOutAt ?? 1) : undefined;
}

function identityIn(
  { session, status }: ActiveMembership,
  name = selfMemberOf(status)?.name ?? t.common.somebody,
): RequestedProfile {
  const host = must(session.settings, 'an open group is stored').host;
  return { id: null, name, host, port: 0 };
}

/** Gives a group that replaces `former` the timer of that one, unless it has its own. False if the record could not be stored. */
export async function copyLifetime(
  former: ActiveMembership,
  { peer }: ActiveMembership,
): Promise<boolean> {
  const seconds = former.status.lifetime;
  if (seconds === undefined || peer.status().lifetime !== undefined) return true;
  return (await peer.expiries.setLifetime({ seconds })).ok;
}
