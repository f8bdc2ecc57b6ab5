/**
 * Retires the user's devices in all groups: a lost device by writing a retirement record in each group, and this device by leaving
 * them.
 */
import { isUsableWithinGrace } from '../../../shared/invites/grace.ts';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { InstallationId } from '../../../shared/ipc/devices.ts';
import { canPostMail } from '../../../shared/mailbox/availability.ts';
import { isInviteUsable, type PeerError, type PeerKey, type Seq } from '../../../shared/model.ts';
import { selfMemberOf } from '../../../shared/persons.ts';
import { statusQuorumOf } from '../../../shared/quorum-view.ts';
import { ok, type Result } from '../../../shared/util/result.ts';
import { wallNow } from '../../util/clock.ts';
import { personCountOf, revokeDeviceInvites } from '../common/active-membership.ts';
import { type DeviceContext, hasLeftAllGroups, type SyncedGroup } from './synced-groups.ts';
import { sendStateIfDue } from './state-notes.ts';

/** Threshold for forged read marks: an honest mark is at most this many entries ahead of the local log. */
const MARK_AHEAD_MAX = 1_000;

export class DeviceRetirer {
  readonly #deps: DeviceContext;
  /** The keys that were retired and the groups that were forked since the app started, so that neither is repeated. */
  readonly #handled = new Set<string>();
  /** For each group, the commit index that another device must reach before this one leaves. */
  readonly #handOverTargets = new Map<GroupRef, Seq>();

  constructor(deps: DeviceContext) {
    this.#deps = deps;
  }

  /**
   * Retires devices in all groups, and resolves with the groups that have refused. All open device links are revoked,
   * since only its maker knows which device a link is for; the remaining devices get new ones.
   */
  async retire(ids: readonly InstallationId[]): Promise<Result<readonly SyncedGroup[], PeerError>> {
    const { deviceStore, settingsStore, syncedGroups } = this.#deps;
    const { retired, self } = deviceStore.head;
    const all = syncedGroups.allIncludingUnshared();
    const saved = await settingsStore.store.transactDurably(() => {
      deviceStore.change({
        retired: [...new Set([...retired, ...ids])].filter((id) => id !== self.id),
      });
      // Mark the remaining devices as vouched for: the user was asked about each unvouched device, and chose to keep these.
      for (const { device } of all.flatMap(({ siblings }) => siblings)) {
        const known = deviceStore.head.devices[device];
        if (known !== undefined && !ids.includes(device))
          deviceStore.putDevice({ ...known, isVouched: true });
      }
    });
    if (!saved.ok) return saved;
    const [refused] = await Promise.all([this.enforce(all), ...all.map(revokeLinks)]);
    return ok(refused);
  }

