/** What components read of the state: people, names, what is unread. Pure. */
import {
  type MemberEntry,
  type NodeStatus,
  type PeerId,
  type PeerKey,
  type PersonKey,
  personOf,
} from '../../shared/model.ts';
import { viewQuorum } from '../../shared/quorum-view.ts';
import { namesakesIn, namesOf, plainName } from '../../shared/names.ts';
import type { GroupCard, GroupRef } from '../../shared/ipc/contract.ts';
import type { ChatState } from './chat-state.ts';
import { coloursOf, coloursOfNames, favouriteOf } from './colours.ts';
import { finalRowAt } from './conversation/conversation.ts';
import { oneLine } from '../../shared/sanitize-line.ts';
import { formatSince } from '../text/dates.ts';
import { t } from '../../shared/i18n/texts.ts';

/** More people than this are not named where one of them is enough. */
const AWAITED_MAX = 2;

/** What the member with this id is called: “Ben”, or “Ben (2)” for the second one; “Peer 3” for one nobody has met. */
export function nameOf(status: NodeStatus | null, id: PeerId): string {
  const member = status === null ? undefined : holderOf(status, id);
  return member === undefined ? `Peer ${id}` : authorIn(status, member.key);
}

/**
 * The name of a message's author: “Ann”, or “Ann (2)” for the second one. “Somebody new” has joined and gone while this user
 * was away, and no member who met them has told their name yet.
 */
export function authorIn(status: NodeStatus | null, key: PersonKey): string {
  const isNew = status !== null && key !== '';
  return knownIn(status, key) ?? (isNew ? t.people.newcomer : t.words.somebody);
}

/** The same, or null for one that nobody here has met. */
export function knownIn(status: NodeStatus | null, key: PersonKey): string | null {
  return (status === null ? undefined : namesOf(status.members).get(key)) ?? null;
}

/** The colour of a member's face. */
export function colourIn(status: NodeStatus | null, key: PersonKey): number {
  return (status === null ? undefined : facesOf(status.members).get(key)) ?? favouriteOf(key);
}

/** Every row asks, and there may be many members. */
const faces = new WeakMap<readonly MemberEntry[], ReadonlyMap<PersonKey, number>>();

function facesOf(members: readonly MemberEntry[]): ReadonlyMap<PersonKey, number> {
  const known = faces.get(members);
  if (known !== undefined) return known;
  const names = new Map(members.map((member) => [member.key, plainName(member)]));
  // Whoever has had a name for longest comes first.
  const keys = [...namesOf(members).keys()];
  const colours = coloursOfNames(keys.map((key) => names.get(key) ?? ''));
  const made = new Map(keys.map((key, index) => [key, colours[index] ?? 0]));
  faces.set(members, made);
  return made;
}

/** “Ben (id 3)”, or “peer 3” for one without a name; one that only repeats the id is none. */
export function withId(status: NodeStatus, id: PeerId): string {
  const name = oneLine(holderOf(status, id)?.name ?? '');
  return name === '' || name === `peer_${id}` ? t.hood.unnamed(id) : t.hood.named(name, id);
}

/** A member as “People” shows it. */
export interface Person {
  readonly key: PersonKey;
  readonly id: PeerId;
  readonly name: string;
  /** Of the face. */
  readonly colour: number;
  readonly isSelf: boolean;
  readonly isLeader: boolean;
  readonly isHere: boolean;
  readonly isAdmin: boolean;
  /** Nobody in the group has invited them. */
  readonly isUninvited: boolean;
}

/** “Ben is writing…”; empty while nobody is. */
export function describeWriters({ presence, status }: ChatState): string {
  const members = status?.members.filter(({ key }) => presence.writing.includes(key)) ?? [];
  return members.length === 0
    ? ''
    : t.composer.writing(members.map(({ key }) => authorIn(status, key)));
}

/** Whether somebody has read everything; empty where that is not known. */
export function describeReading(
  { conversation, presence, status }: ChatState,
  who: PersonKey,
): string {
  const seq = presence.readTo[who] ?? 0;
  const last = finalRowAt(conversation, conversation.places)?.seq;
  if (seq === 0 || last === undefined) return '';
  if (seq < last) return t.people.hasReadSome;
  const waiting = conversation.onTop.rows.filter(({ author }) => author !== who);
  if (waiting.length === 0) return t.people.hasReadAll;
  // Read receipts name numbers. Somebody who is here may have read what has only a provisional place.
  const isHere = status !== null && peopleOf(status).here.some(({ key }) => key === who);
  return isHere && waiting.every(({ n }) => n !== null) ? '' : t.people.hasReadSome;
}

