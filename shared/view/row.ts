/**
 * The rows of a conversation as the user sees them, each with a consecutive row index. Not every log entry produces
 * a row, and a row's index never changes. The renderer knows these types; it never sees the log.
 */
import type { EpochPair, MessageId, PeerId, PeerKey, PersonKey, Seq, TopicId } from '../model.ts';
import type { LinkPreview } from '../record/link-preview.ts';
import type { PayloadOfKind } from '../record/payload.ts';
import type { AnnouncedChange } from '../record/schedule.ts';
import type { MemberLeftEvent } from './seats.ts';

/** A row's 1-based index in the conversation. */
export type RowIndex = number;

/** Unread counts are capped here to bound their cost; the cap means “or more”. */
export const UNREAD_MAX = 1_000;

/** A thread's first message names this many of the people who have answered. */
export const REPLIERS_MAX = 3;

/** The cap per topic, which is lower because there may be many topics. */
export const TOPIC_UNREAD_MAX = 100;

/** Where a message stands with regard to threads. */
export interface ThreadPlace {
  /** The first message of its thread. Missing if it answers nothing, or is deleted. */
  readonly threadRoot?: MessageId;
  /** Only its thread shows it. An answer whose root can't show it lacks this, and stands in the conversation. */
  readonly staysInThread?: true;
}

/** The rows of one topic, or of the view of all topics, which leaves out the muted ones. Neither has the answers that stay in their threads. */
export type TopicFilter = TopicId | { readonly muted: readonly TopicId[] };

/** A thread's first message, and then its answers. */
export interface ThreadFilter {
  readonly thread: MessageId;
}

/** The rows of a place. They are numbered within it. */
export type RowFilter = TopicFilter | ThreadFilter;

export function isThreadFilter(filter: RowFilter | undefined): filter is ThreadFilter {
  return typeof filter === 'object' && 'thread' in filter;
}

interface FilteredRow {
  readonly id?: MessageId | undefined;
  readonly topic?: TopicId | undefined;
  readonly threadRoot?: MessageId | undefined;
  readonly staysInThread?: true | undefined;
}

export function passesFilter(filter: RowFilter, row: FilteredRow): boolean {
  const { id, staysInThread, threadRoot, topic } = row;
  if (isThreadFilter(filter)) return filter.thread === id || filter.thread === threadRoot;
  if (staysInThread) return false;
  return typeof filter === 'string' ? topic === filter : !filter.muted.includes(topic ?? '');
}

interface RowBase extends ThreadPlace {
  readonly rowIndex: RowIndex;
  /** Seq of the entry that produced the row. */
  readonly seq: Seq;
  readonly id: MessageId;
  /** The person, not the device that signed. For a join row, the person who admitted the new ones. */
  readonly author: PersonKey;
  /**
   * The time to display, milliseconds since 1970: the signed `sentAt`, corrected for the author's clock skew if that was known when
   * the message arrived (written-at.ts).
   */
  readonly writtenAt: number;
  /** When the message reached this computer, if that was long after it was written. */
  readonly arrivedAt?: number;
  /** When the message disappears, milliseconds since 1970. Afterwards no list has its row, unless answers stay in its thread. */
  readonly expiresAt?: number;
  /** Protocol events since the previous row; null if there were none. */
  readonly protocolEventsBefore: ProtocolSummary | null;
  /** Missing if the row has no topic. An answer that stays in its thread has that of its root. */
  readonly topic?: TopicId;
  /** The seq of the final move that has brought the message into its topic, or out of one. */
  readonly movedAt?: Seq;
  /** The number of final answers in its thread. Missing if there are none. */
  readonly replyCount?: number;
  /** The authors of the newest answers, the newest first. */
  readonly repliers?: readonly PersonKey[];
}

/** A final row. */
export type Row = RowBase & RowContent;

