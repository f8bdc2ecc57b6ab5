/** Which members have stored a message or its file, as far as this peer knows. Pure. */
import { t } from '../../../shared/i18n/texts.ts';
import { isFormerMember, type PeerKey, type PersonKey } from '../../../shared/model.ts';
import { personOf } from '../../../shared/persons.ts';
import { isRead } from '../../../shared/read-marks.ts';
import type { ChatState } from '../chat-state.ts';
import { authorName, isSelfPerson, readMarksBy } from '../selectors.ts';
import type { ShownMessage } from './rows.ts';
import type { FileState, PeerStatus } from '../../../shared/status/peer.ts';
import { humansOf } from '../../../shared/mailbox/server-member.ts';

export interface Holders {
  readonly storedBy: readonly PeerKey[];
  /** Members for whom the message waits on relays. */
  readonly storedOnRelaysFor: readonly PeerKey[];
  /** Other members that lacked the message at last contact. */
  readonly lacking: readonly PeerKey[];
}

/**
 * The author and this peer always have the message. Another member has one of the user's messages if it has confirmed that, on a connection
 * or by mail. It has any other message if its commit index at last contact covers it. Members never contacted are omitted.
 */
export function holdersOf(
  { deliveries, presence, status }: Pick<ChatState, 'deliveries' | 'presence' | 'status'>,
  { author, id, seq }: Pick<ShownMessage, 'author' | 'id' | 'seq'>,
): Holders {
  if (status === null) return { storedBy: [], storedOnRelaysFor: [], lacking: [] };
  const mail = deliveries.find(({ message }) => message === id);
  const commits = new Map(status.peers.map(({ commit, key }) => [key, commit]));
  const others = status.members
    .filter((member) => member.key !== status.key && !isFormerMember(member))
    .map(({ key }) => key);
  const storedSeqOf = (key: PeerKey): number =>
    Math.max(commits.get(key) ?? 0, presence.lastSeen[key]?.storedTo ?? 0);
  const isOwn = isSelfPerson(status, author);
  const isKnownHolder = (key: PeerKey): boolean => {
    const { confirmedTo = 0, holds } = presence.lastSeen[key] ?? {};
    if ((seq !== null && confirmedTo >= seq) || holds?.includes(id) === true) return true;
    // The mailbox also counts a heartbeat as a delivery, but the heartbeat may have been ahead of the disk.
    if (seq !== null && storedSeqOf(key) >= seq) return !isOwn;
    return mail?.deliveredTo.includes(key) === true;
  };
  // A row does not name the device that wrote it. If no device of another author is a known holder, assume that their first device is.
  const authorDevices = others.filter((key) => personOf(key, status.members) === author);
  const writer = isOwn || authorDevices.some(isKnownHolder) ? undefined : authorDevices[0];
  const has = (key: PeerKey): boolean => key === writer || isKnownHolder(key);
  const storedOnRelaysFor = (mail?.leftFor ?? []).filter((key) => !has(key));
  const lacks = (key: PeerKey): boolean =>
    !has(key) && !storedOnRelaysFor.includes(key) && storedSeqOf(key) > 0;
  return {
    storedBy: [...others.filter(has), status.key],
    storedOnRelaysFor,
    lacking: seq === null ? [] : others.filter(lacks),
  };
}

/** The other current devices that are known to have all of a file. */
export function fileHoldersOf(
  status: PeerStatus | null,
  { browsers = [], holders, mail }: FileState,
): readonly PeerKey[] {
  const receivedBy = mail !== undefined && 'receivedBy' in mail ? mail.receivedBy : [];
  const gone = (status?.members ?? []).filter(isFormerMember);
  return [...new Set([...holders, ...browsers, ...receivedBy])].filter(
    (holder) => !gone.some(({ key }) => key === holder),
  );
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
    const name = isSelfPerson(status, who) ? t.common.you : authorName(status, who);
    return count === 1 ? name : t.people.withDevices(name, count);
  });
}

/** The persons in the group besides the user. */
export function recipientsOf(status: PeerStatus | null): readonly PersonKey[] {
  return (status === null ? [] : humansOf(status))
    .filter((person) => !isFormerMember(person) && !isSelfPerson(status, person.key))
    .map(({ key }) => key);
}

/** The persons whose read receipt covers a message, except its author and the user. */
export function readersOf(
  { deliveries, presence, status }: Pick<ChatState, 'deliveries' | 'presence' | 'status'>,
  message: Pick<
    ShownMessage,
    'author' | 'id' | 'movedAt' | 'seq' | 'staysInThread' | 'threadRoot' | 'topic'
  >,
): readonly PersonKey[] {
  const { author, id, seq, staysInThread, topic } = message;
  // Only its thread's mark covers an answer that stays there.
  const marks =
    isSelfPerson(status, author) && !staysInThread ? Object.entries(presence.readOwnTo ?? {}) : [];
  const storedBy = marks.some(([, last]) => id < last)
    ? holdersOf({ deliveries, presence, status }, { author, id, seq }).storedBy
    : [];
  // Ids sort by time, so a receipt for `last` also covers the lower ids that the reader has. One from another device, or from before a restore, may be late.
  // A message that was final at the reader already may be unread in another topic, so only the marks tell of it.
  const seenTo = (key: string): number =>
    Math.max(presence.readReceipts[key] ?? 0, ...Object.values(presence.readIn?.[key] ?? {}));
  const coversLower = (key: string): boolean =>
    storedBy.includes(key) && (seq ?? Infinity) > seenTo(key);
  const readersByMessageId = marks.flatMap(([key, last]) =>
    id === last || (id < last && coversLower(key)) ? personOf(key, status?.members ?? []) : [],
  );
  const hasRead = (who: PersonKey): boolean =>
    readersByMessageId.includes(who) ||
    (seq !== null &&
      readMarksBy({ presence, status }, who, topic).some((read) =>
        isRead(read, { ...message, seq }),
      ));
  return recipientsOf(status).filter((who) => who !== author && hasRead(who));
}
