/** Joins the groups that another of the user's devices has offered. group-offers.ts is the sending side. */
import type { MemberDevice, PersonKey } from '../../../shared/model.ts';
import { devicesOf, personKeyOf } from '../../../shared/persons.ts';
import { type ParsedInviteLink, parseDeviceLink } from '../../peer/keys/invite.ts';
import { joinTargetOf, leadsToPublicServers } from '../../groups/opener/join-target.ts';
import { type GroupOffer, inviteKeyOf } from './device-note.ts';
import { revokeIssued } from './group-offers.ts';
import type { DeviceContext, SyncedGroup } from './synced-groups.ts';
import { trackDeviceProof } from './state-notes.ts';
import { cancelRefusedJoins, isRefusedJoin, joinsTo, storeJoin } from '../../groups/joins.ts';

/** Queues offers, except those with a spent invite. A group's newer offer replaces its older one, and is tried if the older is refused. */
export function addOffers(deps: DeviceContext, offers: readonly GroupOffer[]): void {
  const { deviceStore } = deps;
  for (const offer of offers) {
    // Before the join, or the first read receipt would be out already.
    deps.valueSync.receive(offer.values ?? [], null);
    const key = inviteKeyOf(offer.invite);
    const { arrivals, spent } = deviceStore.head;
    if (key !== null && !spent.includes(key))
      deviceStore.change({ arrivals: { ...arrivals, [offer.group]: offer } });
  }
}

/** `done`: the offer needs no further attempt. `unsaved`: the disk has refused its join. */
type OfferStep = 'done' | 'unsaved' | 'waiting';

/** Advances each queued offer by one step, and removes those that are done. Resolves with false if the disk has refused a join. */
export async function advanceOffers(
  deps: DeviceContext,
  all: readonly SyncedGroup[],
): Promise<boolean> {
  const { deviceStore } = deps;
  for (const offer of Object.values(deviceStore.head.arrivals)) {
    const parsed = parseDeviceLink(offer.invite);
    const memberships = all.filter(({ settings }) => settings.origin === offer.group);
    const step = parsed.ok ? await advanceOffer(deps, offer, parsed.value, memberships) : 'done';
    if (step === 'unsaved') return false;
    if (step === 'waiting') continue;
    deps.settingsStore.store.batch(() => {
      if (parsed.ok) deviceStore.spendInvite(parsed.value.bearerInvite.invite.key);
      deviceStore.dropOffer(offer);
    });
  }
  return true;
}

/** `memberships` are this device's active memberships in the offered group. */
async function advanceOffer(
  deps: DeviceContext,
  offer: GroupOffer,
  link: ParsedInviteLink,
  memberships: readonly SyncedGroup[],
): Promise<OfferStep> {
  const { deviceStore, manager, syncedGroups, settingsStore } = deps;
  const person = link.person ?? '';
  const membership = memberships.find(({ status }) => personKeyOf(status) === person);
  const isTrusted = (offer.offeredBy ?? []).every(syncedGroups.trust().trusts);
  if (membership !== undefined) {
    for (const [key, deviceProof] of Object.entries(offer.keys ?? {}))
      trackDeviceProof(deps, membership, key, deviceProof);
    if (!isTrusted) return 'done';
    const { session } = membership;
    if (offer.marks !== undefined) session.readTracker.sync.adopt(offer.marks);
    if (offer.stayedOutAt !== undefined) void session.reach.adoptStayingOut(offer.stayedOutAt);
    deps.valueSync.receive(offer.values ?? [], membership);
    void session.recountUnread();
    for (const earlier of memberships)
      if (earlier !== membership) await leaveReplaced(deps, earlier, person);
    return 'done';
  }
  const stored = manager.membershipsIn(offer.group);
  const target = joinTargetOf({ inviteLink: offer.invite });
  const isJoining = joinsTo(settingsStore, target).some((other) => !isRefusedJoin(deps, other));
  // The offer stays queued while the group is being joined, is withheld from the other devices, or is not open yet.
  if (isJoining || stored.length > memberships.length) return 'waiting';
  // An untrusted offer must not replace the user's membership, since the new member would inherit the admin rights.
  if (memberships.length > 0 && !isTrusted) return 'done';
  // Both devices have joined as separate people. Only the device that joined later rejoins, so both reach the same decision.
  const isEarlier = ({ status }: SyncedGroup): boolean =>
    firstJoinOf(personKeyOf(status), status.members) < firstJoinOf(person, status.members);
  if (memberships.some(isEarlier) || deviceStore.head.spent.includes(link.bearerInvite.invite.key))
    return 'done';
  return join(deps, offer, link);
}

async function join(
  deps: DeviceContext,
  { invite, name, offeredBy = [], stayedOutAt }: GroupOffer,
  link: ParsedInviteLink,
): Promise<OfferStep> {
  const { deviceStore, host, settingsStore, windows } = deps;
  const ref = settingsStore.newRef();
  const requested = { id: null, name, host, port: 0 };
  const target = joinTargetOf({ inviteLink: invite, isDevice: true });
  const start = await storeJoin(deps, { ref, requested, target, stayedOutAt }, () => {
    // A device whose user has yet to agree makes links without public servers.
    if (stayedOutAt === undefined && leadsToPublicServers(target))
      settingsStore.allowPublicServers();
    deviceStore.changeGroup(ref, { offeredBy });
    deviceStore.spendInvite(link.bearerInvite.invite.key);
  });
  if (!start.ok) return 'unsaved';
  await cancelRefusedJoins(deps, { ref, target });
  if ((await start.value()).ok) windows.reportAutomaticJoin(ref);
  return 'waiting';
}

/** Leaves a membership that a new one as `person` has replaced. Its admin rights pass to `person`. */
async function leaveReplaced(
  deps: DeviceContext,
  earlier: SyncedGroup,
  person: PersonKey,
): Promise<void> {
  const { session, ownDevices, peer } = earlier;
  await revokeIssued(earlier, () => true);
  if (ownDevices.some(({ admin }) => admin === true))
    await peer.membership.setAdmin({ who: person, isAdmin: true });
  await deps.leaving.leave(session);
}

function firstJoinOf(person: PersonKey, members: readonly MemberDevice[]): number {
  return Math.min(...devicesOf(person, members).map(({ joinSeq = Infinity }) => joinSeq));
}
