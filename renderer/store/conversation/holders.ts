/**
 * The members that have a message or its file on disk, as far as this computer knows. Pure.
 */
import {
  type FileState,
  isThere,
  type NodeStatus,
  type PeerKey,
  type Seq,
} from '../../../shared/model.ts';
import type { ChatState } from '../chat-state.ts';
import type { MessageRow } from './rows.ts';
import { authorIn, awaitedAmong, canSpeak, peopleOf } from '../selectors.ts';

export interface Holders {
  readonly stored: readonly PeerKey[];
  /** When they were heard last they did not have it. */
  readonly lacking: readonly PeerKey[];
}

/**
 * Everybody has their own messages, and the reader has this one too. Of each other member this computer knows up to
 * which number they had everything when they were last heard. It says nothing of people who were never heard here.
 */
export function holdersOf(
  { presence, status }: Pick<ChatState, 'presence' | 'status'>,
  { author, seq }: Pick<MessageRow, 'author' | 'seq'>,
): Holders {
  if (status === null) return { stored: [], lacking: [] };
  const commits = new Map(status.peers.map(({ commit, key }) => [key, commit]));
  const others = status.members
    .filter(({ departed, key }) => key !== status.key && departed !== true)
    .map(({ key }) => key);
  const heard = (key: PeerKey): number =>
    Math.max(commits.get(key) ?? 0, presence.lastSeen[key]?.storedTo ?? 0);
  const has = (key: PeerKey): boolean => key === author || (seq !== null && heard(key) >= seq);
  return {
    stored: [...others.filter(has), status.key],
    lacking: seq === null ? [] : others.filter((key) => !has(key) && heard(key) > 0),
  };
}

/** The members who have read a message, without its author. People tell how far they have read by a number. */
export function readersOf(
  { presence, status }: Pick<ChatState, 'presence' | 'status'>,
  { author, seq }: Pick<MessageRow, 'author' | 'seq'>,
): readonly string[] {
  return (status?.members ?? [])
    .filter(({ key }) => seq !== null && key !== author && (presence.readTo[key] ?? 0) >= seq)
    .map(({ key }) => authorIn(status, key));
}

/** Whether everybody else has read up to this number, as far as they let others know. */
export function isReadByAll(
  { presence, status }: Pick<ChatState, 'presence' | 'status'>,
  seq: Seq,
): boolean {
  const others = (status?.members ?? []).filter(
    (member) => member.key !== status?.key && isThere(member),
  );
  return others.length > 0 && others.every(({ key }) => (presence.readTo[key] ?? 0) >= seq);
}

/**
 * Whether nobody else has this message yet. It may have its number all the same: in a group of two, one member can be a
 * quorum. Where nothing can be said any more, nobody tells what the others have: then it is not taken for that.
 */
export function isOnlyHere(
  { presence, status }: Pick<ChatState, 'presence' | 'status'>,
  message: Pick<MessageRow, 'author' | 'seq'>,
): boolean {
  if (status === null || !canSpeak(status)) return false;
  if (status.peers.some(({ connected }) => connected)) return false;
  const { lacking, stored } = holdersOf({ presence, status }, message);
  return lacking.length > 0 && stored.length === 1;
}

/** Whether this user has sent a file that no other member has had yet, although there are some. */
export function isFileOnlyHere(status: NodeStatus | null, { isUndelivered }: FileState): boolean {
  if (!isUndelivered || status === null || !canSpeak(status)) return false;
  return status.members.some((member) => member.key !== status.key && isThere(member));
}

/** Whose return a missing file waits for: “Ann”, or “Ann or Ben”. Empty if nobody who is away is known to have it. */
export function awaitedHolders(status: NodeStatus | null, { holders }: FileState): string {
  const away = status === null ? [] : peopleOf(status).away;
  // Senders come first among the holders.
  const having = holders.flatMap((holder) => away.filter(({ key }) => key === holder));
  return awaitedAmong(having) || awaitedAmong(having.slice(0, 1));
}