  /**
   * Writes the missing retirements, also in groups that opened later or that lack the device on which the user gave the
   * command. Resolves with the groups that have refused.
   */
  async enforce(all: readonly SyncedGroup[]): Promise<readonly SyncedGroup[]> {
    const { retired } = this.#deps.syncedGroups.trust(all);
    const areDone = await Promise.all(
      all.map((membership) => this.#enforceIn(membership, retired)),
    );
    return all.filter((_, index) => areDone[index] !== true);
  }

  async #enforceIn(
    membership: SyncedGroup,
    retired: ReadonlySet<InstallationId>,
  ): Promise<boolean> {
    const { session, ownDevices, peer, ref, status } = membership;
    // Departed devices are retired too, since they could come back.
    const toRetire = ownDevices.filter(
      ({ device, key, excluded }) =>
        retired.has(device) && key !== status.key && excluded !== true && !this.#handled.has(key),
    );
    for (const { key } of toRetire)
      if ((await peer.devices.retire({ device: key, force: true })).ok) this.#handled.add(key);
    await revokeHeldRecoveryInvites(membership, this.#deps.deviceStore.head.retired);
    rewindForgedMarks(membership);
    const forkKey = `${ref} ${status.groupId ?? ''}`;
    if (mustFork(membership) && !this.#handled.has(forkKey) && !this.#deps.manager.isShutDown) {
      this.#handled.add(forkKey);
      await session.opener.forkGroup({ how: 'create' });
    }
    return toRetire.every(({ key }) => this.#handled.has(key));
  }

  /** While this device retires: leaves each group that another of the user's devices has caught up with. */
  async handOver(all: readonly SyncedGroup[]): Promise<void> {
    for (const membership of all) {
      const { session, peer, settings, ref, siblings } = membership;
      const status = peer.status();
      const { commit, peers } = status;
      if (!this.#handOverTargets.has(ref)) {
        this.#handOverTargets.set(ref, commit);
        await this.#deps.valueSync.send();
        await sendStateIfDue(this.#deps, membership, true);
      }
      const storedTo = (key: string): Seq =>
        peers.find((remote) => remote.key === key && remote.connected)?.commit ??
        settings.people[key]?.storedTo ??
        0;
      const target = this.#handOverTargets.get(ref) ?? commit;
      // A browser's storage may be erased at any time, so a computer never leaves the only copy to one.
      const isByMail = canPostMail(status);
      const mayBeBrowser =
        isByMail && (personCountOf(membership) > 1 || selfMemberOf(status)?.learner === true);
      const hasSuccessor = siblings
        .filter(({ learner }) => learner !== true || mayBeBrowser)
        .some(
          ({ key }) =>
            (session.hasConnectedPeer && storedTo(key) >= target) ||
            (isByMail && peer.mailbox.hasHistoryAt(key)),
        );
      const isAllReplicated = session.unreplicated.messages + session.unreplicated.files === 0;
      if (hasSuccessor && isAllReplicated && status.mailbox?.isFetching !== true)
        await this.#deps.leaving.leave(session, { mode: 'depart' });
    }
  }

  stopRetiringSelf(): void {
    this.#handOverTargets.clear();
  }
}

/**
 * The keys of the user's devices that have left every group and are no longer voters in this group. The app retires them automatically: a
 * copy of their data folder could rejoin, and the user can't retire them because *My devices* no longer lists them.
 */
export function abandonedKeysIn(
  { ownDevices, status }: SyncedGroup,
  all: readonly SyncedGroup[],
): readonly PeerKey[] {
  const voters = status.voterSets.flat();
  return ownDevices
    .filter(
      ({ id, key, excluded }) => key !== status.key && excluded !== true && !voters.includes(id),
    )
    .filter(({ device }) => hasLeftAllGroups(device, all))
    .map(({ key }) => key);
}

/** Revokes the recovery invites that the lost devices made or used. They survive a retirement, so a thief could rejoin with them. */
async function revokeHeldRecoveryInvites(
  membership: SyncedGroup,
  ids: readonly InstallationId[],
): Promise<void> {
  const lost = membership.ownDevices.filter(({ device }) => ids.includes(device));
  if (lost.length === 0) return;
  await revokeDeviceInvites(membership, (invite) => {
    const isHeld = lost.some(
      ({ invitedWith, key }) => key === invite.makerDevice || invitedWith === invite.key,
    );
    return isHeld && invite.device === 'recovery' && isInviteUsable(invite, wallNow());
  });
}

/**
 * Resets forged read marks. Marks only increase, so one that a device's thief has set far beyond the end of the log would make all
 * future messages count as read.
 */
function rewindForgedMarks({ session, ownDevices, settings, status }: SyncedGroup): void {
  const isCaughtUp = status.established && status.progress === null;
  if (!isCaughtUp || !ownDevices.some(({ retired }) => retired === true)) return;
  const highest = Math.max(settings.readTo ?? 0, ...Object.values(settings.readIn ?? {}));
  if (highest > status.commit + MARK_AHEAD_MAX) session.readTracker.state.rewindTo(status.commit);
}

function revokeLinks(membership: SyncedGroup): Promise<void> {
  return revokeDeviceInvites(
    membership,
    (invite) => invite.device === 'link' && isUsableWithinGrace(invite, wallNow()),
  );
}

/**
 * Whether this device must fork the group: the group has lost its quorum because a voter was retired, and has no other person who could
 * decide to fork. Without typed ids the peer does that itself.
 */
function mustFork(membership: SyncedGroup): boolean {
  const { ownDevices, siblings, status } = membership;
  const voters = new Set(status.voterSets.flat());
  const isVoteLost = ownDevices.some(({ id, retired }) => retired === true && voters.has(id));
  if (!isVoteLost || status.succession !== undefined || personCountOf(membership) > 1) return false;
  const peers = siblings.map(({ id }) => ({ id, connected: true, suspected: false }));
  if (statusQuorumOf({ id: status.id, voterSets: status.voterSets, peers }).isQuorum) return false;
  // Exactly one device forks, and the others follow. Voters rank before non-voters, and then the highest id wins.
  const rank = (id: number): number => (voters.has(id) ? id : -1 / id);
  return siblings.every(({ id }) => rank(id) < rank(status.id));
}
