/** Selectors for members, names and unread counts. Pure. */
import { partnerOf } from '../../shared/direct-partner.ts';
import { usesMailbox } from '../../shared/mailbox/availability.ts';
import { ADMINS_GONE_AFTER_MS, type Stall, stallOf } from '../../shared/succession.ts';
import { t } from '../../shared/i18n/texts.ts';
import type { GroupCard, GroupRef } from '../../shared/ipc/contract.ts';
import {
  type DeviceOrPersonKey,
  firstDeviceOf,
  isFormerMember,
  isLive,
  type MemberPerson,
  type PeerId,
  type PeerKey,
  type PersonKey,
  type TopicId,
} from '../../shared/model.ts';
import { defaultNameOf, hasTypedIds, namesakesIn, windowNamesOf } from '../../shared/names.ts';
import {
  devicesOf,
  isRemovalUnsent,
  memberWithId,
  personKeyOf,
  personOf,
  personsOf,
  selfMemberOf,
} from '../../shared/persons.ts';
import { statusQuorumOf } from '../../shared/quorum-view.ts';
import { lazyFor } from '../../shared/util/lazy.ts';
import { sanitizeLine } from '../../shared/util/sanitize-line.ts';
import { dayOf, formatSince } from '../text/dates.ts';
import type { Blocks } from '../../shared/view/concealment.ts';
import { type ReadMarks, upgradedMarks } from '../../shared/read-marks.ts';
import type { ChatState } from './chat-state.ts';
import { coloursOf, preferredColourOf } from './colours.ts';
import { onlineDevicesOf } from './panel-state.ts';
import type { PeerStatus } from '../../shared/status/peer.ts';
import { isProgramMember } from '../../shared/mailbox/server-member.ts';
import { programOf, senderLabelOf } from '../../shared/sender.ts';
import { type Row } from '../../shared/view/row.ts';

/** Maximum number of offline members that are listed by name, as in “Ben or Cleo”. */
const OFFLINE_NAMES_MAX = 2;
const AWAITED_NAMES_MAX = 4;

/** The display name for a peer id. An unknown member is “Peer 3” in a group with typed ids, and otherwise “Somebody new”. */
export function nameOf(status: PeerStatus | null, id: PeerId): string {
  const member =
    status === null
      ? undefined
      : (memberWithId(status, id) ?? status.members.find(({ foundedAs }) => foundedAs === id));
  if (member !== undefined) return authorName(status, member.key);
  return status === null || hasTypedIds(status) ? `Peer ${id}` : t.people.newcomer;
}

/**
 * An author's display name: see {@link windowNamesOf}. “Somebody new” is a member who joined and went
 * offline while the user was away, and whose name no other member has relayed yet.
 */
export function authorName(status: PeerStatus | null, key: DeviceOrPersonKey): string {
  const isNew = status !== null && key !== '';
  return knownAuthorName(status, key) ?? (isNew ? t.people.newcomer : t.common.somebody);
}

/** {@link authorName} for a message, which a program may have posted. */
export function senderName(status: PeerStatus | null, message: Pick<Row, 'author'>): string {
  return senderLabelOf(message, authorName(status, message.author));
}

/** Whether the user has written a message, on any of their devices. */
export function isOwnMessage(status: PeerStatus | null, message: Pick<Row, 'author'>): boolean {
  return isSelfPerson(status, message.author) && programOf(message) === undefined;
}

/** An author's display name, or null if it is unknown. */
export function knownAuthorName(status: PeerStatus | null, key: DeviceOrPersonKey): string | null {
  return (status === null ? undefined : windowNamesOf(status.members).get(key)) ?? null;
}

/** A member's avatar colour, which the peer assigns in the order of admission. */
export function avatarColourOf(status: PeerStatus | null, who: PersonKey): number {
  const members = status?.members ?? [];
  const [member] = devicesOf(personOf(who, members), members);
  return member?.colour ?? preferredColourOf(personOf(who, members));
}

/** The avatar colour to display: {@link avatarColourOf}, except that a direct chat uses the colours of its `GroupCard`. */
export function shownColourOf({ app, status }: ChatState, who: PersonKey): number {
  const colours = status?.direct === undefined ? undefined : selectedGroup(app)?.colours;
  if (colours === undefined) return avatarColourOf(status, who);
  return isSelfPerson(status, who) ? colours.own : colours.partner;
}

