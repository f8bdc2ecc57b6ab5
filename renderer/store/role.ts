/** Words a {@link PanelState} for the status panel, the header and the window title. Pure. */
import { t } from '../../shared/i18n/texts.ts';
import type { PeerId } from '../../shared/model.ts';
import { hasTypedIds } from '../../shared/names.ts';
import { memberWithId, personKeyOf, personOf } from '../../shared/persons.ts';
import { olderMembersOf } from '../../shared/protocol-number.ts';
import { formatSince, formatTime } from '../text/dates.ts';
import { addressesToType } from '../text/address-scope.ts';
import type { ChatState } from './chat-state.ts';
import type { GroupHealth } from './group-health.ts';
import { type LeadReason, type PanelState, panelStateOf, type Wait } from './panel-state.ts';
import {
  authorName,
  deviceOwnersText,
  isLearner,
  isSelfPerson,
  nameOf,
  titleUnreadCount,
} from './selectors.ts';
import type { PeerStatus } from '../../shared/status/peer.ts';
import type { LeaderChange } from '../../shared/view/leader-change.ts';

type Shown = Pick<GroupHealth, 'state' | 'status'>;

export function roleTextOf({ state, status }: Shown): string {
  const { provisionalLeader, roles, stopped } = t.protocolPanel;
  if (state.kind === 'stopped') return stopped;
  if (state.leader === status.id)
    return state.kind === 'waiting' ? provisionalLeader : roles.leader;
  if (isLearner(status, status.key)) return t.browser.role;
  if (state.leader !== null) return roles.follower;
  if (state.kind === 'mailed') return t.status.byMail.role;
  return state.kind === 'opening' ? roles.joining : roles.candidate;
}

/** A device's name in a sentence; null for this device. */
function subjectOf(status: PeerStatus, id: PeerId): string | null {
  if (id === status.id) return null;
  const isOwn = isSelfPerson(status, memberWithId(status, id)?.key);
  return isOwn ? t.status.ownDevice : nameOf(status, id);
}

/** “Ben leads”, or what there is instead of a leader. */
export function describeLead({ label, state, status }: GroupHealth): string {
  if (state.kind === 'stopped') return label;
  if (state.kind === 'mailed')
    return t.status.byMail[state.numberedAt === null ? 'messages' : 'numbers'];
  if (state.leader === null) return t.status.withoutLeader[state.kind];
  const leads = t.status.leads(subjectOf(status, state.leader));
  return state.kind === 'waiting' ? t.status.forNow(leads) : leads;
}

/** The line below {@link describeLead}: why that device leads, or for whom the numbers wait. */
export function describeWhy({ state, status }: Shown, now: number): string {
  if (state.kind === 'led') return describeReason(status, state.reason, state.leader, now);
  if (state.kind === 'waiting') return withOutdated(describeWait(status, state), status, state);
  if (state.kind === 'mailed') return describeMail(status, state, state.numberedAt);
  return state.kind === 'electing' ? t.status.why.electing(hasTypedIds(status)) : '';
}

function describeReason(
  status: PeerStatus,
  reason: LeadReason,
  leader: PeerId,
  now: number,
): string {
  const { why } = t.status;
  const shown = (id: PeerId): PeerId | null => (hasTypedIds(status) ? id : null);
  if (!('id' in reason)) return why[reason.kind](shown(leader));
  const who = subjectOf(status, reason.id);
  if (reason.kind === 'unstable') {
    const minutes = Math.round((reason.until - now) / 60_000);
    return why.unstable(who, shown(reason.id), reason.breaks, Math.max(0, minutes));
  }
  const cause =
    reason.kind === 'new'
      ? why.new(who, reason.until === null ? null : formatTime(reason.until))
      : why[reason.kind](who);
  return why.higher(who, shown(reason.id), cause);
}

