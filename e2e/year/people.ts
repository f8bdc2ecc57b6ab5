/** What the window offers and warns of, and how people react. They do only what it offers. */
import type { ChatState } from '../../renderer/store/chat-state.ts';
import { describeGroupHealth } from '../../renderer/store/group-health.ts';
import {
  askingForker,
  isLastActiveAdmin,
  offeredTakeover,
  removerName,
} from '../../renderer/store/selectors.ts';
import type { GroupRef } from '../../shared/ipc/contract.ts';
import { must } from '../../shared/util/assert.ts';
import { DAY_MS } from '../../shared/util/durations.ts';
import { type Club, type Device, type Person, STALL_DAYS } from './club.ts';

function asksToComeAlong(screen: ChatState): boolean {
  return askingForker(screen) !== null;
}

export function showsRemoval(screen: ChatState | null): boolean {
  return removerName(screen?.status ?? null) !== null;
}

/** Without the notice of expired mail: after a long pause, no member can rule out that a silent device has written. */
export function warningsOf(screen: ChatState): readonly string[] {
  const { app, conversation, status, warning } = screen;
  if (status === null) return [];
  const health = describeGroupHealth(status);
  return [
    health.tone !== 'calm' && health.kind,
    status.stale === true && !status.established && 'old copy',
    status.conflict === true && 'another order',
    conversation.messageBelowGap !== null && 'missing messages',
    warning !== null && warning.message,
    ...(app.damage ?? []),
  ].filter((text) => text !== false);
}

/** Taps what the window offers, and reports each tap that should not be needed. True after a tap. */
export async function react(club: Club, device: Device): Promise<boolean> {
  const { app, name, owner, screen } = device;
  const group = screen?.app.selected ?? null;
  if (app === null || screen === null || group === null || !club.active.includes(device))
    return false;
  const { vacancy } = club;
  if (screen.status?.diverged === true) return repair(club, device, group);
  if (asksToComeAlong(screen)) {
    // Only a takeover that makes a member admin needs the others' consent.
    if (!club.mayAskToFollow.delete(device)) club.report(`taps: ${name} is asked to come along`);
    club.log(`  ${name} comes along`);
    device.numbers.clear();
    return (await app.ask('forkGroup', { group, how: 'follow' })).ok;
  }
  const stall = offeredTakeover(screen, Date.now());
  if (stall === null || (stall.kind === 'admins-silent' && areAdminsJustAway(club))) return false;
  if (vacancy === null) {
    club.report(`healthy: ${name} is offered a takeover`);
    return false;
  }
  if (vacancy.takenBy !== null) {
    club.report(`taps: ${name} is offered a second takeover`);
    return false;
  }
  if (vacancy.kind === 'planned' && owner !== vacancy.owner)
    club.report(`taps: ${name} has to take over after a planned departure`);
  if (!owner.isAdmin && !club.isWithoutAdmin)
    club.report(`admins: ${name} is offered a takeover beside an active admin`);
  if (!club.hasActiveAdmin) {
    owner.isAdmin = true;
    for (const other of club.devices.values()) club.mayAskToFollow.add(other);
  }
  club.log(`  ${name} takes over`);
  vacancy.takenBy = device;
  return (await app.ask('forkGroup', { group, how: 'create' })).ok;
}

/** The offer to replace them is then right, but people know better. */
function areAdminsJustAway({ active, isMailReliable }: Club): boolean {
  const admins = active.filter(({ owner }) => owner.isAdmin);
  const since = Date.now() - STALL_DAYS.member * DAY_MS;
  return (
    admins.length > 0 && (!isMailReliable || admins.every(({ visitedAt }) => visitedAt <= since))
  );
}

async function repair(club: Club, device: Device, group: GroupRef): Promise<boolean> {
  if (device.isRepairing) return false;
  if (!club.restores.takeTap(device)) {
    club.report(`taps: ${device.name} is asked to use the group's order`);
    return false;
  }
  club.log(`  ${device.name} uses the group's order`);
  device.isRepairing = true;
  await must(device.app, 'the app is open').ask('forkGroup', { group, how: 'repair' });
  return true;
}

/** The leave dialog: the last admin first makes a successor admin. */
export async function leave(device: Device, group: GroupRef, successor: Person): Promise<void> {
  const app = must(device.app, 'the app is open');
  if (isLastActiveAdmin(must(device.screen, 'the club is open'), Date.now())) {
    const who = must(successor.key, 'the successor has joined');
    successor.isAdmin = (await app.ask('setAdmin', { group, who, isAdmin: true })).ok;
  }
  await app.ask('leaveGroup', { group });
}
