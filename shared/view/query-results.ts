/** What the view reports besides rows: unread counts, details of a message, search hits and notices. */
import type { MessageId, Seq } from '../model.ts';
import type { Row, RowIndex } from './row.ts';
import type { HighlightRange } from './search-text.ts';
import type { SeatEvent } from './seats.ts';

/** An event on a list that concerns the user. */
export interface ListNotice {
  /** The list's message id and sequence number. */
  readonly message: MessageId;
  readonly seq: Seq;
  readonly question: string;
  readonly event: SeatEvent;
}

/** Unread final messages from other members. */
export interface Unread {
  readonly count: number;
  /** The row index of the first unread message; null if there is none. */
  readonly first: RowIndex | null;
  /** The number of unread messages that mention or reply to the user. */
  readonly mentions: number;
  /** The unread pending messages, which the other fields leave out. Absent if there are none. */
  readonly pending?: readonly MessageId[];
  /** The user has never viewed the group here, so `pending` may include messages from before the admission. */
  readonly isFirstVisit?: true;
}

/** What is known of a final message beyond its row. */
export interface MessageDetails {
  /** When the message became final on this computer, milliseconds since 1970; null if unknown. */
  readonly finalAt: number | null;
  /** The message's edit history, oldest first. */
  readonly versions: readonly MessageVersion[];
}

/** One version of a message's text. `sentAt` is by the author's clock, milliseconds since 1970. */
export interface MessageVersion {
  readonly text: string;
  readonly sentAt: number;
}

export interface SearchResult {
  /** The newest first. */
  readonly hits: readonly SearchHit[];
  /** False while older messages are still being indexed, so there may be more hits. */
  readonly isComplete: boolean;
}

/** A matching row, with the matching ranges in its text. */
export interface SearchHit {
  readonly row: Row;
  readonly marks: readonly HighlightRange[];
}

/** The messages of a large batch that are reported only as a count, not as rows. */
export interface SkippedRows {
  readonly count: number;
  /** The row index of the first skipped message. */
  readonly first: RowIndex;
}

/** Stands for a list's row, which may be large. The version changes whenever the row does. */
export interface ListVersion {
  readonly id: MessageId;
  readonly version: number;
}
