/**
 * Buffers committed entries received by mail until a checkpoint covers them. Entries are looked up by following the hash chain back from a
 * checkpoint, so one member's forged log segment can't displace another member's genuine segment.
 */
import type { Seq } from '../model.ts';
import { bytesEqual, type ChainHash, type Entry } from '../protocol/types.ts';
import type { CheckpointRecord } from '../record/mailbox.ts';
import type { Chain, VerifiedCheckpoint } from './finality.ts';
import type { LogSegment } from '../protocol/wire/log-segment.ts';

/** The buffer's capacity in bytes, overhead included. The oldest entries are evicted first; a refill fetches them again. */
const BYTES_MAX = 16 * 1024 * 1024;
const ENTRY_OVERHEAD = 256;
const CHECKPOINTS_MAX = 1_024;

interface Dated extends VerifiedCheckpoint {
  /** When its signer has last posted it; 0 if it was only forwarded. */
  readonly postedAt: number;
}

interface Linked {
  readonly entry: Entry;
  readonly prevHash: Uint8Array;
}

function keyOf(hash: Uint8Array): string {
  return String.fromCharCode(...hash);
}

export function isHashChain(chainHash: ChainHash, { entries, prevHash }: LogSegment): boolean {
  return entries.every((entry, i) =>
    bytesEqual(chainHash(entries[i - 1]?.hash ?? prevHash, entry), entry.hash),
  );
}

export class EntryBuffer {
  readonly #chainHash: ChainHash;
  readonly #byHash = new Map<string, Linked>();
  readonly #checkpoints = new Map<string, Dated>();
  #bytes = 0;

  constructor(chainHash: ChainHash) {
    this.#chainHash = chainHash;
  }

  /** The checkpoints above the seq of the last {@link prune}. The newest come first, since a restored signer may have signed two histories. */
  get checkpoints(): readonly VerifiedCheckpoint[] {
    return [...this.#checkpoints.values()].sort((a, b) => b.postedAt - a.postedAt || b.seq - a.seq);
  }

  /** Returns false, and adds nothing, unless the segment is a hash chain. */
  addSegment(segment: LogSegment): boolean {
    if (!isHashChain(this.#chainHash, segment)) return false;
    for (const [i, entry] of segment.entries.entries()) {
      const prevHash = segment.entries[i - 1]?.hash ?? segment.prevHash;
      const key = keyOf(entry.hash);
      this.#remove(key);
      this.#byHash.set(key, { entry, prevHash });
      this.#bytes += entry.body.length + ENTRY_OVERHEAD;
    }
    for (const key of this.#byHash.keys()) {
      if (this.#bytes <= BYTES_MAX) break;
      this.#remove(key);
    }
    return true;
  }

  addCheckpoint(checkpoint: VerifiedCheckpoint, at: number): void {
    const { by, hash, isRecord = false } = checkpoint;
    const key = `${by}${keyOf(hash)}${isRecord}`;
    const postedAt = Math.max(at, this.#checkpoints.get(key)?.postedAt ?? 0);
    this.#checkpoints.set(key, { ...checkpoint, postedAt });
    const [oldest] = this.#checkpoints.keys();
    if (this.#checkpoints.size > CHECKPOINTS_MAX && oldest !== undefined)
      this.#checkpoints.delete(oldest);
  }

  /** The entries after `commit` up to the checkpoint; null while one of them is missing. */
  chainTo(checkpoint: CheckpointRecord, commit: Seq): Chain | null {
    const entries: Entry[] = [];
    let link = this.#byHash.get(keyOf(checkpoint.hash));
    for (let seq = checkpoint.seq; link?.entry.seq === seq && seq > commit; seq--) {
      entries.push(link.entry);
      if (seq === commit + 1)
        return { start: { seq: commit, hash: link.prevHash }, entries: entries.reverse() };
      link = this.#byHash.get(keyOf(link.prevHash));
    }
    return null;
  }

  /** Drops everything up to the commit index. */
  prune(commit: Seq): void {
    for (const [key, { entry }] of this.#byHash) if (entry.seq <= commit) this.#remove(key);
    for (const [key, { seq }] of this.#checkpoints)
      if (seq <= commit) this.#checkpoints.delete(key);
  }

  #remove(key: string): void {
    const link = this.#byHash.get(key);
    if (link !== undefined) this.#bytes -= link.entry.body.length + ENTRY_OVERHEAD;
    this.#byHash.delete(key);
  }
}
