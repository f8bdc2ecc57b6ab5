/**
 * A file that living records name. Each of them says a size, and at most one size is right: the digest is made of it, too. Which
 * one it is shows as soon as the list of the pieces has come.
 */
import type { MessageId, PeerKey } from '../../../shared/model.ts';

/** What one record says. */
export interface FileRecord {
  readonly author: PeerKey;
  readonly size: number;
  /** The file comes although nobody asks for it. */
  readonly comesAlone: boolean;
}

export class KnownFile {
  readonly #records = new Map<MessageId, FileRecord>();
  /** Somebody has asked for it. */
  isAskedFor = false;
  /** When its newest record was written, milliseconds since 1970. */
  sentAt = 0;
  /** When somebody used it last, or said something with it, milliseconds since 1970. */
  usedAt = 0;
  /** When somebody looked at it last, or asked for it, since this peer was opened. */
  lookedAt = 0;
  /** The time of its last use in earlier runs has been read from the disk. */
  hasStoredUse = false;
  /** It was whole here, failed a check, and is not whole again yet. */
  isDamaged = false;
  /** How often it has become whole again since this peer was opened. */
  repairs = 0;

  note(id: MessageId, record: FileRecord): void {
    this.#records.set(id, record);
  }

  /** A record is deleted. */
  forget(id: MessageId): void {
    this.#records.delete(id);
  }

  /** False once all of its records are deleted. */
  get isNamed(): boolean {
    return this.#records.size > 0;
  }

  authorOf(id: MessageId): PeerKey | undefined {
    return this.#records.get(id)?.author;
  }

  /** What its records say. */
  get sizes(): readonly number[] {
    return sizesIn(this.#all);
  }

  /** The largest of them: no file looks whole before it is. */
  get size(): number {
    return largest(this.sizes);
  }

  get comesAlone(): boolean {
    return !this.isAskedFor && this.#all.some(({ comesAlone }) => comesAlone);
  }

  /** Sizes that it may have if it is fetched now. Nobody makes a large file come alone by calling it small. */
  get sizesToFetch(): readonly number[] {
    return this.comesAlone ? sizesIn(this.#all.filter(({ comesAlone }) => comesAlone)) : this.sizes;
  }

  /** Everybody who has sent it. */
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
