/** Messages between `ViewClient` and the view server. Both ends are in one process, so they are not validated. */
import type { AnnouncementScope } from '../../shared/announcements.ts';
import type {
  MessageId,
  PeerError,
  PersonKey,
  Seq,
  TopicId,
  TopicView,
} from '../../shared/model.ts';
import type { DisplayNames } from '../../shared/names.ts';
import type { Rulings } from '../../shared/record/roster/roster.ts';
import type { ReadMarks } from '../../shared/read-marks.ts';
import type { Patch } from '../../shared/util/patch.ts';
import type { ArchiveHit } from '../../shared/view/archive-hits.ts';
import type { Deletion } from '../../shared/view/changes.ts';
import type { PendingHidings } from '../../shared/view/fold-pending.ts';
import type { ArrivalInfo } from '../../shared/view/late-arrival.ts';
import type {
  SearchResult,
  ListNotice,
  ListVersion,
  MessageDetails,
  SkippedRows,
  Unread,
} from '../../shared/view/query-results.ts';
import type {
  RowFilter,
  RowIndex,
  ProtocolSummary,
  Row,
  ThreadFilter,
  TopicFilter,
} from '../../shared/view/row.ts';
import type { ParsedSearch } from '../../shared/view/search-text.ts';
import type { Clocks } from '../../shared/view/written-at.ts';
import type { LeaderChange } from '../../shared/view/leader-change.ts';
import type { SeqRange } from '../../shared/util/seq-ranges.ts';
import type { ArchiveList, ArchiveSlice, SliceOutcome } from './archive-index.ts';
import type { OwnWord } from '../../shared/view/own-words.ts';

/** The log that a view projects. */
export interface ViewSource {
  /** The data folder, which also holds the view; must exist. */
  readonly folder: string;
  readonly origin: Uint8Array;
  /** The local user. */
  readonly selfPerson: PersonKey;
  /** The log was truncated since this view was last open, so its rows may be of another history. */
  readonly wasTruncated?: boolean | undefined;
  /** The log's holes. A view that has folded others lacks the entries that have filled them. */
  readonly holes?: readonly SeqRange[] | undefined;
}

/** A chunk of final entries, with the context that the fold needs. */
export interface LogChunk {
  /** Packed entries (storage/write-codec.ts); empty if the log is closed. */
  readonly packed: Uint8Array;
  readonly rulings: Rulings;
  /** Clock offsets of their authors. */
  readonly clocks: Clocks;
  /** If omitted, no message counts as late. */
  readonly arrivals?: ArrivalInfo;
  /** Messages up to this seq are not new to the user, so `ViewUpdate.skipped` does not count them. */
  readonly unreadAfterSeq?: Seq;
}

/** Identifies an open view; never reused. */
type ViewNumber = number;

export type ViewRequest = { readonly view: ViewNumber } & (
  | ({ readonly kind: 'open' } & ViewSource)
  /** The commit index. */
  | { readonly kind: 'commit-to'; readonly upTo: Seq }
  /** Signed deletions that are not final yet. */
  | { readonly kind: 'erase'; readonly deletions: readonly Deletion[] }
  | { readonly kind: 'expire' | 'reread' }
  /** The chunk of the log that the view server has requested. */
  | ({ readonly kind: 'chunk' } & LogChunk)
  | { readonly kind: 'query'; readonly token: number; readonly query: ViewQuery }
  | { readonly kind: 'close'; readonly token: number }
);

export type ViewReply =
  /** Requests final entries from this seq on. */
  | { readonly kind: 'wants'; readonly view: ViewNumber; readonly from: Seq }
  | { readonly kind: 'changed'; readonly view: ViewNumber; readonly update: ViewUpdate }
  /** The view's file is being rebuilt. */
  | { readonly kind: 'rebuilds'; readonly view: ViewNumber; readonly why: string }
  | { readonly kind: 'failed'; readonly view: ViewNumber; readonly error: PeerError }
  | { readonly kind: 'bug'; readonly view: ViewNumber; readonly bug: Error }
  | { readonly kind: 'answered'; readonly token: number; readonly answer: unknown };

