/**
 * Which relays stay in use after an admin has replaced the group's relays. A device goes on reading the old ones until it has received
 * the admin's record, so for a while old and new relays overlap.
 */
import type { RelayChange } from './directory.ts';
import type { MailDeviceInfo, MailGroup, MailState } from './state.ts';

type RelayList = readonly string[];

function listsAfter(group: MailGroup, isHeld: (choice: RelayChange) => boolean): RelayList[] {
  const first = group.replaced.findLastIndex(({ by }) => by.every(isHeld)) + 1;
  return [group.relays, ...group.replaced.slice(first).map(({ relays }) => relays)];
}

function listsSinceInvite(group: MailGroup, invitedAt: number): RelayList[] {
  return listsAfter(group, ({ sentAt }) => sentAt < invitedAt);
}

/**
 * The relay lists that `device` may be using. The device uses exactly one, but its last receipt may predate a change of relays. Element 0
 * is always the array `group.relays` itself; callers compare it with `===`.
 */
export function relayListsOf(
  state: MailState,
  group: MailGroup,
  device: MailDeviceInfo,
): readonly RelayList[] {
  if (group.replaced.length === 0) return [group.relays];
  const { key } = device.member;
  const progress = state.members[key];
  if (device.publishedBy !== key && progress?.hasJoined !== true)
    return listsSinceInvite(group, group.invitedAt(key));
  return listsAfter(group, (change) => holdsChange(state, device, change));
}

/** Whether the device is known to have the record of a change of relays. */
export function holdsChange(
  state: MailState,
  device: MailDeviceInfo,
  { author, ids, seq }: RelayChange,
): boolean {
  const progress = state.members[device.member.key];
  return (
    author === device.member.key ||
    (seq !== null && seq <= (progress?.coveredTo ?? device.seq ?? 0)) ||
    progress?.ackRanges.some(({ first, last }) => first === null && ids.includes(last)) === true
  );
}

/** The current relays, plus replaced relays that an absent device or an open invite still points to. */
export function relaysInUse(state: MailState, group: MailGroup): RelayList {
  const others = group.devices.filter(({ member }) => member.key !== group.self);
  const lists = others.flatMap((device) => relayListsOf(state, group, device));
  return [...new Set([...listsSinceInvite(group, group.oldestInviteAt), ...lists].flat())];
}
