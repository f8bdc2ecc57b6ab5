/** Counts the user's messages that no other peer has yet, and that nobody can receive while the app is closed. */
import { hasMailRecipients } from '../../../shared/mailbox/availability.ts';
import { isCurrentMember } from '../../../shared/model.ts';
import { personKeyOf } from '../../../shared/persons.ts';
import type { PendingMessage } from '../../../shared/view/pending-message.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { foldPending } from '../../../shared/view/fold-pending.ts';
import type { Row } from '../../../shared/view/row.ts';
import type { SessionContext } from '../session-context.ts';
import type { LastKnownMember } from '../settings/settings-schema.ts';

/** Counts of one group's unreplicated messages and files. */
export interface UnreplicatedCounts {
  readonly name: string;
  readonly messages: number;
  readonly files: number;
  /** Posting to the mailbox is the only step left. */
  readonly isByMail?: boolean;
  /** See `MailboxStatus.unwelcomed`. */
  readonly unwelcomed?: number;
}

/** The state of an open group. */
export interface ReplicationState {
  readonly status: PeerStatus;
  readonly pending: readonly PendingMessage[];
  /** The newest final rows. In a group of two, one member can make messages final that the other one lacks. */
  readonly rows: readonly Row[];
  /** The other members' state when they were last online. */
  readonly lastKnownMembers: readonly LastKnownMember[];
}

/** Whether any other member could still receive the user's messages. */
export function hasRecipients({ closed, diverged, key: self, members }: PeerStatus): boolean {
  const hasOtherMember = members.some((member) => member.key !== self && isCurrentMember(member));
  const isCutOff =
    diverged ||
    closed !== undefined ||
    members.some((member) => member.key === self && member.excluded === true);
  return hasOtherMember && !isCutOff;
}

/** Counts a group's unreplicated messages. With a mailbox, these are the ones that are neither posted nor on another device. Pass the last `reported` status to avoid building a fresh one. */
export function unreplicatedMessagesOf(
  { groupSettings, openGroup }: SessionContext,
  reported?: PeerStatus | null,
): Pick<UnreplicatedCounts, 'isByMail' | 'messages' | 'unwelcomed'> {
  if (openGroup === null) return { messages: 0 };
  const status = reported ?? openGroup.peerHandle.status();
  const { reposting = 0, unposted = 0, unwelcomed } = status.mailbox ?? {};
  if (hasMailRecipients(status) && status.closed === undefined)
    return { messages: unposted - reposting, isByMail: true, ...(unwelcomed && { unwelcomed }) };
  const { allTopics, pending } = openGroup.conversation;
  const lastKnownMembers = Object.values(groupSettings?.people ?? {});
  return {
    messages: countUnreplicated({ status, pending, rows: allTopics.rows, lastKnownMembers }),
  };
}

/** Messages written while another peer was connected count as replicated. */
export function countUnreplicated({
  lastKnownMembers,
  rows,
  status,
  pending,
}: ReplicationState): number {
  const { peers } = status;
  if (!hasRecipients(status) || peers.some(({ connected }) => connected)) return 0;
  const lastConnectedAt = Math.max(0, ...lastKnownMembers.map(({ at }) => at));
  const storedTo = Math.max(0, ...lastKnownMembers.map((member) => member.storedTo));
  // This peer has never been connected to a member, so it cannot know what they have.
  if (lastConnectedAt === 0) return 0;
  const isNew = ({ author, writtenAt }: Pick<Row, 'author' | 'writtenAt'>): boolean =>
    author === personKeyOf(status) && writtenAt > lastConnectedAt;
  const unconfirmedRows = [
    ...rows.filter(({ seq }) => seq > storedTo),
    ...foldPending(pending).rows,
  ];
  return unconfirmedRows.filter((row) => row.kind === 'text' && isNew(row)).length;
}
