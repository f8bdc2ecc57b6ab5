/**
 * Which of the user's devices are retired, and which are trusted. Pure.
 *
 * A thief may have fabricated any group that a stolen device has offered, including every key and record in it. So once a device is
 * retired, the groups that it has offered are untrusted: their records can neither add a device to the user's devices nor retire
 * another one. The same goes for groups offered by a device that is known only from untrusted groups. A group stays untrusted when
 * another device passes the offer on.
 */
import type { InstallationId } from '../../../shared/ipc/devices.ts';
import { isFormerMember, type MemberDevice } from '../../../shared/model.ts';
import { personKeyOf } from '../../../shared/persons.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import type { DeviceState, GroupSyncState } from './device-store.ts';

export interface Trust {
  /**
   * The devices that the user has retired, here or on another device. A retirement by an admin, or after a departure, holds
   * only in its group.
   */
  readonly retired: ReadonlySet<InstallationId>;
  /** Takes an installation id or a key in a group. A trusted device's notes are applied, and it is invited to groups. */
  readonly trusts: (device: InstallationId) => boolean;
}

type KnownDevices = Pick<DeviceState, 'devices' | 'retired' | 'self'>;

interface GroupDevices {
  readonly ownDevices: readonly (MemberDevice & { readonly device: InstallationId })[];
  readonly syncState: Pick<GroupSyncState, 'offeredBy'>;
  readonly status: PeerStatus;
}

export function trustOf(known: KnownDevices, all: readonly GroupDevices[]): Trust {
  // Accept the retirement of device D even from an untrusted group, if only D offered that group. Only D's thief could have forged the
  // group, and all that the thief gains is D's retirement.
  const certainlyRetired = all.flatMap(({ syncState: { offeredBy }, ...group }) =>
    retiredIn(group).filter((id) => offeredBy.every((offerer) => offerer === id)),
  );
  const provisional = trustGiven(new Set([...known.retired, ...certainlyRetired]), known, all);
  const retiredInTrustedGroups = all
    .filter(({ syncState }) => syncState.offeredBy.every(provisional.trusts))
    .flatMap(retiredIn);
  return trustGiven(new Set([...provisional.retired, ...retiredInTrustedGroups]), known, all);
}

function retiredIn({
  ownDevices,
  status,
}: Omit<GroupDevices, 'syncState'>): readonly InstallationId[] {
  return ownDevices
    .filter(({ departed, retired }) => retired === true && departed !== true)
    .flatMap(({ device, excludedBy }) => (excludedBy === personKeyOf(status) ? device : []));
}

/** Whether a device is a former member of all its groups. It loses trust: *My devices* hides it, so it could not be retired if stolen. */
function hasLeftEverywhere(id: InstallationId, all: readonly GroupDevices[]): boolean {
  const entries = all.flatMap(({ ownDevices }) => ownDevices.filter(({ device }) => device === id));
  return entries.length > 0 && entries.every(isFormerMember);
}

/** Computes the trusted devices as a fixed point: trust spreads from vouched devices through the groups that trusted devices have offered. */
function trustGiven(
  retired: ReadonlySet<InstallationId>,
  known: KnownDevices,
  all: readonly GroupDevices[],
): Trust {
  if (retired.size === 0) return { retired, trusts: () => true };
  const vouched = Object.values(known.devices).filter(({ isVouched }) => isVouched === true);
  const ids = [known.self, ...vouched].map(({ id }) => id);
  const trusted = new Set(ids.filter((id) => !retired.has(id) && !hasLeftEverywhere(id, all)));
  const trusts: Trust['trusts'] = (device) => trusted.has(device);
  for (let before = -1; before < trusted.size;) {
    before = trusted.size;
    for (const { ownDevices, syncState } of all) {
      for (const { device, key, excluded } of ownDevices) {
        if (excluded === true || retired.has(device)) continue;
        if (syncState.offeredBy.every(trusts) || trusts(device)) trusted.add(device).add(key);
      }
    }
  }
  return { retired, trusts };
}
