/** Builds the rows of *My devices* from the rosters of all groups. A device is listed even if it has sent no profile. */
import type { InstallationId, DeviceView } from '../../../shared/ipc/devices.ts';
import { isFormerMember, isInviteUsable } from '../../../shared/model.ts';
import { wallNow } from '../../util/clock.ts';
import type { DeviceState } from './device-store.ts';
import { isDeviceLive, type SyncedGroup } from './synced-groups.ts';

/** This device, then the others by age. A retired one stays listed while it is still a member somewhere. */
export function listDevices(
  state: Omit<DeviceState, 'groups'>,
  all: readonly SyncedGroup[],
  retired: ReadonlySet<InstallationId>,
): readonly DeviceView[] {
  const awaited = all.flatMap(invitedDevicesIn);
  const members = all.flatMap(({ siblings }) =>
    siblings.map(({ device }) => aliasesOf(device, all)[0] ?? device),
  );
  const ids = new Set([...members, ...awaited.filter((id) => !retired.has(id))]);
  const ancestors = all.flatMap(ancestorsIn);
  const rowOf = (id: InstallationId): DeviceView => {
    const known = state.devices[id];
    const profile = id === state.self.id ? state.self : known;
    const aliases = aliasesOf(id, all);
    const entries = all.flatMap((membership) =>
      membership.ownDevices
        .filter((member) => aliases.includes(member.device) && !isFormerMember(member))
        .map((member) => ({ ...membership, member })),
    );
    return {
      id,
      name: profile?.name ?? '',
      kind: profile?.kind ?? null,
      isSelf: id === state.self.id,
      isOnline: entries.some(({ member, status }) => isDeviceLive(status, member.key)),
      linkedAt: profile?.linkedAt ?? null,
      groups: entries.map(({ session }) => ({ ref: session.ref, name: session.card().name })),
      awaited: awaited.filter((invited) => invited === id).length,
      descendants: descendantsOf(aliases, all).filter((descendant) => ids.has(descendant)),
      isVouched: known?.isVouched === true || ancestors.includes(id),
      openInvites: entries.flatMap(({ member, peer }) => peer.devices.invitesOf(member.key)).length,
    };
  };
  const others = [...ids].map(rowOf).sort((a, b) => (a.linkedAt ?? 0) - (b.linkedAt ?? 0));
  return withUniqueNames([rowOf(state.self.id), ...others]);
}

/**
 * All ids of one device. Until it has sent its profile, as one that was lost before a restore never does, it has its key in each group as an
 * id. Its public device proofs link those.
 */
export function aliasesOf(
  id: InstallationId,
  all: readonly SyncedGroup[],
): readonly InstallationId[] {
  const unidentified = all
    .flatMap(({ siblings }) => siblings)
    .filter(({ device, key }) => device === key);
  const proven = unidentified.find(({ key }) => key === id)?.deviceId;
  if (proven === undefined) return [id];
  return unidentified.flatMap(({ deviceId, key }) => (deviceId === proven ? key : [])).sort();
}

/** Numbers equal names in the order of linking, which does not depend on the device that shows the list. */
function withUniqueNames(devices: readonly DeviceView[]): readonly DeviceView[] {
  const byAge = devices.toSorted(
    (a, b) => (a.linkedAt ?? 0) - (b.linkedAt ?? 0) || (a.id < b.id ? -1 : 1),
  );
  const names: string[] = [];
  for (const { name } of byAge) names.push(freeDeviceName(name, names));
  return devices.map((device) => ({ ...device, name: names[byAge.indexOf(device)] ?? '' }));
}

/** “Android”, or “Android (2)” if that is taken. The empty name of an unknown device stays empty. */
export function freeDeviceName(name: string, taken: readonly string[]): string {
  if (name === '' || !taken.includes(name)) return name;
  let ordinal = 2;
  while (taken.includes(`${name} (${ordinal})`)) ordinal += 1;
  return `${name} (${ordinal})`;
}

/** The devices that this device has invited to the group, and that are not members yet. */
export function invitedDevicesIn({
  ownDevices,
  peer,
  syncState,
}: SyncedGroup): readonly InstallationId[] {
  if (Object.keys(syncState.issued).length === 0) return [];
  const usedOrUsable = peer.devices
    .invites()
    .filter((invite) => invite.used > 0 || isInviteUsable(invite, wallNow()));
  const ids = new Set(usedOrUsable.flatMap(({ key }) => syncState.issued[key] ?? []));
  return [...ids].filter((id) => !ownDevices.some(({ device }) => device === id));
}

/**
 * This device, the device that linked it, the one that linked that, and so on. Empty unless the user has requested the group on this
 * device, with a link or a recovery file.
 */
function ancestorsIn({ ownDevices, syncState, status }: SyncedGroup): readonly InstallationId[] {
  if (syncState.offeredBy.length > 0) return [];
  const lineage = new Set([status.key]);
  for (const linked of lineage)
    lineage.add(ownDevices.find(({ key }) => key === linked)?.linkedBy ?? linked);
  return ownDevices.filter(({ key }) => lineage.has(key)).map(({ device }) => device);
}

/** The devices that a device has linked, transitively. The search stops at this device, whose links the user has confirmed. */
function descendantsOf(
  aliases: readonly InstallationId[],
  all: readonly SyncedGroup[],
): readonly InstallationId[] {
  const found = new Set(aliases);
  for (const maker of found) {
    for (const { ownDevices, siblings } of all) {
      const keys = ownDevices.filter(({ device }) => device === maker).map(({ key }) => key);
      for (const { device, linkedBy = '' } of siblings)
        if (keys.includes(linkedBy)) found.add(device);
    }
  }
  return [...found].slice(aliases.length);
}