/** What has changed in all rows of a view, or in those of a filter. The `rowIndex` of a filter's row is its position there. */
export interface RowChanges {
  /** The rows were renumbered: all rows read earlier are invalid. */
  readonly isRenumbered: boolean;
  /** A message was moved into the filter or out of it: older rows may have other row indexes now. */
  readonly isShifted: boolean;
  /** See `RowsUpdate.removed`. */
  readonly removed?: readonly RowIndex[];
  /** The index of the last row. */
  readonly rowCount: RowIndex;
  /** New and modified rows. Of a large batch of new rows, only the newest. */
  readonly rows: readonly Row[];
  /** New messages by others that are not in `rows`; null if there are none. */
  readonly skipped: SkippedRows | null;
}

/** An incremental update of a view. */
export interface ViewUpdate extends RowChanges {
  /** Seq of the last applied entry. */
  readonly seq: Seq;
  /** Elections and voter-set changes since the last row. */
  readonly protocolEventsAfter: ProtocolSummary | null;
  readonly leaderChange: LeaderChange | undefined;
  /** The newest chat message in the view of all topics; null if there is none. */
  readonly newest: Row | null;
  /** Changes when a message with a chat archive has arrived. */
  readonly newestArchive: RowIndex;
  /** List notifications for the local user. */
  readonly listNotices: readonly ListNotice[];
  /** The same change in the rows that the window shows. */
  readonly shown: RowChanges & { readonly filter: TopicFilter };
  /** And in the thread that it shows, if any. */
  readonly thread?: RowChanges & ThreadFilter;
}

/** The result type of each query. */
export interface ViewAnswers {
  readonly rows: readonly Row[];
  readonly rowIndex: RowIndex;
  readonly archives: ArchiveList;
  readonly 'index-archive': SliceOutcome;
  readonly 'search-archives': readonly ArchiveHit[];
  readonly unread: Unread;
  readonly 'unread-rows': UnreadRowList;
  readonly 'unread-aside': UnreadAside;
  readonly 'settled-marks': SettledMarks | null;
  readonly mentions: readonly Row[];
  readonly 'unread-in': Patch<number>;
  readonly 'newest-by-author': Readonly<Record<PersonKey, MessageId>>;
  readonly show: null;
  readonly 'show-thread': null;
  readonly lists: readonly ListVersion[];
  readonly find: readonly Row[];
  readonly details: MessageDetails | null;
  readonly search: SearchResult;
}

export type ViewQuery =
  /** Rows starting at an index. In every query that has a `filter`, row indexes are positions within that filter. */
  | {
      readonly kind: 'rows';
      readonly from: RowIndex;
      readonly limit: number;
      readonly filter?: RowFilter | undefined;
    }
  /** The index of the first row at or after this seq; one past the last row if there is none. */
  | { readonly kind: 'rowIndex'; readonly seq: Seq; readonly filter?: RowFilter | undefined }
  | { readonly kind: 'archives' }
  | ({ readonly kind: 'index-archive' } & ArchiveSlice)
  /** Searches the archives of these rows. */
  | {
      readonly kind: 'search-archives';
      readonly wanted: ParsedSearch;
      readonly rowIndexes: readonly RowIndex[];
      readonly limit: number;
    }
  | ({ readonly kind: 'unread' } & UnreadQuery)
  | ({ readonly kind: 'unread-rows' } & UnreadQuery)
  /** `threads` are the roots of the pending answers. */
  | ({ readonly kind: 'unread-aside'; readonly threads: readonly MessageId[] } & UnreadQuery)
  | ({ readonly kind: 'settled-marks' } & UnreadQuery)
  /** The newest messages that mention the user, the newest first. */
  | { readonly kind: 'mentions'; readonly limit: number }
  /** How the unread counts per topic have changed since the last such query. */
  | ({ readonly kind: 'unread-in'; readonly topics: readonly TopicId[] } & UnreadQuery)
  /** Each author's newest message up to a seq. It scans all rows. */
  | { readonly kind: 'newest-by-author'; readonly upTo: Seq }
  /** Selects the filter for `ViewUpdate.shown`. The first such change is emitted before the answer. */
  | { readonly kind: 'show'; readonly topic: TopicId | null; readonly muted: readonly TopicId[] }
  /** Likewise for `ViewUpdate.thread`. */
  | { readonly kind: 'show-thread'; readonly thread: MessageId | null }
  /** The newest lists that are not closed. */
  | { readonly kind: 'lists'; readonly limit: number }
  /** Rows of messages, without those that are not final. */
  | { readonly kind: 'find'; readonly ids: readonly MessageId[] }
  /** Null for a message that is not final. */
  | { readonly kind: 'details'; readonly id: MessageId }
  | ({ readonly kind: 'search' } & ViewSearchQuery);

