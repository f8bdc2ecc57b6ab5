/** The IPC data types for features that span all groups: saved messages, mentions and search. */
import type { Media } from '../files/attachment.ts';
import type { MessageId } from '../model.ts';
import type { ArchivePlace, UnsearchedArchives } from '../view/archive-hits.ts';
import type { HighlightRange } from '../view/search-text.ts';
import type { GroupRef } from './contract.ts';

/** Maximum number of saved messages, in all groups together. */
export const BOOKMARKS_MAX = 10_000;

/** Maximum number of hits of one search in all groups. */
export const GROUP_HITS_MAX = 1_000;

/** A message as a list across groups shows it. */
export interface ListedMessage {
  readonly group: GroupRef;
  readonly id: MessageId;
  /** The author's display name in that group; empty if it is unknown. */
  readonly author: string;
  /** The name of the message's topic; absent without one. */
  readonly topicName?: string;
  readonly writtenAt: number;
  readonly expiresAt?: number;
  /** In the list of saved messages: when the user is to be reminded of it. */
  readonly remindsAt?: number;
  /** The message's current text, truncated after the first highlight and some context. */
  readonly text: string;
  readonly marks: readonly HighlightRange[];
  /** Absent without a file. */
  readonly media?: Media;
  /** Set for a search hit in the chat archive that is the message's file. Author, time and text are then the imported message's. */
  readonly archive?: ArchivePlace;
  /** In the list of mentions: how many unread messages the line stands for. */
  readonly unread?: number;
  /** In the list of mentions: the beginning of the first message of the thread in which it stays. */
  readonly threadTitle?: string;
}

export interface MessageListing {
  readonly messages: readonly ListedMessage[];
  /** There are more messages than the requested `limit`. */
  readonly hasMore: boolean;
  /** False while a group is still opening or being indexed. */
  readonly isComplete: boolean;
  /** Groups that have stopped, so that their messages cannot be read. */
  readonly unreadable: readonly GroupRef[];
  /** Only for a search. */
  readonly unsearched?: UnsearchedArchives;
}

export const EMPTY_LISTING: MessageListing = {
  messages: [],
  hasMore: false,
  isComplete: true,
  unreadable: [],
};
