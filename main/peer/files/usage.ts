/** Accounts for the disk space that one group's files use of the quota. */
import { DIGEST_BYTES, fileChunkCount } from '../../../shared/files/chunks.ts';

/** Common file systems allocate in blocks of this size. */
const BLOCK_BYTES = 4096;

/** The disk space of a file and its manifest. Even a tiny file takes two blocks. */
export function diskUsageOf(size: number): number {
  const inBlocks = (bytes: number): number =>
    Math.max(1, Math.ceil(bytes / BLOCK_BYTES)) * BLOCK_BYTES;
  return inBlocks(size) + inBlocks(fileChunkCount(size) * DIGEST_BYTES);
}

interface DiskShare {
  /** Bytes on disk plus bytes reserved for a download. */
  readonly bytes: number;
  /** The reserved part of `bytes`. */
  readonly reserved: number;
}

export const NO_SHARE: DiskShare = { bytes: 0, reserved: 0 };

export class QuotaUsage {
  readonly #shares = new Map<string, DiskShare>();
  #total = NO_SHARE;

  get total(): DiskShare {
    return this.#total;
  }

  of(digest: string): DiskShare {
    return this.#shares.get(digest) ?? NO_SHARE;
  }

  set(digest: string, share: DiskShare): void {
    const before = this.of(digest);
    this.#total = {
      bytes: this.#total.bytes - before.bytes + share.bytes,
      reserved: this.#total.reserved - before.reserved + share.reserved,
    };
    if (share.bytes === 0) this.#shares.delete(digest);
    else this.#shares.set(digest, share);
  }
}