/** “Ben (id 3)”, or “peer 3” for a member without a name. A name that only repeats the id counts as none. */
export function nameWithId(status: PeerStatus, id: PeerId): string {
  const name = sanitizeLine(memberWithId(status, id)?.name ?? '');
  return name === '' || name === defaultNameOf(id)
    ? t.protocolPanel.unnamed(id)
    : t.protocolPanel.named(name, id);
}

/** A member as shown in the People tab. */
export interface Person {
  readonly key: PersonKey;
  readonly id: PeerId;
  readonly name: string;
  readonly isSelf: boolean;
  readonly isOnline: boolean;
  readonly isAdmin: boolean;
  /** The member joined without an invite from any member. */
  readonly isUninvited: boolean;
}

/** The typing indicator's text: “Ben is writing…”, or empty. */
export function describeTyping({ presence, status }: ChatState): string {
  const devices = status?.members.filter(({ key }) => presence.typing.includes(key)) ?? [];
  const people = [...new Set(devices.map(personKeyOf))].filter((who) => !isSelfPerson(status, who));
  return people.length === 0
    ? ''
    : t.composer.writing(people.map((who) => authorName(status, who)));
}

/** The keys of all devices of a person. */
function deviceKeysOf(status: PeerStatus | null, who: PersonKey): readonly PeerKey[] {
  return [
    firstDeviceOf(who),
    ...(status === null ? [] : devicesOf(who, status.members)).map(({ key }) => key),
  ];
}

/** The read marks of each of a person's devices. `topic` is the one in which the caller looks. */
export function readMarksBy(
  { presence, status }: Pick<ChatState, 'presence' | 'status'>,
  who: PersonKey,
  topic?: TopicId,
): readonly ReadMarks[] {
  return deviceKeysOf(status, who).map((key) =>
    upgradedMarks(
      { readTo: presence.readReceipts[key] ?? 0, readIn: presence.readIn?.[key] },
      topic === undefined ? [] : [{ id: topic }],
    ),
  );
}

/** The entry of the person who owns this key; undefined if it is unknown. */
export function personEntryOf(
  status: PeerStatus | null,
  key: DeviceOrPersonKey,
): MemberPerson | undefined {
  const members = status?.members ?? [];
  const person = personOf(key, members);
  return personsOf(members).find((member) => member.key === person);
}

/** The end of the chain of this person's heirs: the person themselves if they have none. */
export function latestHeirOf(status: PeerStatus | null, who: PersonKey): PersonKey {
  const { isInherited, replacedBy } = personEntryOf(status, who) ?? {};
  return isInherited && replacedBy !== undefined ? latestHeirOf(status, replacedBy) : who;
}

/** The name for one device: its owner's, or “your other device”. */
export function deviceOwnerLabel(status: PeerStatus, key: PeerKey): string {
  if (isSelfPerson(status, key) && key !== status.key) return t.people.ownDevice;
  const name = authorName(status, key);
  const hasOthers =
    devicesOf(personOf(key, status.members), status.members).filter(
      (member) => !isFormerMember(member),
    ).length > 1;
  return hasOthers ? t.people.deviceOf(name) : name;
}

/** When any of a person's devices was last connected or active by mail, milliseconds since 1970; 0 if never. */
export function lastSeenAt(
  { presence, status }: Pick<ChatState, 'presence' | 'status'>,
  who: PersonKey,
): number {
  const sightings = deviceKeysOf(status, who).flatMap((key) => presence.lastSeen[key] ?? []);
  return Math.max(0, ...sightings.map(({ at, activeAt = 0 }) => Math.max(at, activeAt)));
}

/** A member who chats through the mailbox is never connected, and is “last seen just now” for this long after each letter. */
const JUST_NOW_MS = 2 * 60_000;

/** “last seen yesterday”; empty for a person who was never seen. */
export function describeLastSeen(state: ChatState, who: PersonKey, now: number): string {
  const at = lastSeenAt(state, who);
  if (at === 0) return '';
  const { earlier, justNow, today } = t.people.lastSeen;
  if (Math.abs(now - at) < JUST_NOW_MS) return justNow;
  return (dayOf(at) === dayOf(now) ? today : earlier)(formatSince(at, now));
}

/** {@link describeLastSeen} for the other person of a direct chat; empty in any other group. */
export function describePartnerLastSeen(state: ChatState, now: number): string {
  const partner = state.status?.direct === undefined ? null : partnerOf(state.status);
  return partner === null ? '' : describeLastSeen(state, partner.key, now);
}

