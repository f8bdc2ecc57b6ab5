/** Messages between the main thread and the view thread. Both are this program, so nobody checks them. */
import type {
  Found,
  ListTurn,
  MessageDetails,
  Skipped,
  Unread,
} from '../../../shared/ipc/contract.ts';
import type {
  MessageId,
  NodeError,
  PersonKey,
  Seq,
  TopicId,
  TopicView,
} from '../../../shared/model.ts';
import type { Decisions } from '../../../shared/record/roster.ts';
import type { Arrivals } from '../../../shared/view/late-arrival.ts';
import type { Deletion, Hiders } from '../../../shared/view/changes.ts';
import type { Place, ProtocolRun, Row } from '../../../shared/view/row.ts';
import type { Clocks } from '../../../shared/view/written-at.ts';

/** Final entries, and what the peer knows about them. */
export interface LogPart {
  /** As the log packs them; none if it is closed. */
  readonly packed: Uint8Array;
  readonly decided: Decisions;
  /** The clocks of their authors. */
  readonly clocks: Clocks;
  /** Left out, no message counts as late. */
  readonly arrivals?: Arrivals;
}

/** Which view it is about: a number that is used once. */
type ViewNumber = number;

/** From the main thread. */
export type ViewRequest =
  | {
      readonly kind: 'open';
      readonly view: ViewNumber;
      readonly folder: string;
      readonly group: Uint8Array;
      readonly self: PersonKey;
      readonly isCut: boolean;
    }
  /** Entries up to this number are final. */
  | { readonly kind: 'final'; readonly view: ViewNumber; readonly upTo: Seq }
  /** Signed deletions that are not final yet. */
  | { readonly kind: 'erase'; readonly view: ViewNumber; readonly deletions: readonly Deletion[] }
  /** The part of the log that the view thread has asked for. */
  | ({ readonly kind: 'part'; readonly view: ViewNumber } & LogPart)
  | {
      readonly kind: 'ask';
      readonly view: ViewNumber;
      readonly token: number;
      readonly question: Question;
    }
  | { readonly kind: 'close'; readonly view: ViewNumber; readonly token: number };

/** From the view thread. */
export type ViewReply =
  /** Wants final entries from this number on. */
  | { readonly kind: 'wants'; readonly view: ViewNumber; readonly from: Seq }
  | { readonly kind: 'changed'; readonly view: ViewNumber; readonly change: ViewChange }
  /** The file is made anew, for this reason. */
  | { readonly kind: 'rebuilds'; readonly view: ViewNumber; readonly why: string }
  | { readonly kind: 'failed'; readonly view: ViewNumber; readonly error: NodeError }
  | { readonly kind: 'answered'; readonly token: number; readonly answer: unknown };

/** How a view has changed. */
export interface ViewChange {
  /** Places have another meaning than before: rows that were read are worth nothing any more. */
  readonly isFresh: boolean;
  /** Entries up to this number are in it. */
  readonly seq: Seq;
  /** The place of the last row. */
  readonly places: Place;
  /** Elections and changes of the voters since the last row. */
  readonly end: ProtocolRun | null;
  /** Rows that are new or other than before. Of many new ones only the newest, up to the last. */
  readonly rows: readonly Row[];
  /** New messages of others that are not among the rows; null if there are none. */
  readonly skipped: Skipped | null;
  /** The newest text; null without any. */
  readonly newest: Row | null;
  /** News of lists for this app's user. */
  readonly turns: readonly ListTurn[];
  /** The same change in the topic that is shown; null while none is. */
  readonly shown: TopicChange | null;
}

/** How a topic has changed. Its rows have their positions in the topic as their places. */
export interface TopicChange extends Pick<ViewChange, 'isFresh' | 'places' | 'rows' | 'skipped'> {
  readonly topic: TopicId;
  /** A message was moved in or out: older rows may have other places now. */
  readonly isShifted: boolean;
}

/** Each question, and its answer. */
export interface Answers {
  readonly rows: readonly Row[];
  readonly place: Place;
  readonly unread: Unread;
  readonly 'unread-in': Readonly<Record<TopicId, number>>;
  readonly show: null;
  readonly lists: readonly Row[];
  readonly find: readonly Row[];
  readonly details: MessageDetails | null;
  readonly search: Found;
}

export type Question =
  /** Rows from a place on. With a topic, here and below, places are those within it. */
  | {
      readonly kind: 'rows';
      readonly from: Place;
      readonly limit: number;
      readonly topic?: TopicId | undefined;
    }
  /** The first row that an entry from this number on has made; the place after the last row if there is none. */
  | { readonly kind: 'place'; readonly seq: Seq; readonly topic?: TopicId | undefined }
  | ({ readonly kind: 'unread' } & UnreadQuestion)
  /** How many messages nobody has read in each of these topics. */
  | ({ readonly kind: 'unread-in'; readonly topics: readonly TopicId[] } & UnreadQuestion)
  /** From now on changes tell of this topic, too, or of none. The first one comes before the answer. */
  | { readonly kind: 'show'; readonly topic: TopicId | null }
  /** The newest lists that are not closed. */
  | { readonly kind: 'lists'; readonly limit: number }
  /** Rows of messages, without those that are not final. */
  | { readonly kind: 'find'; readonly ids: readonly MessageId[] }
  /** Null for a message that is not final. */
  | { readonly kind: 'details'; readonly id: MessageId }
  | ({ readonly kind: 'search' } & SearchQuestion);

/** The newest messages with what was typed, see `search` of the window's contract. */
export interface SearchQuestion {
  readonly typed: string;
  /** Only those above this place; null for all. */
  readonly before: Place | null;
  readonly limit: number;
  /** What the window calls people. Others are found by the names that the log has for them. */
  readonly names?: ReadonlyMap<PersonKey, string>;
  /** The topics of the group. */
  readonly topics?: readonly TopicView[];
  /** These are not found. The view does not store them: a hiding that is not final may never count. */
  readonly hiders?: Hiders;
}

/** Which messages nobody has read. */
export interface UnreadQuestion {
  /** Those with a higher number than this one, … */
  readonly after: Seq;
  /** by others … */
  readonly self: PersonKey;
  /** but for these. */
  readonly except: readonly MessageId[];
  /** How far topics were read by themselves. */
  readonly readIn?: Readonly<Record<TopicId, Seq>>;
  /** Of these, only calls count for the whole conversation. */
  readonly muted?: readonly TopicId[];
  /** Only the messages of this topic. */
  readonly topic?: TopicId;
}
