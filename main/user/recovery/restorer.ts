/**
 * Restores from a recovery file. This device joins each group as a new device with fresh keys, discovers groups that are newer than the
 * file from recovery notes, takes over the user's choices from the other notes, and retires the user's earlier devices, which thereby stop being voters.
 */
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import { truncateToBytes } from '../../../shared/markup/truncate.ts';
import {
  isFormerMember,
  isLive,
  type MemberDevice,
  NAME_BYTES_MAX,
} from '../../../shared/model.ts';
import { devicesOf, selfMemberOf, personKeyOf, personOf } from '../../../shared/persons.ts';
import { decodeUtf8, encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { formatInvite, parseDeviceLink } from '../../peer/keys/invite.ts';
import { x25519PublicKeyOf } from '../../peer/sealing/note-sealer.ts';
import { bytesOfHex } from '../../util/bytes.ts';
import { wallNow } from '../../util/clock.ts';
import { type GroupOffer, inviteKeyOf, withProvenance } from '../devices/device-note.ts';
import type { ActiveMembership } from '../common/active-membership.ts';
import { UNKNOWN_CHOICE_AT } from '../common/staying-out.ts';
import { holdsInvite, recoveryInvitesIn, revokeRecoveryInvites } from './coverage.ts';
import type { UnlockedFile } from './file-preview.ts';
import { applyRecoveredNotes } from './recovered-notes.ts';
import { leadsToInternet, type RecoveryContent, type RecoveryEntry } from './recovery-file.ts';
import { openRecoveryNote } from './recovery-note.ts';
import type { GroupProgress, RecoveryContext, RestoreInProgress } from './recovery-file-store.ts';

/** Timeout of a restore, in case a group never answers. The file's private key is then deleted from this device; milliseconds. */
const RESTORE_TIMEOUT_MS = 30 * DAY_MS;

/** Starts a restore. False if it could not be saved. */
export async function beginRestore(
  deps: RecoveryContext,
  { groups, madeAt, passkey, secret }: UnlockedFile,
  choices: Pick<RestoreInProgress, 'beginsLocally' | 'retires'>,
  withheld: readonly GroupRef[],
): Promise<boolean> {
  const { homeServer, manager, recoveryStore, settingsStore } = deps;
  // An earlier attempt that has found nobody in the local network must not stand in the way.
  for (const { inviteLink, ref, stayedOutAt } of settingsStore.joins()) {
    const session = stayedOutAt === UNKNOWN_CHOICE_AT ? manager.get(ref) : null;
    if (
      session !== null &&
      groups.some(({ link }) => inviteKeyOf(link) === inviteKeyOf(inviteLink ?? ''))
    )
      await manager.removeAndStop(session);
  }
  const file = { madeAt, box: x25519PublicKeyOf(bytesOfHex(secret)), groups: {}, withheld };
  if (passkey !== undefined) {
    const { withEntry } = await import('./passkey-file.ts');
    for (const entry of groups) passkey = withEntry(passkey, file.box, entry);
  }
  // The window shows the first join, and the club's server is the one member that admits at once.
  const isHome = ({ group }: RecoveryEntry): number =>
    Number(homeServer?.isOwnGroup(group) === true);
  const homeFirst = groups.toSorted((a, b) => isHome(b) - isHome(a));
  const devices = await deps.devices.load();
  const stored = await settingsStore.store.transactDurably(() => {
    if (passkey === undefined) recoveryStore.change({ file });
    else recoveryStore.setPasskey({ ...file, passkey });
    recoveryStore.change({
      restoring: { since: wallNow(), secret, ...choices, groups: {} },
      refused: [],
    });
    devices.joinGroups(trackOffers(deps, homeFirst, []));
  });
  return stored.ok;
}

/** Whether the file provably belongs to the user: it holds the private key of one of the user's recovery invites in some open group. */
export function isOwnFile({ groups }: RecoveryContent, all: readonly ActiveMembership[]): boolean {
  const fileInviteKeys = new Set(groups.map(({ link }) => inviteKeyOf(link)));
  return all.flatMap(recoveryInvitesIn).some(({ key }) => fileInviteKeys.has(key));
}

/** Advances the restore in each group, and ends it once all are done or it has timed out. */
export async function advanceRestore(
  deps: RecoveryContext,
  all: readonly ActiveMembership[],
): Promise<void> {
  const { recoveryStore } = deps;
  const { restoring } = recoveryStore.head;
  if (restoring === null) return;
  await endJoinsRefusedByMail(deps, restoring);
  for (const group of all) {
    const progress = recoveryStore.progressIn(group.origin);
    if (progress?.isDone === false && (await tryFinishIn(deps, group, progress, restoring)))
      recoveryStore.changeProgress(group.origin, { isDone: true });
  }
  const hasTimedOut = Math.abs(wallNow() - restoring.since) > RESTORE_TIMEOUT_MS;
  const groups = Object.values(recoveryStore.head.restoring?.groups ?? {});
  if (hasTimedOut || groups.every(({ isDone }) => isDone))
    recoveryStore.change({ restoring: null });
}

/** Call when a group has refused the join with `link`. Ends that group's restore, and lists the group as refused. */
export function markRefused({ recoveryStore, settingsStore }: RecoveryContext, link: string): void {
  const groups = Object.entries(recoveryStore.head.restoring?.groups ?? {});
  settingsStore.store.batch(() => {
    for (const [origin, { invite, isDone, title }] of groups) {
      if (isDone || invite !== inviteKeyOf(link)) continue;
      recoveryStore.changeProgress(origin, { isDone: true });
      recoveryStore.change({ refused: [...recoveryStore.head.refused, title] });
    }
  });
}

/** Other joins outlast such a refusal, because anybody who has their link can post it. */
async function endJoinsRefusedByMail(
  deps: RecoveryContext,
  restoring: RestoreInProgress,
): Promise<void> {
  const { manager, settingsStore } = deps;
  const invites = Object.values(restoring.groups).flatMap(invitesOf);
  for (const { inviteLink, ref } of settingsStore.joins()) {
    const session = manager.get(ref);
    if (session?.phase.kind !== 'joining' || session.phase.mail !== 'refused') continue;
    if (inviteLink === null || !invites.includes(inviteKeyOf(inviteLink) ?? '')) continue;
    markRefused(deps, inviteLink);
    await manager.removeAndStop(session);
  }
}

function invitesOf({ earlierInvites = [], invite }: GroupProgress): string[] {
  return [...earlierInvites, invite];
}

/** Adds these groups to the restore's progress, and returns the offers of those that are new. Call it in the transaction that queues them. */
function trackOffers(
  { manager, recoveryStore }: RecoveryContext,
  entries: readonly RecoveryEntry[],
  carriers: readonly string[],
): readonly GroupOffer[] {
  const { restoring } = recoveryStore.head;
  if (restoring === null) return [];
  // The user may have made another file meanwhile.
  const box = x25519PublicKeyOf(bytesOfHex(restoring.secret));
  // Keep only the last entry for each group, because it has the newest addresses.
  const newest = new Map(entries.map((entry) => [entry.group, entry]));
  const offers = [];
  for (const entry of newest.values()) {
    const { group, link, name, offeredBy, title } = entry;
    const [invite, known] = [inviteKeyOf(link), restoring.groups[group]];
    const earlierInvites = known === undefined ? [] : invitesOf(known);
    if (invite === null || earlierInvites.includes(invite)) continue;
    const isJoined = known !== undefined && manager.membershipsIn(group).length > 0;
    const anew = !isJoined && { title, isRead: undefined, isDone: false };
    recoveryStore.changeProgress(group, { invite, earlierInvites, ...anew });
    recoveryStore.change({
      refused: recoveryStore.head.refused.filter((one) => one !== known?.title),
    });
    const invites = [...earlierInvites, invite];
    recoveryStore.cover(box, group, { invites, carriers, stayedOutAt: entry.stayedOutAt });
    // A group that worked in one network may work from anywhere by now, and the user may have said no to that.
    const mayGoOut = leadsToInternet(entry) && (carriers.length > 0 || !restoring.beginsLocally);
    const stayedOutAt = entry.stayedOutAt ?? (mayGoOut ? undefined : UNKNOWN_CHOICE_AT);
    offers.push({ group, invite: titledLinkOf(entry), name, offeredBy, stayedOutAt });
  }
  return offers;
}

/** A waiting join shows its link's group name, which a chat of two lacks. */
function titledLinkOf({ link, title }: RecoveryEntry): string {
  const parsed = parseDeviceLink(link);
  // The round trip replaces lone surrogates, which no link can hold.
  const groupName = truncateToBytes(decodeUtf8(encodeUtf8(title)) ?? '', NAME_BYTES_MAX);
  return parsed.ok ? formatInvite({ ...parsed.value, groupName }) : link;
}

/** Resolves with true once this group is restored. */
async function tryFinishIn(
  deps: RecoveryContext,
  group: ActiveMembership,
  progress: GroupProgress,
  restoring: RestoreInProgress,
): Promise<boolean> {
  const { session, origin, peer, status } = group;
  const self = selfMemberOf(status);
  if (self === null || status.commit === 0 || status.progress !== null) return false;
  // The checkpoints of a retired voter count for nothing, so its history must be here first.
  if (status.mailbox?.historyFraction !== undefined) return false;
  const isRestored = invitesOf(progress).includes(self.invitedWith ?? '');
  const livePeers = status.peers.filter(isLive);
  // A peer's commit index is 0 until it has reported one.
  const hasReachedPeersCommit =
    livePeers.length > 0 && livePeers.every(({ commit }) => commit > 0 && commit <= status.commit);
  // Also require an established leader: without a quorum, a recovery note may still be pending at an offline member.
  const isCaughtUp = hasReachedPeersCommit && status.established;
  const earlier = devicesOf(personKeyOf(status), status.members).filter(
    ({ key }) => key !== self.key,
  );
  const haveAllLeft = earlier.length > 0 && earlier.every(({ departed }) => departed === true);
  const newer = await newerGroupsIn(group, bytesOfHex(restoring.secret));
  const devices = await deps.devices.load();
  deps.settingsStore.store.batch(() => devices.joinGroups(trackOffers(deps, newer, [origin])));
  if (isRestored && haveAllLeft) {
    // The member who has admitted this device had not heard yet that the user has left.
    await deps.leaving.leave(session);
    return true;
  }
  await applyRecoveredNotes(deps, group, restoring);
  if (peer.notes.isClosed) return false;
  if (hasReachedPeersCommit || livePeers.length === 0)
    deps.recoveryStore.changeProgress(origin, { isRead: true });
  const { staysOut, stayedOutAt } = session.settings ?? {};
  const takesPart = hasReachedPeersCommit && staysOut === true && stayedOutAt === UNKNOWN_CHOICE_AT;
  if (takesPart && !(await session.reach.endStayingOut()).ok) return false;
  // This device's admission did not use the recovery file's invite: either it was a member already, or that admission has not arrived.
  // Finish only once it is caught up and a voter.
  if (!isRestored) return isCaughtUp && status.voterSets.flat().includes(status.id);
  if (!restoring.retires) return isCaughtUp;
  for (const { key } of earlier.filter((device) => isLost(device, self, earlier))) {
    await peer.devices.retire({ device: key, force: true });
  }
  // Revoke the invites of all other recovery files, because a thief may have made a file too.
  const isOwn = (key: string): boolean =>
    invitesOf(progress).includes(key) ||
    deps.recoveryStore.files.some((file) => holdsInvite(file, origin, key));
  await revokeRecoveryInvites(group, (key) => !isOwn(key));
  return isCaughtUp;
}

/** The groups that recovery notes have added since the file was made. Their author is the lost device, or its thief. */
async function newerGroupsIn(
  { peer, status }: ActiveMembership,
  secret: Uint8Array,
): Promise<RecoveryEntry[]> {
  const notes = await peer.notes.read('recovery', { secret });
  return notes
    .filter(({ author }) => personOf(author, status.members) === personKeyOf(status))
    .flatMap(({ author, content }) => {
      const entry = openRecoveryNote(content, secret);
      return entry === null ? [] : withProvenance(author, entry);
    });
}

/** Whether to retire `device`. Spares descendants of this device, and later restores of the same file with their descendants. */
function isLost(
  device: MemberDevice,
  self: MemberDevice,
  others: readonly MemberDevice[],
): boolean {
  if (isFormerMember(device)) return false;
  for (let ancestor: MemberDevice | undefined = device; ancestor !== undefined;) {
    const { invitedWith, linkedAt = 0, linkedBy }: MemberDevice = ancestor;
    if (linkedBy === self.key) return false;
    if (invitedWith === self.invitedWith) return linkedAt < (self.linkedAt ?? Infinity);
    ancestor = others.find(({ key }) => key === linkedBy);
  }
  return true;
}
