/** The user's open groups as the device code sees them: which member is which of the user's devices. */
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { InstallationId, LeftOutGroup } from '../../../shared/ipc/devices.ts';
import { isFormerMember, isLive, type MemberDevice, type PeerKey } from '../../../shared/model.ts';
import { devicesOf, personKeyOf } from '../../../shared/persons.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import type { GroupSettings } from '../../groups/settings/settings-schema.ts';
import { type ActiveMembership, activeMembershipOf } from '../common/active-membership.ts';
import type { Row } from '../../groups/synced/synced-values.ts';
import type { DeviceProfile } from './device-note.ts';
import type { DeviceServiceDeps } from './device-service-deps.ts';
import type { DeviceStore, GroupSyncState } from './device-store.ts';
import { type Trust, trustOf } from './trust.ts';

/** One of the user's devices in one group. */
export interface UserDevice extends MemberDevice {
  /** The device's id; the member's key until the device is identified. */
  readonly device: InstallationId;
}

export interface SyncedGroup extends ActiveMembership {
  readonly ref: GroupRef;
  readonly settings: GroupSettings;
  /** As it is stored at the time of reading. */
  readonly syncState: GroupSyncState;
  /** This device and all others that the user has ever had in this group, oldest first. */
  readonly ownDevices: readonly UserDevice[];
  /** The user's other devices that are members now. */
  readonly siblings: readonly UserDevice[];
}

/** See `ValueSync`. */
export interface ValueExchange {
  send(): Promise<boolean>;
  offeredIn(group: SyncedGroup): readonly Row[];
  receive(rows: readonly Row[], group: SyncedGroup | null, author?: UserDevice): void;
}

/** What the multi-device classes share. */
export interface DeviceContext extends DeviceServiceDeps {
  readonly host: string;
  readonly deviceStore: DeviceStore;
  readonly syncedGroups: SyncedGroups;
  readonly valueSync: ValueExchange;
}

export class SyncedGroups {
  readonly #deps: Omit<DeviceContext, 'syncedGroups' | 'valueSync'>;

  constructor(deps: Omit<DeviceContext, 'syncedGroups' | 'valueSync'>) {
    this.#deps = deps;
  }

  /** The open groups that the user shares with their other devices. */
  all(): readonly SyncedGroup[] {
    return this.#deps.manager.list().flatMap(({ ref }) => this.get(ref) ?? []);
  }

  /** Like {@link all}, plus the unshared groups that already have another of the user's devices, so that no device is hidden. */
  allIncludingUnshared(): readonly SyncedGroup[] {
    const open = this.#deps.manager.list().flatMap(({ ref }) => this.#find(ref) ?? []);
    return open.filter(({ ref, siblings }) => siblings.length > 0 || this.isShared(ref));
  }

  /** Null unless the group is open and shared, and this device is a member. */
  get(ref: GroupRef): SyncedGroup | null {
    return this.isShared(ref) ? this.#find(ref) : null;
  }

  isShared(ref: GroupRef): boolean {
    return !this.#deps.deviceStore.head.withheld.includes(ref);
  }

  #find(ref: GroupRef): SyncedGroup | null {
    const { deviceStore, manager, settingsStore } = this.#deps;
    const session = manager.get(ref);
    const running = activeMembershipOf(session, session?.lastStatus);
    const settings = settingsStore.group(ref);
    if (running === null || settings === null) return null;
    const { status } = running;
    const syncState = deviceStore.group(ref);
    const ownDevices = identifyDevices(status, syncState, deviceStore.head.self.id);
    const siblings = ownDevices.filter(
      (member) => member.key !== status.key && !isFormerMember(member),
    );
    return {
      ...running,
      ref,
      settings,
      ownDevices,
      siblings,
      get syncState() {
        return deviceStore.group(ref, syncState);
      },
    };
  }

  trust(all: readonly SyncedGroup[] = this.all()): Trust {
    return trustOf(this.#deps.deviceStore.head, all);
  }
}

/**
 * Maps the user's members to devices. The oldest current member that claims an id gets it, so two members never appear
 * as one device.
 */
function identifyDevices(
  status: PeerStatus,
  state: GroupSyncState,
  self: InstallationId,
): readonly UserDevice[] {
  const taken = new Set([self]);
  const last = Number.MAX_SAFE_INTEGER;
  return devicesOf(personKeyOf(status), status.members)
    .toSorted((a, b) => (a.joinSeq ?? last) - (b.joinSeq ?? last))
    .map((member) => {
      const { invitedWith = '', key } = member;
      if (key === status.key) return { ...member, device: self };
      const claimed = state.issued[invitedWith] ?? state.keys[key]?.id ?? key;
      const device = taken.has(claimed) ? key : claimed;
      if (!isFormerMember(member)) taken.add(device);
      return { ...member, device };
    });
}

/** Whether a device has left every group that it was in. */
export function hasLeftAllGroups(id: InstallationId, all: readonly SyncedGroup[]): boolean {
  const entries = all.flatMap(({ ownDevices }) => ownDevices.filter(({ device }) => device === id));
  return entries.length > 0 && entries.every(({ departed }) => departed === true);
}

/** Why a device of this kind can't join this group now; null if it can. */
export function joinObstacleFor(
  { kind, isOnSite }: Pick<DeviceProfile, 'kind' | 'isOnSite'>,
  { session, status }: SyncedGroup,
): LeftOutGroup | null {
  const { name } = session.card();
  if (kind !== 'computer' && status.browsersForbidden === true) return { name, why: 'no-browsers' };
  return isOnSite === true && status.mailbox === undefined ? { name, why: 'no-mailbox' } : null;
}

export function isDeviceLive({ peers }: PeerStatus, key: PeerKey): boolean {
  return peers.some((peer) => peer.key === key && isLive(peer));
}
