/** The result of a search in the messages of a group's chat archives (shared/archive/README.md). */
import type { MessageId } from '../model.ts';
import type { HighlightRange } from './search-text.ts';

export const ARCHIVE_HITS_MAX = 500;

/** Where an imported message is. */
export interface ArchivePlace {
  readonly title: string;
  /** The message's index in its archive, from 0. */
  readonly position: number;
}

export interface ArchiveHit {
  /** The message that has the archive as its file. */
  readonly id: MessageId;
  readonly archive: ArchivePlace;
  /** As the archive names them; nobody has signed that. Empty for a notice. */
  readonly author: string;
  /** The archive's time, taken to be in this device's time zone. */
  readonly writtenAt: number;
  /** The text around the first match. */
  readonly text: string;
  readonly marks: readonly HighlightRange[];
}

/** How many archives a search has left out, by cause. */
export interface UnsearchedArchives {
  /** Their files are not on this device. */
  readonly missing: number;
  /** Their messages are not final. */
  readonly pending: number;
  /** They are invalid, or the index or the disk has no room for them. */
  readonly refused: number;
}

export interface ArchiveSearchResult {
  /** The newest first, to the hour. */
  readonly hits: readonly ArchiveHit[];
  /** False while an archive is being indexed. */
  readonly isComplete: boolean;
  readonly unsearched: UnsearchedArchives;
}

export const NO_ARCHIVE_HITS: ArchiveSearchResult = {
  hits: [],
  isComplete: true,
  unsearched: { missing: 0, pending: 0, refused: 0 },
};