/** Since when somebody is away: “since yesterday”; empty for those who are here, or were never met. */
export function describeAbsence(
  { presence }: ChatState,
  { isHere, key }: Person,
  now: number,
): string {
  const at = presence.lastSeen[key]?.at ?? 0;
  return isHere || at === 0 ? '' : t.people.since(formatSince(at, now));
}

/** Who invited somebody, where others have the same name: “invited by Ann”; empty for everybody else. */
export function describeNamesake(status: NodeStatus | null, who: PersonKey): string {
  if (status === null || !namesakesIn(status.members).has(who)) return '';
  const by = status.members.find(({ key }) => key === who)?.invitedBy;
  return by === undefined ? '' : t.people.invitedBy(authorIn(status, by));
}

/** Which way words take to somebody who is here; empty where everybody is reached directly. */
export function describeWay(status: NodeStatus | null, { id, isHere, isSelf }: Person): string {
  if (status === null || status.farLinks.length === 0 || isSelf || !isHere) return '';
  const link = status.farLinks.find(({ to }) => to === id);
  if (link === undefined) return t.people.way.direct;
  if (link.through === null) return t.people.way.internet;
  return t.people.way.through(nameOf(status, link.through));
}

/** Whether this is the app's user. */
export function isSelf(status: NodeStatus | null, who: PersonKey | null | undefined): boolean {
  return status !== null && who === personOf(status.key);
}

/** Whether the app's user can remove others, and make them admins. */
export function isAdmin(status: NodeStatus | null): boolean {
  return status?.members.some(({ admin, key }) => admin === true && isSelf(status, key)) === true;
}

/** The admin who has removed this app's user from the group; null if nobody has. */
export function removerIn(status: NodeStatus | null): string | null {
  const self = status?.members.find(({ key }) => key === status.key);
  return self?.removed === true ? authorIn(status, self.removedBy ?? '') : null;
}

/**
 * Whether something that is said here can still reach the group. It can't once an admin has removed this app's user, or
 * the history here is not the group's.
 */
export function canSpeak(status: NodeStatus | null): boolean {
  return status?.diverged !== true && removerIn(status) === null;
}

/** Whether nobody else of the group is here. */
export function isAlone({ id, leader, peers }: NodeStatus): boolean {
  if (leader !== null && leader !== id) return false;
  return !peers.some((peer) => peer.connected && !peer.suspected);
}

/** All members who have not gone for good, by name: those who are here, oneself first, and those who are away. */
export function peopleOf(status: NodeStatus): {
  readonly here: readonly Person[];
  readonly away: readonly Person[];
} {
  const peers = new Map(status.peers.map((peer) => [peer.id, peer]));
  const leader = leaderOf(status);
  const members = status.members.filter(({ departed, removed }) => !departed && !removed);
  const people = members.map((member): Person => {
    const { id, key } = member;
    const isSelf = key === status.key;
    const speaker = peers.get(id);
    const peer = speaker?.key === key ? speaker : undefined;
    // The others refuse a peer that has stopped: they do answer.
    const answers = peer?.connected === true && (!peer.suspected || status.diverged);
    const isLeader = key === leader;
    return {
      key,
      id,
      name: authorIn(status, key),
      colour: colourIn(status, key),
      isSelf,
      isLeader,
      // A leader may be heard through somebody else only.
      isHere: isSelf || answers || isLeader,
      isAdmin: member.admin === true,
      isUninvited: member.uninvited === true,
    };
  });
  const rank = ({ isSelf }: Person): number => (isSelf ? 0 : 1);
  const inOrder = people.toSorted((a, b) => rank(a) - rank(b) || t.compare(a.name, b.name));
  return {
    here: inOrder.filter((person) => person.isHere),
    away: inOrder.filter((person) => !person.isHere),
  };
}

/** The first of these who comes gets what was written alone: “Ben or Cleo”; empty if that may be anybody of many. */
export function awaitedAmong(away: readonly Person[]): string {
  return away.length > AWAITED_MAX ? '' : t.or(away.map(({ name }) => name));
}

/**
 * Whose return completes the quorum: “Ben”, or “Ben or Cleo” where one of them is enough. Empty if one person can't complete
 * it, and if more than two voters are away: they may have dropped some votes since this peer last met them.
 */
export function awaitedVoters(status: NodeStatus): string {
  const { absent, anyOneOf } = viewQuorum(status);
  if (absent.length > AWAITED_MAX) return '';
  return awaitedAmong(peopleOf(status).away.filter(({ id }) => anyOneOf.includes(id)));
}