function describeWait(status: PeerStatus, { needs, waitsFor }: Wait): string {
  const isChoice = needs === 'some' && waitsFor.length > 1;
  const names = deviceOwnersText(status, waitsFor, needs === 'one' ? t.or : t.and);
  return t.status.why.waits(names, isChoice);
}

function describeMail(
  status: PeerStatus,
  { needs, waitsFor }: Wait,
  numberedAt: number | null,
): string {
  const { follow, followAll, lastAt } = t.status.byMail;
  if (numberedAt !== null) return lastAt(formatTime(numberedAt));
  const isOne = needs === 'one' || waitsFor.length < 2;
  const names = deviceOwnersText(status, waitsFor, isOne ? t.or : t.and);
  return withOutdated((isOne ? follow : followAll)(names), status, { waitsFor });
}

/** Adds which of the awaited voters count as away, even while their apps run. */
function withOutdated(
  sentence: string,
  status: PeerStatus,
  { waitsFor }: Pick<Wait, 'waitsFor'>,
): string {
  const devices = olderMembersOf(status).filter(({ key }) => waitsFor.includes(key));
  if (devices.length === 0) return sentence;
  const keys = devices.map(({ key }) => key);
  const people = new Set(devices.map(personKeyOf)).size;
  return `${sentence} ${t.update.awaited(deviceOwnersText(status, keys), people)}`;
}

/** “Follower · Ben leads”, “You lead”, or what there is instead of a leader. */
export function describeRoleAndLeader(health: GroupHealth): string {
  const { kind, leader } = health.state;
  if (kind === 'stopped') return roleTextOf(health);
  const lead = describeLead(health);
  return leader === null || leader === health.status.id ? lead : `${roleTextOf(health)} · ${lead}`;
}

/** “Yes, 2 of 3”. A peer that still loads the history can't tell. */
export function describeQuorum(state: PanelState): string {
  if (state.kind === 'opening') return '…';
  if (state.kind === 'mailed') return t.status.byMail.quorum;
  const answer = t.status.quorum(state.kind === 'led' || state.kind === 'electing');
  if (state.kind === 'stopped' || state.votes === null) return answer;
  return `${answer}, ${t.status.voters(state.votes.connected, state.votes.all)}`;
}

/** “Ben took over from Ada, 14:02”. Empty if no change is known, or if the leader has changed since. */
export function describeLeaderChange(
  status: PeerStatus,
  change: LeaderChange | undefined,
  now: number,
): string {
  if (change === undefined || change.from === null) return '';
  const { at, from, to } = change;
  const { leader, members } = status;
  if (leader !== null && !members.some(({ id, key }) => id === leader && key === to)) return '';
  const when = formatSince(at, now);
  return personOf(from, members) === personOf(to, members)
    ? t.status.changedDevice(authorName(status, to), when)
    : t.status.tookOver(authorName(status, to), authorName(status, from), when);
}

/** Each `host:port` at which others may reach this peer now, the most likely first. */
export function ownAddresses({ key, members }: PeerStatus): readonly string[] {
  return addressesToType(members.find((member) => member.key === key)?.address ?? '');
}

/** The unread count of all groups, in which each unanswered invitation counts as a message, as the title and the app's icon show it. */
export function totalUnreadOf(state: ChatState): number {
  const { direct, groups, people } = state.app;
  const invitations = (direct?.invitations.length ?? 0) + (people?.invitations.length ?? 0);
  return groups.reduce((sum, group) => sum + titleUnreadCount(state, group), invitations);
}

/** The window title: the unread count of all groups and the app's name. A lab tile shows its peer and role instead. */
export function titleOf(state: ChatState): string {
  const { app, status } = state;
  const isNamed = app.isTile === true && status !== null;
  const name = isNamed
    ? t.status.windowTitle(
        authorName(status, status.key),
        roleTextOf({ state: panelStateOf(status), status }),
      )
    : undefined;
  return t.groups.windowTitle(totalUnreadOf(state), name);
}