/** Distinguishes members with the same name: “invited by Ann”. Empty for a unique name, and if hand-chosen ids distinguish them. */
export function describeNamesake(status: PeerStatus | null, who: PersonKey): string {
  if (status === null || hasTypedIds(status) || !namesakesIn(status.members).has(who)) return '';
  const by = personEntryOf(status, who)?.invitedBy;
  return by === undefined ? '' : t.people.invitedBy(authorName(status, by));
}

/** The route to an online member as text; empty if all members are connected directly. */
export function describeRoute(status: PeerStatus | null, { id, isOnline, isSelf }: Person): string {
  if (status === null || status.indirectConnections.length === 0 || isSelf || !isOnline) return '';
  const link = status.indirectConnections.find(({ to }) => to === id);
  const isConnected = status.peers.some((peer) => peer.id === id && peer.connected);
  if (link === undefined) return isConnected ? t.people.way.direct : '';
  if (link.through === null) return t.people.way.internet;
  return t.people.way.through(nameOf(status, link.through));
}

/** Whether this is the app's user. */
export function isSelfPerson(
  status: PeerStatus | null,
  who: DeviceOrPersonKey | null | undefined,
): boolean {
  return (
    status !== null &&
    typeof who === 'string' &&
    personOf(who, status.members) === personKeyOf(status)
  );
}

/** Whether this member takes part in a browser, and so has no vote. */
export function isLearner(status: PeerStatus | null, who: DeviceOrPersonKey): boolean {
  return status?.members.some(({ key, learner }) => learner === true && key === who) === true;
}

/** Whether the user may remove members and appoint admins. */
export function isAdmin(status: PeerStatus | null): boolean {
  return (
    status?.members.some(({ admin, key }) => admin === true && isSelfPerson(status, key)) === true
  );
}

/** The blocks in the selected group, for `concealmentOf`. Select them with `useShallow`. */
export function selectBlocks({ app }: Pick<ChatState, 'app'>): Blocks {
  const { blocked, blockedSince } = selectedGroup(app) ?? {};
  return { blocked, blockedSince };
}

/** Whether the user blocks this member now. A chat keeps its `blocked` after the block has ended. */
export function isBlockedIn(card: GroupCard | null | undefined, who: PersonKey): boolean {
  return card?.blocked?.includes(who) === true && card.closing !== 'ended';
}

/** The admin who removed the user from the group; null if the user was not removed. */
export function removerName(status: PeerStatus | null): string | null {
  const self = selfMemberOf(status);
  return self?.excluded === true ? authorName(status, self.excludedBy ?? '') : null;
}

/** Whether the user can still send to the group: false once the user is removed, the group is closed or the local history has diverged. */
export function canSendToGroup(status: PeerStatus | null): boolean {
  return status?.diverged !== true && status?.closed === undefined && removerName(status) === null;
}

/** Whether no other member is online. */
export function isAlone({ id, leader, peers }: PeerStatus): boolean {
  if (leader !== null && leader !== id) return false;
  return !peers.some(isLive);
}

/** {@link listedMembersOf} without the club server and programs. */
export function peopleOf(status: PeerStatus): ReturnType<typeof listedMembersOf> {
  const { offline, online } = listedMembersOf(status);
  const isHuman = ({ key }: Person): boolean => !isProgramMember(status, key);
  return { online: online.filter(isHuman), offline: offline.filter(isHuman) };
}

/** All current members, sorted by name and split into online (the user first) and offline. */
export function listedMembersOf(status: PeerStatus): {
  readonly online: readonly Person[];
  readonly offline: readonly Person[];
} {
  const online = new Set(onlineDevicesOf(status));
  const members = status.members.filter((member) => !isFormerMember(member));
  const devices = members.map((member): Person => ({
    key: personKeyOf(member),
    id: member.id,
    name: authorName(status, member.key),
    isSelf: personKeyOf(member) === personKeyOf(status),
    isOnline: online.has(member),
    isAdmin: member.admin === true,
    isUninvited: member.uninvited === true,
  }));
  const people = onePerPerson(status, devices);
  const rank = ({ isSelf }: Person): number => (isSelf ? 0 : 1);
  const inOrder = people.toSorted((a, b) => rank(a) - rank(b) || t.compare(a.name, b.name));
  return {
    online: inOrder.filter((person) => person.isOnline),
    offline: inOrder.filter((person) => !person.isOnline),
  };
}