/** See `search` in shared/ipc/requests.ts. */
export interface ViewSearchQuery {
  readonly query: string;
  /** Only rows before this index; null for all. */
  readonly before: RowIndex | null;
  readonly limit: number;
  /** Display names from the renderer. Other people are matched by their names in the log. */
  readonly names?: DisplayNames;
  /** The topics of the group. */
  readonly topics?: readonly TopicView[];
  /** Messages to exclude. The view does not store pending hidings, because they may never take effect. */
  readonly pendingHidings?: PendingHidings;
}

/** A message that the user has sent from another device. Messages that precede it in both seq and time count as read. */
export interface SentElsewhere {
  readonly seq: Seq;
  readonly sentAt: number;
}

/** The unread messages that notifications need. */
export interface UnreadRowList {
  /** The important ones and the newest others, oldest first. A message that was read is among them if an unread edit mentions the user in it. */
  readonly rows: readonly Row[];
  /** The authors of the messages that they reply to. */
  readonly parents: ReadonlyMap<MessageId, PersonKey>;
  /** The number of further ones. */
  readonly unlisted: number;
}

/** The unread messages that concern the user, and that the view of all topics leaves out. */
export interface UnreadAside {
  /** The answers in the threads that the user follows, and the important messages in muted topics. */
  readonly rows: readonly Row[];
  /** Those of the query's threads that the user follows. */
  readonly followed: readonly MessageId[];
}

/** A query's read marks, raised as far as that marks no further message as read. */
export interface SettledMarks {
  readonly marks: ReadMarks;
  /** The messages of `UnreadQuery.except` that these marks cover. */
  readonly covered: readonly MessageId[];
  /** Nothing up to this seq is unread in the view of all topics. */
  readonly allTopicsReadTo: Seq;
}

/** Defines which messages are unread. */
export interface UnreadQuery extends Partial<ReadMarks> {
  readonly sentElsewhere?: SentElsewhere | undefined;
  /** Only messages that were written after this time can be unread. */
  readonly sentAfter?: number | undefined;
  /** Only messages with a higher seq are unread, whatever the marks say. */
  readonly after: Seq;
  /** The local user, whose own messages are never unread. */
  readonly selfPerson: PersonKey;
  /** Messages that are read despite their seq. */
  readonly except: readonly MessageId[];
  /** For each author, the newest such message. */
  readonly readByAuthor?: Readonly<Record<PersonKey, MessageId>> | undefined;
  /** The members whose messages are never unread. */
  readonly blocked?: readonly PersonKey[] | undefined;
  /** The view of all topics leaves these out. */
  readonly muted?: readonly TopicId[];
  readonly announcements?: AnnouncementScope | undefined;
  readonly words?: readonly OwnWord[] | undefined;
  /** Only the messages of this topic. */
  readonly topic?: TopicId;
}
