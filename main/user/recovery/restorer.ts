/**
 * Restores from a recovery file. This device joins each group as a new device with fresh keys, discovers groups that are newer than the
 * file from recovery notes, and retires the user's earlier devices, which thereby stop being voters.
 */
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import { isFormerMember, isLive, type MemberDevice } from '../../../shared/model.ts';
import { devicesOf, selfMemberOf, personKeyOf, personOf } from '../../../shared/persons.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { x25519PublicKeyOf } from '../../peer/sealing/note-sealer.ts';
import { bytesOfHex } from '../../util/bytes.ts';
import { wallNow } from '../../util/clock.ts';
import { inviteKeyOf, withProvenance } from '../devices/device-note.ts';
import type { ActiveMembership } from '../common/active-membership.ts';
import { recoveryInvitesIn, revokeRecoveryInvites } from './coverage.ts';
import type { RecoveryContent, RecoveryEntry } from './recovery-file.ts';
import { openRecoveryNote } from './recovery-note.ts';
import type {
  RecoveryContext,
  RecoveryFileStore,
  RestoreInProgress,
} from './recovery-file-store.ts';

/** Timeout of a restore, in case a group never answers. The file's private key is then deleted from this device; milliseconds. */
const RESTORE_TIMEOUT_MS = 30 * DAY_MS;

/** Starts a restore. False if it could not be saved. */
export async function beginRestore(
  deps: RecoveryContext,
  { groups, madeAt, secret }: RecoveryContent,
  retires: boolean,
  withheld: GroupRef[],
): Promise<boolean> {
  const { data } = deps.recoveryStore;
  data.file = { madeAt, box: x25519PublicKeyOf(bytesOfHex(secret)), groups: {}, withheld };
  data.restoring = { since: wallNow(), secret, retires, groups: {} };
  data.refused = [];
  return joinGroups(deps, groups, []);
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
  const { data } = deps.recoveryStore;
  const { restoring } = data;
  if (restoring === null) return;
  for (const group of all) {
    const progress = restoring.groups[group.origin];
    if (progress?.isDone === false)
      progress.isDone = await tryFinishIn(deps, group, progress.invite, restoring);
  }
  const hasTimedOut = Math.abs(wallNow() - restoring.since) > RESTORE_TIMEOUT_MS;
  if (hasTimedOut || Object.values(restoring.groups).every(({ isDone }) => isDone))
    data.restoring = null;
}

/** Call when a group has refused the join with `link`. Ends that group's restore, and lists the group as refused. */
export function markRefused({ data }: RecoveryFileStore, link: string): void {
  for (const progress of Object.values(data.restoring?.groups ?? {})) {
    if (progress.isDone || progress.invite !== inviteKeyOf(link)) continue;
    progress.isDone = true;
    data.refused.push(progress.title);
  }
}

async function joinGroups(
  { devices, recoveryStore }: RecoveryContext,
  entries: readonly RecoveryEntry[],
  carriers: readonly string[],
): Promise<boolean> {
  const { file, restoring } = recoveryStore.data;
  if (restoring === null) return false;
  // Keep only the last entry for each group, because it has the newest addresses.
  const newest = new Map(entries.map((entry) => [entry.group, entry]));
  const offers = [];
  for (const { group, link, name, offeredBy, title } of newest.values()) {
    const invite = group in restoring.groups ? null : inviteKeyOf(link);
    if (invite === null) continue;
    restoring.groups[group] = { title, invite, isDone: false };
    // The user may have made another file meanwhile.
    const isSameFile = file?.box === x25519PublicKeyOf(bytesOfHex(restoring.secret));
    if (isSameFile) file.groups[group] = { invites: [invite], carriers: [...carriers] };
    offers.push({ group, invite: link, name, offeredBy });
  }
  // A restore is stored before its first join, which would otherwise retire nobody. A later group is marked only once it is offered.
  if (carriers.length === 0 && !recoveryStore.save()) return false;
  return offers.length === 0 || ((await devices.load()).joinGroups(offers) && recoveryStore.save());
}

/** `restoreInvite` is the key of the file's invite to this group. Resolves with true once this group is restored. */
async function tryFinishIn(
  deps: RecoveryContext,
  group: ActiveMembership,
  restoreInvite: string,
  restoring: RestoreInProgress,
): Promise<boolean> {
  const { session, origin, peer, status } = group;
  const self = selfMemberOf(status);
  if (self === null || status.commit === 0 || status.progress !== null) return false;
  // The checkpoints of a retired voter count for nothing, so its history must be here first.
  if (status.mailbox?.historyFraction !== undefined) return false;
  const livePeers = status.peers.filter(isLive);
  // A peer's commit index is 0 until it has reported one.
  const hasReachedPeersCommit =
    livePeers.length > 0 && livePeers.every(({ commit }) => commit > 0 && commit <= status.commit);
  // Also require an established leader: without a quorum, a recovery note may still be pending at an offline member.
  const isCaughtUp = hasReachedPeersCommit && status.established;
  await joinGroups(deps, await newerGroupsIn(group, bytesOfHex(restoring.secret)), [origin]);
  // This device's admission did not use the recovery file's invite: either it was a member already, or that admission has not arrived.
  // Finish only once it is caught up and a voter.
  if (self.invitedWith !== restoreInvite)
    return isCaughtUp && status.voterSets.flat().includes(status.id);
  const earlier = devicesOf(personKeyOf(status), status.members).filter(
    ({ key }) => key !== self.key,
  );
  const haveAllLeft = earlier.length > 0 && earlier.every(({ departed }) => departed === true);
  if (hasReachedPeersCommit && haveAllLeft) {
    // The user has left the group since the file was made.
    await deps.leaving.leave(session);
    return true;
  }
  if (!restoring.retires) return isCaughtUp;
  for (const { key } of earlier.filter((device) => isLost(device, self, earlier))) {
    await peer.devices.retire({ device: key, force: true });
  }
  // Revoke the invites of all other recovery files, because a thief may have made a file too.
  const ownInviteKeys = [
    restoreInvite,
    ...(deps.recoveryStore.data.file?.groups[origin]?.invites ?? []),
  ];
  await revokeRecoveryInvites(group, (key) => !ownInviteKeys.includes(key));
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