/**
 * Merges devices into one entry per person, preferring the device that is the leader, then one that is online. A person without a
 * current device gets an offline entry.
 */
function onePerPerson(status: PeerStatus, devices: readonly Person[]): readonly Person[] {
  const weight = ({ id, isOnline }: Person): number =>
    isOnline ? 1 + Number(id === status.leader) : 0;
  const best = new Map(
    devices.toSorted((a, b) => weight(a) - weight(b)).map((device) => [device.key, device]),
  );
  return personsOf(status.members)
    .filter((member) => !isFormerMember(member) || isRemovalUnsent(member.key, status))
    .map(
      ({ id, key }) =>
        best.get(key) ?? {
          key,
          id,
          name: authorName(status, key),
          isSelf: isSelfPerson(status, key),
          isOnline: false,
          isAdmin: false,
          isUninvited: false,
        },
    );
}

/**
 * Names the offline members, any of whom could receive the unsent messages: “Ben or Cleo”. Empty if there are too many to
 * name.
 */
export function offlineNamesText(offline: readonly Person[]): string {
  return offline.length > OFFLINE_NAMES_MAX ? '' : t.or(offline.map(({ name }) => name));
}

/**
 * The voters whose return completes the quorum: “Ben”, or “Ben or Cleo” if either is enough. Empty if one voter is not
 * enough, or if more than two are offline: they may have shrunk the voter set since this peer last saw them.
 */
export function awaitedVoters(status: PeerStatus): string {
  const { absent, anyOneOf } = statusQuorumOf(status);
  if (absent.length > OFFLINE_NAMES_MAX) return '';
  const voters = status.members.filter(
    (member) => anyOneOf.includes(member.id) && !isFormerMember(member),
  );
  const names = new Set(voters.map(({ key }) => deviceOwnerLabel(status, key)));
  return t.or([...names].toSorted(t.compare));
}

/** The owners of these devices: “Ben, Cleo and 3 more”. */
export function deviceOwnersText(
  status: PeerStatus,
  keys: readonly PeerKey[],
  join = t.and,
): string {
  const names = [...new Set(keys.map((key) => deviceOwnerLabel(status, key)))];
  const more = names.sort(t.compare).splice(AWAITED_NAMES_MAX).length;
  return join(more === 0 ? names : [...names, t.fork.more(more)]);
}

/** Whom a restored copy waits for. Empty if any member will do. */
export function awaitedWitnesses(status: PeerStatus | null): string {
  return status === null ? '' : deviceOwnersText(status, status.awaited ?? []);
}

/** The members that go on with another order; empty if there is no conflict. */
export function rivalNames(status: PeerStatus | null): string {
  return status === null ? '' : deviceOwnersText(status, status.conflictWith ?? []);
}

/** The device whose fork the user is asked to follow; null if there is none, or if its owner has been removed since. */
export function askingForker({ phase, status }: ChatState): PeerKey | null {
  const by = phase.kind === 'open' ? phase.forkedBy : undefined;
  return by === undefined || personEntryOf(status, by)?.excluded === true ? null : by;
}

/** Why the selected group has stalled, unless another member has already forked it. A mere member's fork doesn't hold up an admin. `now`: milliseconds since 1970. */
export function shownStall(state: ChatState, now: number): Stall | null {
  const { app, phase, presence, status } = state;
  if (status === null || phase.kind !== 'open') return null;
  const forker = askingForker(state);
  const outranksForker =
    status.succession !== undefined &&
    isAdmin(status) &&
    personEntryOf(status, forker ?? '')?.admin !== true;
  if (forker !== null && !outranksForker) return null;
  // This peer cannot know about absences from before it joined.
  const joinedAt = selectedGroup(app)?.joinedAt ?? now;
  const activeAt = (device: PeerKey): number => {
    const { aliveAt = 0, at = 0 } = presence.lastSeen[device] ?? {};
    // A sign of life is dated when it is read. The mailbox knows when it was written.
    return Math.max(joinedAt, at, usesMailbox(status) ? 0 : aliveAt);
  };
  return stallOf(status, { activeAt, now });
}

/** The stall that the user may end by a takeover; null if there is none. */
export function offeredTakeover(state: ChatState, now: number): Stall | null {
  const stall = state.app.capabilities.startsGroups ? shownStall(state, now) : null;
  return stall?.takeover === 'denied' ? null : stall;
}

