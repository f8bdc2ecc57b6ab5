/** Which members have stored a message or its file, as far as this peer knows. Pure. */
import { partnerOf } from '../../../shared/direct.ts';
import { t } from '../../../shared/i18n/texts.ts';
import {
  type FileState,
  isCurrentMember,
  type PeerStatus,
  type PeerKey,
  type PersonKey,
  type Seq,
} from '../../../shared/model.ts';
import { personOf, personsOf } from '../../../shared/persons.ts';
import type { ChatState } from '../chat-state.ts';
import {
  authorName,
  awaitedAmong,
  canSendToGroup,
  isSelf,
  peopleOf,
  readPositionOf,
} from '../selectors.ts';
import type { MessageRow } from './rows.ts';

export interface Holders {
  readonly stored: readonly PeerKey[];
  /** Members that lacked the message at last contact. */
  readonly lacking: readonly PeerKey[];
}

/**
 * The author and this peer always have the message. For each other member, this peer knows the sequence number that
 * they had stored at last contact, and the user's messages that they have ordered. Members never contacted are omitted.
 */
export function holdersOf(
  { presence, status }: Pick<ChatState, 'presence' | 'status'>,
  { author, id, seq }: Pick<MessageRow, 'author' | 'id' | 'seq'>,
): Holders {
  if (status === null) return { stored: [], lacking: [] };
  const commits = new Map(status.peers.map(({ commit, key }) => [key, commit]));
  const others = status.members
    .filter(
      ({ departed, key, retired }) => key !== status.key && departed !== true && retired !== true,
    )
    .map(({ key }) => key);
  const heard = (key: PeerKey): number =>
    Math.max(commits.get(key) ?? 0, presence.lastSeen[key]?.storedTo ?? 0);
  const isKnown = (key: PeerKey): boolean =>
    (seq !== null && heard(key) >= seq) || presence.lastSeen[key]?.holds?.includes(id) === true;
  // A row does not say which of its author's devices has written it.
  const ofAuthor = others.filter((key) => personOf(key, status.members) === author);
  const writer = isSelf(status, author) || ofAuthor.some(isKnown) ? undefined : ofAuthor[0];
  const has = (key: PeerKey): boolean => key === writer || isKnown(key);
  return {
    stored: [...others.filter(has), status.key],
    lacking: seq === null ? [] : others.filter((key) => !has(key) && heard(key) > 0),
  };
}

/** One name for each owner of these devices: “you”, “Ben”, “Ada (2 devices)”. */
export function ownerNamesOf(
  status: PeerStatus | null,
  devices: readonly PeerKey[],
): readonly string[] {
  const counts = new Map<PersonKey, number>();
  for (const device of devices) {
    const owner = personOf(device, status?.members ?? []);
    counts.set(owner, (counts.get(owner) ?? 0) + 1);
  }
  return Array.from(counts, ([who, count]) => {
    const name = isSelf(status, who) ? t.words.you : authorName(status, who);
    return count === 1 ? name : t.people.withDevices(name, count);
  });
}

/** The members whose read receipt covers a message, except its author. */
export function readersOf(
  { presence, status }: Pick<ChatState, 'presence' | 'status'>,
  { author, seq }: Pick<MessageRow, 'author' | 'seq'>,
): readonly string[] {
  return personsOf(status?.members ?? [])
    .filter(({ key }) => key !== author && !isSelf(status, key))
    .filter(({ key }) => seq !== null && readPositionOf({ presence, status }, key) >= seq)
    .map(({ key }) => authorName(status, key));
}

/** Whether all other members have read up to this sequence number, as far as they share read receipts. */
export function isReadByAll(
  { presence, status }: Pick<ChatState, 'presence' | 'status'>,
  seq: Seq,
): boolean {
  const others = personsOf(status?.members ?? []).filter(
    (member) => !isSelf(status, member.key) && isCurrentMember(member),
  );
  return (
    others.length > 0 && others.every(({ key }) => readPositionOf({ presence, status }, key) >= seq)
  );
}

/**
 * Whether no other member has this message yet. It may be final nonetheless: in a group of two, one member can be a
 * quorum. False in a read-only group, where this peer no longer learns what the others have.
 */
export function isLocalOnly(
  { presence, status }: Pick<ChatState, 'presence' | 'status'>,
  message: Pick<MessageRow, 'author' | 'id' | 'seq'>,
): boolean {
  if (status === null || !canSendToGroup(status)) return false;
  if (status.peers.some(({ connected }) => connected)) return false;
  const { lacking, stored } = holdersOf({ presence, status }, message);
  const isUnaccepted = status.direct !== undefined && partnerOf(status) === null;
  return (lacking.length > 0 || isUnaccepted) && stored.length === 1;
}

/** Whether the user has sent a file that no other member has downloaded yet. False if there are no other members. */
export function isFileLocalOnly(status: PeerStatus | null, { isUndelivered }: FileState): boolean {
  if (!isUndelivered || status === null || !canSendToGroup(status)) return false;
  return status.members.some((member) => member.key !== status.key && isCurrentMember(member));
}

/** The offline members known to have a missing file: “Ann”, or “Ann or Ben”. Empty if there are none. */
export function awaitedHolders(status: PeerStatus | null, { holders }: FileState): string {
  const away = status === null ? [] : peopleOf(status).away;
  // Senders come first among the holders.
  const people = new Set(holders.map((holder) => personOf(holder, status?.members ?? [])));
  const having = [...people].flatMap((holder) => away.filter(({ key }) => key === holder));
  return awaitedAmong(having) || awaitedAmong(having.slice(0, 1));
}
