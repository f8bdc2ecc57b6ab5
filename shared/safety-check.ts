/**
 * What a comparison of the safety number proves. Equal numbers mean equal lists of persons' keys, so a place on the list stands for the same key on
 * both screens, and the other person's screen says which place is theirs. A name would not do, since any member can take any name.
 */
import {
  isAuthorised,
  type MemberDevice,
  type MemberPerson,
  type PeerKey,
  type PersonKey,
} from './model.ts';
import { devicesOf, personsOf } from './persons.ts';

/** The user has compared the safety number with this person, who had these devices then. */
export interface Comparison {
  readonly who: PersonKey;
  readonly devices: readonly PeerKey[];
}

/** The persons whom the safety number covers, in the order of their places. */
export function safetyListOf(members: readonly MemberDevice[]): readonly MemberPerson[] {
  return personsOf(members)
    .filter(isAuthorised)
    .toSorted((a, b) => (a.key < b.key ? -1 : 1));
}

export function comparisonWith(who: PersonKey, members: readonly MemberDevice[]): Comparison {
  const devices = devicesOf(who, members).filter(isAuthorised);
  return { who, devices: devices.map(({ key }) => key) };
}

/**
 * Whether the user has compared with this person, and each of their devices was theirs then, or descends from one that was by links and recovery
 * files. A device that was retired since still counts as an ancestor: people replace their phones. An heir is another person.
 */
export function hasShield(
  who: PersonKey,
  comparisons: readonly Comparison[],
  members: readonly MemberDevice[],
): boolean {
  const comparison = comparisons.find((one) => one.who === who);
  if (comparison === undefined) return false;
  const devices = devicesOf(who, members);
  const vouched = new Set(comparison.devices);
  for (const voucher of vouched)
    for (const { key, linkedBy } of devices) if (linkedBy === voucher) vouched.add(key);
  const present = devices.filter(({ excluded }) => excluded !== true);
  return present.length > 0 && present.every(({ key }) => vouched.has(key));
}