/** People are on holiday, or ill. After this time without a sign of life they may never come back, milliseconds. */
const LOST_MS = 7 * 86_400_000;

/**
 * Those without whom the group can't decide anything, if nobody has heard of any of them for {@link LOST_MS}. Then it can go
 * on without them. Empty where it decides, or where somebody may come back. `now`: milliseconds since 1970.
 */
export function lostVoters(
  { app, phase, presence, status }: ChatState,
  now: number,
): readonly string[] {
  if (status === null || status.established || status.diverged) return [];
  // Somebody else has decided it already.
  if (phase.kind !== 'open' || phase.goneOnBy !== undefined) return [];
  const { absent, isQuorum } = viewQuorum(status);
  if (isQuorum) return [];
  const lost = status.members.filter(({ id, voter }) => voter && absent.includes(id));
  // Of the time before it came, this app knows nothing.
  const joinedAt = selectedGroup(app)?.joinedAt ?? now;
  const isGone = ({ heard, key }: MemberEntry): boolean => {
    const { aliveAt = 0, at = 0 } = presence.lastSeen[key] ?? {};
    return heard !== true && now - Math.max(joinedAt, aliveAt, at) >= LOST_MS;
  };
  return lost.every(isGone) ? lost.map(({ key }) => authorIn(status, key)) : [];
}

/** Whether others of the group are here, or away, or there are none. */
export function companyIn(status: NodeStatus): 'here' | 'away' | 'none' {
  const { away, here } = peopleOf(status);
  if (here.length > 1) return 'here';
  return away.length > 0 ? 'away' : 'none';
}

/** Whether nobody could remove others or appoint admins without this user. */
export function isOnlyAdmin({ key, members }: NodeStatus): boolean {
  const admins = members.filter((member) => member.admin === true && member.departed !== true);
  return admins.length === 1 && admins[0]?.key === key;
}

/** The leader, perhaps heard through somebody else only; null while nobody leads. */
function leaderOf(status: NodeStatus): PeerKey | null {
  const { id, key, leader, peers } = status;
  if (leader === null) return null;
  if (leader === id) return key;
  const heard = peers.find((peer) => peer.id === leader && peer.connected);
  return heard?.key ?? holderOf(status, leader)?.key ?? null;
}

/**
 * The member that an id stands for. Two newcomers may have taken the same id. It belongs to the member that a list of
 * voters has under it, and before that most likely to the one that was met last.
 */
function holderOf({ members }: NodeStatus, id: PeerId): MemberEntry | undefined {
  const holders = members.filter((member) => member.id === id);
  return holders.find(({ voter }) => voter) ?? holders.at(-1);
}

/** The card of the selected group; undefined while none is selected. */
export function selectedGroup({ groups, selected }: ChatState['app']): GroupCard | undefined {
  return groups.find(({ ref }) => ref === selected);
}

/** What the selected group is called; empty while none is. */
export function groupTitle({ app }: ChatState): string {
  return oneLine(selectedGroup(app)?.name ?? '');
}

/** Groups in which something can be said, but for the one on screen. */
export function otherGroups({ app }: ChatState): readonly GroupCard[] {
  return app.groups.filter(({ ref, state }) => ref !== app.selected && state === 'open');
}

/** The colours of groups: all members see the same one, unless two groups of theirs would look alike. */
export function groupColours(groups: readonly GroupCard[]): ReadonlyMap<GroupRef, number> {
  const idOf = ({ group, ref }: GroupCard): string => (group === '' ? ref : group);
  const byAge = groups.toSorted((a, b) => a.joinedAt - b.joinedAt);
  const colours = coloursOf([...new Set(byAge.map(idOf))]);
  return new Map(groups.map((card) => [card.ref, colours.get(idOf(card)) ?? 0]));
}

/** Messages of a group that nobody has looked at. */
export function unreadIn(
  { app, attention, conversation }: ChatState,
  { ref, unread }: GroupCard,
): number {
  // While the window shows one topic, it does not see what comes in the others.
  return ref === app.selected && conversation.topic === undefined ? attention.unseen : unread;
}

/** Whether a group says less than all, whatever the settings say. */
export function isQuiet(group: Pick<GroupCard, 'announced'> | undefined): boolean {
  return group?.announced === 'off' || group?.announced === 'calls';
}

/** Those that count in the window's title: of a quiet group only what calls the reader, if that. */
export function countedIn(state: ChatState, group: GroupCard): number {
  if (group.announced === 'off') return 0;
  const unread = unreadIn(state, group);
  return group.announced === 'calls' ? Math.min(unread, group.calls) : unread;
}
