/**
 * Invites the user's other devices to this device's groups, and notifies them when the user leaves one.
 * offered-groups.ts is the receiving side.
 */
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { InstallationId } from '../../../shared/ipc/devices.ts';
import { isFormerMember, isInviteUsable } from '../../../shared/model.ts';
import { wallNow } from '../../util/clock.ts';
import { writeNote } from '../common/note-bus.ts';
import {
  rankedForDelivery,
  personCountOf,
  revokeDeviceInvites,
} from '../common/active-membership.ts';
import { stayedOutAtOf } from '../common/staying-out.ts';
import { invitedDevicesIn } from './device-list.ts';
import {
  type DeviceNote,
  type DeviceProfile,
  type GroupOffer,
  notesWithOffers,
} from './device-note.ts';
import {
  type DeviceContext,
  hasLeftAllGroups,
  joinObstacleFor,
  type SyncedGroup,
} from './synced-groups.ts';
import { ownDeviceProofIn, readMarksIn } from './state-notes.ts';

/** A note about one group is sent through at most this many other groups, its carriers. */
const CARRIERS_MAX = 2;

/**
 * Invites a device to each of these groups that it can join. The invites don't expire, since the device may be offline
 * for weeks. They are recorded as issued only after `send`, so a crash in between only repeats the offer.
 */
export async function makeOffers(
  deps: DeviceContext,
  device: DeviceProfile,
  groups: readonly SyncedGroup[],
  send?: (offers: readonly GroupOffer[]) => Promise<void>,
): Promise<readonly GroupOffer[]> {
  const { deviceStore, settingsStore } = deps;
  const invites = new Map<GroupRef, string>();
  const offers = await Promise.all(
    groups
      .filter((membership) => joinObstacleFor(device, membership) === null)
      .map(async (membership): Promise<GroupOffer[]> => {
        const { peer, ref, settings, status } = membership;
        const made = await peer.devices.makeInvite({ kind: 'link', until: 0, uses: 1 });
        if (!made.ok) return [];
        const { syncState } = membership;
        invites.set(ref, made.value.key);
        const keys = { ...syncState.keys, [status.key]: ownDeviceProofIn(deps, membership) };
        const { name, origin } = settings;
        const { offeredBy } = syncState;
        const current = {
          marks: readMarksIn(membership),
          stayedOutAt: stayedOutAtOf(membership.session.settings),
          values: deps.valueSync.offeredIn(membership),
        };
        return [{ group: origin, invite: made.value.link, name, keys, offeredBy, ...current }];
      }),
  );
  await send?.(offers.flat());
  settingsStore.store.batch(() => {
    for (const [ref, invite] of invites)
      deviceStore.changeGroup(ref, {
        issued: { ...deviceStore.group(ref).issued, [invite]: device.id },
      });
  });
  return offers.flat();
}

/** In each group, the user's oldest device invites those of the user's devices that have never been members. */
export async function inviteMissingDevices(
  deps: DeviceContext,
  all: readonly SyncedGroup[],
): Promise<void> {
  const { deviceStore, syncedGroups } = deps;
  const { devices, isMoving, self } = deviceStore.head;
  const { trusts, retired } = syncedGroups.trust(all);
  if (retired.has(self.id)) return;
  for (const device of Object.values(devices)) {
    const carriers = carriersTo(device.id, all);
    if (!trusts(device.id) || carriers.length === 0) continue;
    const missing = all.filter(
      (membership) =>
        (isMoving || isInviter(membership, device.id)) &&
        !membership.ownDevices.some((member) => member.device === device.id) &&
        !invitedDevicesIn(membership).includes(device.id),
    );
    await makeOffers(deps, device, missing, async (offers) => {
      for (const note of notesWithOffers(offers)) await sendToDevice(note, device.id, carriers);
    });
  }
}

/** Revokes the invites issued to devices that are no longer trusted, have joined with another invite, or have left all groups. */
export async function revokeUnneededInvites(
  deps: DeviceContext,
  all: readonly SyncedGroup[],
): Promise<void> {
  const { trusts } = deps.syncedGroups.trust(all);
  for (const membership of all) {
    const hasJoinedWithOther = (id: InstallationId, invite: string): boolean =>
      membership.ownDevices.some(
        ({ device, invitedWith }) => device === id && invitedWith !== invite,
      );
    await revokeIssued(
      membership,
      (id, invite) => !trusts(id) || hasJoinedWithOther(id, invite) || hasLeftAllGroups(id, all),
    );
  }
}

/**
 * Makes the user's other devices leave a group too. Skipped if the group has no other person, since nobody could then invite
 * the user again.
 */
export async function announceLeaving(
  { syncedGroups }: DeviceContext,
  ref: GroupRef,
): Promise<void> {
  const leftGroup = syncedGroups.get(ref);
  if (leftGroup === null) return;
  await revokeIssued(leftGroup, () => true);
  if (personCountOf(leftGroup) <= 1) return;
  const others = syncedGroups.all().filter((membership) => membership.ref !== ref);
  for (const { device, key } of leftGroup.siblings) {
    const note: DeviceNote = { kind: 'left', group: leftGroup.settings.origin, keys: [key] };
    await sendToDevice(note, device, [leftGroup, ...carriersTo(device, others)]);
  }
}

/** Revokes the still usable invites that this device has issued to other devices, if `shouldRevoke` returns true for them. */
export async function revokeIssued(
  membership: SyncedGroup,
  shouldRevoke: (device: InstallationId, invite: string) => boolean,
): Promise<void> {
  const { syncState } = membership;
  if (Object.keys(syncState.issued).length === 0) return;
  await revokeDeviceInvites(membership, (invite) => {
    const device = syncState.issued[invite.key];
    return (
      device !== undefined && isInviteUsable(invite, wallNow()) && shouldRevoke(device, invite.key)
    );
  });
}

/**
 * Whether this device is responsible for inviting `device`. True if this device is the user's oldest in the group. Also true if it has
 * invited `device` before, because the oldest device may not know that `device` exists.
 */
function isInviter(
  { ownDevices, syncState, status }: SyncedGroup,
  device: InstallationId,
): boolean {
  return (
    ownDevices.find((member) => !isFormerMember(member))?.key === status.key ||
    Object.values(syncState.issued).includes(device)
  );
}

/** The groups that carry notes to a device: those shared with it that are most likely to deliver. */
function carriersTo(id: InstallationId, all: readonly SyncedGroup[]): readonly SyncedGroup[] {
  const shared = all.filter(({ siblings }) => siblings.some(({ device }) => device === id));
  return rankedForDelivery(shared).slice(0, CARRIERS_MAX);
}

async function sendToDevice(
  note: DeviceNote,
  id: InstallationId,
  carriers: readonly SyncedGroup[],
): Promise<void> {
  for (const { peer, siblings } of carriers) {
    const to = siblings.flatMap(({ device, key }) => (device === id ? key : []));
    await writeNote(peer, 'devices', note, to);
  }
}
