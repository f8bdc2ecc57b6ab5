/**
 * A file that undeleted records reference. Each record claims a size, but the digest covers the size, so at most one
 * claim is correct. The manifest shows which.
 */
import type { MessageId, PeerKey } from '../../../shared/model.ts';

/** What one record claims about the file. */
export interface FileRecord {
  readonly author: PeerKey;
  readonly size: number;
  /** This record makes the file download automatically. */
  readonly isAutoDownload: boolean;
}

export class KnownFile {
  readonly #records = new Map<MessageId, FileRecord>();
  /** The user has requested the download. */
  isDownloadRequested = false;
  /** The time of its newest record, milliseconds since 1970. */
  sentAt = 0;
  /** When the file was last used or sent, milliseconds since 1970. */
  usedAt = 0;
  /** When the user last viewed or requested the file since the peer started, milliseconds since 1970; 0 if never. */
  viewedAt = 0;
  /** `usedAt` includes the time of last use that the blob store persisted before this start. */
  isUsedAtLoaded = false;
  /** The local copy failed verification, and has not been repaired yet. */
  isDamaged = false;
  /** How often the local copy has been repaired since the peer started. */
  repairs = 0;

  track(id: MessageId, record: FileRecord): void {
    this.#records.set(id, record);
  }

  /** Called when a record is deleted. */
  forget(id: MessageId): void {
    this.#records.delete(id);
  }

  /** False once all of its records are deleted. */
  get isReferenced(): boolean {
    return this.#records.size > 0;
  }

  get messages(): readonly MessageId[] {
    return [...this.#records.keys()];
  }

  authorOf(id: MessageId): PeerKey | undefined {
    return this.#records.get(id)?.author;
  }

  /** The distinct sizes that its records claim. */
  get sizes(): readonly number[] {
    return sizesIn(this.#all);
  }

  /** The largest claimed size, so that a partial file never looks complete. */
  get size(): number {
    return largest(this.sizes);
  }

  get isAutoDownload(): boolean {
    return !this.isDownloadRequested && this.#all.some(({ isAutoDownload }) => isAutoDownload);
  }

  /**
   * The sizes that a download may accept now. An automatic download accepts only those of the records that qualify for one,
   * so that a record with a false small size cannot trigger the download of a large file.
   */
  get sizesToFetch(): readonly number[] {
    return this.isAutoDownload
      ? sizesIn(this.#all.filter(({ isAutoDownload }) => isAutoDownload))
      : this.sizes;
  }

  /** All members who have sent it. */
  get authors(): ReadonlySet<PeerKey> {
    return new Set(this.#all.map(({ author }) => author));
  }

  get #all(): readonly FileRecord[] {
    return [...this.#records.values()];
  }
}

function sizesIn(records: readonly FileRecord[]): readonly number[] {
  return [...new Set(records.map(({ size }) => size))];
}

export function largest(sizes: readonly number[]): number {
  return sizes.reduce((a, b) => Math.max(a, b), 0);
}