/** The names of the voters for which a stalled group waits. */
export function lostVoters(state: ChatState, now: number): readonly string[] {
  const { status } = state;
  const missing = shownStall(state, now)?.missing ?? [];
  return status === null ? [] : [...new Set(missing.map((key) => deviceOwnerLabel(status, key)))];
}

/** Whether other members are online, all offline, or there are none. */
export function otherMembersPresence(status: PeerStatus): 'here' | 'away' | 'none' {
  const { offline, online } = listedMembersOf(status);
  if (online.length > 1) return 'here';
  return offline.length > 0 ? 'away' : 'none';
}

/** Whether the user is the only admin who is still around. Counts persons, since leaving takes all of the user's devices along. */
export function isLastActiveAdmin(state: ChatState, now: number): boolean {
  const { app, status } = state;
  if (status === null || !isAdmin(status)) return false;
  const joinedAt = selectedGroup(app)?.joinedAt ?? now;
  const isAround = ({ isOnline, key }: Person): boolean =>
    isOnline || now - Math.max(joinedAt, lastSeenAt(state, key)) < ADMINS_GONE_AFTER_MS;
  const { offline, online } = peopleOf(status);
  return ![...online, ...offline].some(
    (person) => person.isAdmin && !person.isSelf && isAround(person),
  );
}

/** Whether this is a browser without a connection to any member. */
export function isDisconnectedBrowser({ app, status }: ChatState): boolean {
  return app.capabilities.host === 'browser' && !status?.peers.some(({ connected }) => connected);
}

/** The card of the selected group; undefined while none is selected. */
export function selectedGroup({ groups, selected }: ChatState['app']): GroupCard | undefined {
  return groups.find(({ ref }) => ref === selected);
}

/** The selected group's title, or the name of the person whose chat is being made; otherwise empty. */
export function groupTitle({ app, destination }: ChatState): string {
  return sanitizeLine(destination?.person?.name ?? selectedGroup(app)?.name ?? '');
}

/** The open groups, except the selected one. */
export function otherGroups({ app }: ChatState): readonly GroupCard[] {
  return app.groups.filter(
    ({ closing, ref, phase, replacement }) =>
      ref !== app.selected && phase === 'open' && (closing ?? replacement) === undefined,
  );
}

/** Group colours. All members see the same one, unless it collides with another of their groups. */
export const groupColours = lazyFor(
  (groups: readonly GroupCard[]): ReadonlyMap<GroupRef, number> => {
    const idOf = ({ sharedId, ref }: GroupCard): string => (sharedId === '' ? ref : sharedId);
    const byAge = groups.toSorted((a, b) => a.joinedAt - b.joinedAt);
    const colours = coloursOf([...new Set(byAge.map(idOf))]);
    return new Map(
      groups.map((card) => [card.ref, card.colours?.partner ?? colours.get(idOf(card)) ?? 0]),
    );
  },
);

/** The number of unread messages that mention the user, reply to them or are in their threads, in all groups. */
export function unreadMentionsIn({ app }: ChatState): number {
  return app.groups.reduce((sum, { mentions }) => sum + mentions, 0);
}

/** A group's unread count. The renderer keeps that of the selected group itself, unless it has topics. */
export function unreadIn(
  { app, attention, conversation, destination, status }: ChatState,
  { ref, unread, unreadAside = 0 }: GroupCard,
): number {
  const hasTopics = (conversation.topic ?? status?.topics?.[0]) !== undefined;
  return ref === app.selected && !hasTopics && destination === null
    ? attention.unreadCount + unreadAside
    : unread;
}

/** Whether a group's own notification level is below “all”, regardless of the app's settings. */
export function hasReducedNotifications(group: GroupCard | undefined): boolean {
  return group !== undefined && (isMuted(group) || group.notificationLevel === 'calls');
}

/** Whether a group is muted, temporarily or permanently. */
export function isMuted({ notificationLevel, mutedUntil }: GroupCard): boolean {
  return notificationLevel === 'off' || mutedUntil !== undefined;
}

/**
 * A group's share of the window title's unread count: 0 if it is muted or archived, only mentions and replies at the notification level
 * `calls`, and at least 1 if it is marked as unread.
 */
export function titleUnreadCount(state: ChatState, group: GroupCard): number {
  if (isMuted(group) || group.isArchived === true) return 0;
  const unread = unreadIn(state, group);
  const counted = group.notificationLevel === 'calls' ? Math.min(unread, group.mentions) : unread;
  return Math.max(counted, Number(group.isMarkedUnread === true));
}
