/** Groups a member list, which has one entry per device, by person. The UI counts persons; votes, ids and replicas count devices. */
import { hasFeature, LIMITATION } from './features.ts';
import {
  type DeviceOrPersonKey,
  firstDeviceOf,
  isFormerMember,
  type MemberDevice,
  type MemberPerson,
  type PeerId,
  type PersonKey,
  personKeyFrom,
} from './model.ts';
import type { PeerStatus } from './status/peer.ts';

/** The person that a member entry or a peer's status belongs to: `person` for a linked device, otherwise the device's own key. */
export function personKeyOf({ key, person }: Pick<MemberDevice, 'key' | 'person'>): PersonKey {
  return person ?? personKeyFrom(key);
}

/** This peer's own entry in the member list; null before its admission. */
export function selfMemberOf(
  status: Pick<PeerStatus, 'key' | 'members'> | null,
): MemberDevice | null {
  return status?.members.find(({ key }) => key === status.key) ?? null;
}

/** Whether only admins let people in, and this peer's user is none. */
export function needsAdminsYes(status: PeerStatus | null): boolean {
  return status?.invitesRestricted === true && selfMemberOf(status)?.admin !== true;
}

interface Index {
  readonly owners: ReadonlyMap<DeviceOrPersonKey, PersonKey>;
  readonly devices: ReadonlyMap<PersonKey, readonly MemberDevice[]>;
  readonly persons: readonly MemberPerson[];
}

/** Cached per member list, because every row needs it and there may be many members. */
const indexes = new WeakMap<readonly MemberDevice[], Index>();

function indexOf(members: readonly MemberDevice[]): Index {
  const cached = indexes.get(members);
  if (cached !== undefined) return cached;
  const devices = new Map<PersonKey, MemberDevice[]>();
  for (const member of members) {
    const ownedDevices = devices.get(personKeyOf(member));
    if (ownedDevices === undefined) devices.set(personKeyOf(member), [member]);
    else ownedDevices.push(member);
  }
  const owners = new Map(members.map((member) => [member.key, personKeyOf(member)]));
  const index = {
    owners,
    devices,
    persons: Array.from(devices, ([key, ownedDevices]) => merged(key, ownedDevices)),
  };
  indexes.set(members, index);
  return index;
}

/** The person who owns a device; the key itself if it is a person's, or unknown. */
export function personOf(key: DeviceOrPersonKey, members: readonly MemberDevice[]): PersonKey {
  return indexOf(members).owners.get(key) ?? (key as PersonKey);
}

/** All devices of a person, also those that are retired or have left. */
export function devicesOf(
  person: PersonKey,
  members: readonly MemberDevice[],
): readonly MemberDevice[] {
  return indexOf(members).devices.get(person) ?? [];
}

/** Whether a person is still a member, although all their devices are retired. */
export function isLockedOut(person: PersonKey, { members }: Pick<PeerStatus, 'members'>): boolean {
  const devices = devicesOf(person, members);
  return devices.length > 0 && devices.every(({ retired }) => retired === true);
}

export function isRemovalUnsent(
  person: PersonKey,
  status: Pick<PeerStatus, 'members' | 'unsentExclusions'>,
): boolean {
  const isRemoved = ({ excluded, key }: MemberPerson): boolean =>
    key === person && excluded === true;
  return isExclusionUnsent(person, status) && personsOf(status.members).some(isRemoved);
}

/** How this device has been retired: by its own user, or by an admin. Null if it is not. */
export function retirementOf(
  status: Pick<PeerStatus, 'key' | 'members'> | null,
): 'retired' | 'lockedOut' | null {
  const self = selfMemberOf(status);
  if (self?.replacedBy !== undefined) return 'lockedOut';
  if (self?.retired !== true) return null;
  return (self.excludedBy ?? personKeyOf(self)) === personKeyOf(self) ? 'retired' : 'lockedOut';
}

/** Whether the user has removed this person, or retired one of their devices, and no relay or other device knows of that yet. */
export function isExclusionUnsent(
  person: PersonKey,
  status: Pick<PeerStatus, 'members' | 'unsentExclusions'> | null,
): boolean {
  return status?.unsentExclusions?.some((key) => personOf(key, status.members) === person) === true;
}

/** One entry for each person, with the person's key. Its id and address are those of one current device, if there is any. */
export function personsOf(members: readonly MemberDevice[]): readonly MemberPerson[] {
  return indexOf(members).persons;
}

/** Merges a person's devices into one entry. A person whose devices are all retired stays a member: a recovery file can restore them. */
function merged(key: PersonKey, devices: readonly MemberDevice[]): MemberPerson {
  const first = devices.find((device) => device.key === firstDeviceOf(key));
  if (first !== undefined && devices.length === 1 && first.retired !== true)
    return { ...first, key };
  const current = devices.filter((member) => !isFormerMember(member));
  const primary =
    current.find(({ learner }) => learner !== true) ??
    current[0] ??
    devices.find(({ retired }) => retired !== true);
  const { address, admittedAt, id, invitedBy, name, nameSeq } =
    primary ?? (devices[0] as MemberDevice);
  const { admin, departed, learner, excluded, excludedBy } = primary ?? {};
  const { admissionSeq, invitedWith, joinSeq } = first ?? {};
  const { colour, picture } = primary ?? (devices[0] as MemberDevice);
  const optionalFields = {
    colour,
    picture,
    admin,
    admissionSeq,
    admittedAt,
    departed,
    invitedBy,
    invitedWith,
    joinSeq,
    learner,
    excluded,
    excludedBy,
    nameSeq,
  } satisfies Partial<Record<keyof MemberPerson, unknown>>;
  return {
    key,
    id,
    name,
    address,
    voter: current.some(({ voter }) => voter),
    ...Object.fromEntries(
      Object.entries(optionalFields).filter(([, value]) => value !== undefined),
    ),
    // A person has only the limitations that all of their current devices have.
    features:
      current.reduce((all, { features = 0 }) => all & features, primary?.features ?? 0) >>> 0,
  };
}

/**
 * The member with a peer id. If two joining peers have picked the same id, returns the voter, or else the peer that was seen last, which
 * most likely has it.
 */
export function memberWithId({ members }: PeerStatus, id: PeerId): MemberDevice | undefined {
  const holders = members.filter((member) => member.id === id);
  return holders.find(({ voter }) => voter) ?? holders.at(-1);
}

/** Whether a device has a vote, or is expected to ask for one, which a browser or a program is not. */
export function votesOrAsks({ features = 0, learner, voter }: MemberDevice): boolean {
  return voter || (learner !== true && !hasFeature(features, LIMITATION.program));
}
