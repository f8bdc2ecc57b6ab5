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
  isAskedFor = false;
  /** The time of its newest record, milliseconds since 1970. */
  sentAt = 0;
  /** When the file was last used or sent, milliseconds since 1970. */
  usedAt = 0;
  /** When the user last viewed or requested it in this run. */
  lookedAt = 0;
  /** The last use in earlier runs has been read from disk. */
  hasStoredUse = false;
  /** The local copy failed verification, and has not been repaired yet. */
  isDamaged = false;
  /** How often the local copy has been repaired in this run. */
  repairs = 0;

  note(id: MessageId, record: FileRecord): void {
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
    return !this.isAskedFor && this.#all.some(({ isAutoDownload }) => isAutoDownload);
  }

  /**
   * The sizes that a download may accept now. A false small claim must not get a large file downloaded automatically.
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