/** The content of a row: a message, or a change in the group. */
export type RowContent =
  | MessageRowContent
  | PayloadOfKind<'call' | 'departure' | 'group-info' | 'group-name' | 'seat-notice'>
  | PayloadOfKind<'invite-restriction' | 'lifetime'>
  /** The author made this person an admin. */
  | { readonly kind: 'appointment'; readonly who: PersonKey }
  /** With `replacedBy`, the author has confirmed that the removed member has joined again as that person; with `isInherited`, that person has their seats. */
  | (PayloadOfKind<'removal'> & { readonly replacedBy?: PersonKey; readonly isInherited?: true })
  /** The author, an admin, retired a device of this person. */
  | { readonly kind: 'retirement'; readonly who: PersonKey }
  /** The author changed their name; `previousName` is empty if no earlier name was known. */
  | (PayloadOfKind<'member-name'> & { readonly previousName: string })
  /** The author, an admin, switched the mailbox on or off. */
  | { readonly kind: 'mailbox'; readonly isOn: boolean }
  /** The author, an admin, made the group work from anywhere, or in one network only. */
  | { readonly kind: 'reach'; readonly isAnywhere: boolean }
  /** Entries are missing here (../holes/holes.ts). The row has no author. */
  | { readonly kind: 'hole' }
  /** The author started the group. */
  | { readonly kind: 'founded' }
  /** These people joined for the first time. */
  | { readonly kind: 'joined'; readonly people: readonly PersonKey[] }
  /** The author forked the group, without the members who were away. */
  | { readonly kind: 'forked' };

/** The content of a message row. */
export type MessageRowContent =
  | (PayloadOfKind<'text'> & {
      readonly isEdited?: true;
      readonly reactions?: readonly EmojiReaction[];
      /** Present only while the text contains the previewed URL. */
      readonly linkPreview?: LinkPreview;
      /** A screen-sized WebP, shown while the picture's file is missing. */
      readonly reducedPicture?: Uint8Array;
      /** Set if the text is the notice of an event's change. */
      readonly announces?: AnnouncedChange;
    })
  | PayloadOfKind<'unknown'>
  | (PayloadOfKind<'erased'> & ProgramMark)
  /** Hidden by an admin. The row omits the text, so that nothing can display it. */
  | ({ readonly kind: 'hidden'; readonly by: PersonKey } & ProgramMark);

/** What stays of a program's name. A tombstone lacks it, so a deleted message has it only in a view that had the text. */
export interface ProgramMark {
  readonly isByProgram?: true;
}

/** Whether a row is a message, and not a change in the group. */
export function isMessageRow(row: Row): row is Extract<Row, Pick<MessageRowContent, 'kind'>> {
  return row.kind === 'text' || row.kind === 'unknown' || isErasedOrHidden(row);
}

/** Whether a message is deleted or hidden. */
export function isErasedOrHidden({ kind }: Pick<Row, 'kind'>): boolean {
  return kind === 'erased' || kind === 'hidden';
}

/** What a row about a departure or a removal means for lists; null for other rows. */
export function memberLeftIn(row: Row): MemberLeftEvent | null {
  if (row.kind === 'departure') return { kind: 'member-left', author: row.author };
  if (row.kind !== 'removal') return null;
  const heir = row.isInherited && row.replacedBy;
  return { kind: 'member-left', author: row.who, ...(heir !== undefined && { heir }) };
}

/** One emoji, and the people who reacted with it. */
export interface EmojiReaction {
  readonly emoji: string;
  readonly by: readonly PersonKey[];
}

/** A summary of consecutive elections and voter-set changes. */
export interface ProtocolSummary {
  readonly from: Seq;
  readonly to: Seq;
  readonly elections: number;
  /** The last of the leaders elected; null if there was no election. */
  readonly leader: EpochPair | null;
  /** The last two leaders that were elected and replaced within this summary, oldest first. */
  readonly formerLeaders?: readonly PeerId[];
  /** Voters that returned within this summary. */
  readonly returnedVoters: readonly PeerKey[];
  /** Voters that dropped out within this summary. */
  readonly droppedVoters: readonly PeerKey[];
}

/** Whether this is what is left of a message that has disappeared. */
export function isExpired(content: Pick<RowContent, 'kind'>): boolean {
  return content.kind === 'erased' && 'isExpired' in content;
}
