/**
 * What a person sees of a conversation: rows, numbered without gaps by their place. Not every entry of the log makes
 * a row, and a row keeps its place whatever comes after it. The page knows these types; it never sees the log.
 */
import type { EpochPair, MessageId, PeerKey, PersonKey, Seq, TopicId } from '../model.ts';
import type { LinkPreview } from '../record/link-preview.ts';
import type { Payload } from '../record/payload.ts';

/** Which row it is, from 1. */
export type Place = number;

/** The view counts unread messages up to this number, which then means “or more”: counting on would cost time. */
export const UNREAD_MAX = 1_000;

/** The same for each topic: there may be many. */
export const TOPIC_UNREAD_MAX = 100;

/** What every row has. */
interface RowBase {
  readonly place: Place;
  /** Number of the entry that made it. */
  readonly seq: Seq;
  readonly id: MessageId;
  /** The author; of a row about newcomers, the member that let them in. */
  readonly author: PersonKey;
  /** The author's wall clock, milliseconds since 1970. */
  readonly sentAt: number;
  /** When a message came to this computer, if that was long after it was written. */
  readonly arrivedAt?: number;
  /** What happened in the protocol since the row above; null if nothing did. */
  readonly protocol: ProtocolRun | null;
  /** Missing for a row that belongs to none. */
  readonly topic?: TopicId;
}

/** A final row. */
export type Row = RowBase & What;

/** The content of a row: a message, or a change in the group. */
export type What =
  | MessageWhat
  | Extract<Payload, { readonly kind: 'departure' | 'group-name' | 'removal' }>
  /** The author has taken another name; `was` is empty if nobody here knew one. */
  | (Extract<Payload, { readonly kind: 'member-name' }> & { readonly was: string })
  /** The author started the group. */
  | { readonly kind: 'founded' }
  /** These came for the first time. */
  | { readonly kind: 'joined'; readonly people: readonly PersonKey[] }
  /** The author has gone on with the group without those who were away. */
  | { readonly kind: 'went-on' };

/** The content of a message that people read. */
export type MessageWhat =
  | (Extract<Payload, { readonly kind: 'text' }> & {
      /** The text was another one at first. */
      readonly isEdited?: true;
      readonly reactions?: readonly Reacted[];
      /** Its address is one in the text. */
      readonly linkPreview?: LinkPreview;
    })
  | Extract<Payload, { readonly kind: 'erased' | 'unknown' }>
  /** An admin has hidden it. What it said is not in the row, so nothing can show it. */
  | { readonly kind: 'hidden'; readonly by: PersonKey };

/** Whether nobody can read a message any more. */
export function isGone({ kind }: Pick<Row, 'kind'>): boolean {
  return kind === 'erased' || kind === 'hidden';
}

/** The person who leaves the group for good with this row, or is removed; null for other rows. */
export function leaverIn(row: Row): PersonKey | null {
  if (row.kind === 'removal') return row.who;
  return row.kind === 'departure' ? row.author : null;
}

/** One emoji below a message, and who has put it there. */
export interface Reacted {
  readonly emoji: string;
  readonly by: readonly PersonKey[];
}

/** Consecutive elections and changes of the voters, summed up. */
export interface ProtocolRun {
  readonly from: Seq;
  readonly to: Seq;
  readonly elections: number;
  /** The last of the leaders elected; null if there was no election. */
  readonly leader: EpochPair | null;
  /** Voters that came back in this run. */
  readonly back: readonly PeerKey[];
  /** Voters that went in this run. */
  readonly away: readonly PeerKey[];
}
