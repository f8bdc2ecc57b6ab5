/**
 * Buffers committed entries received by mail until a checkpoint covers them. Entries are looked up by following the hash chain back from a
 * checkpoint, so one member's forged log segment can't displace another member's genuine segment.
 */
import type { PeerKey, Seq } from '../model.ts';
import { bytesEqual, type ChainHash, type Entry, type Position } from '../protocol/types.ts';
import type { CheckpointRecord } from '../record/mailbox.ts';
import type { LogSegment } from './letter.ts';

/** The buffer's capacity in bytes, overhead included. The oldest entries are evicted first; a refill fetches them again. */
const BYTES_MAX = 16 * 1024 * 1024;
const ENTRY_OVERHEAD = 256;
const CHECKPOINTS_MAX = 1_024;

/** A checkpoint whose signature has been verified. */
export interface VerifiedCheckpoint extends CheckpointRecord {
  readonly by: PeerKey;
  /** It comes from a CHECKPOINT record, whose signature is valid in every fork. */
  readonly isRecord?: boolean;
}

interface Linked {
  readonly entry: Entry;
  readonly prev: Position;
  readonly prevHash: string;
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
  readonly #checkpoints = new Map<string, VerifiedCheckpoint>();
  #bytes = 0;

  constructor(chainHash: ChainHash) {
    this.#chainHash = chainHash;
  }

  /** The verified checkpoints above the commit index of the last {@link prune}, the highest seq first. */
  get checkpoints(): readonly VerifiedCheckpoint[] {
    return [...this.#checkpoints.values()].sort((a, b) => b.seq - a.seq);
  }

  /** Returns false, and adds nothing, unless the segment is a hash chain. */
  addSegment(segment: LogSegment): boolean {
    if (!isHashChain(this.#chainHash, segment)) return false;
    for (const [i, entry] of segment.entries.entries()) {
      const last = segment.entries[i - 1] ?? { ...segment.prev, hash: segment.prevHash };
      const key = keyOf(entry.hash);
      this.#remove(key);
      this.#byHash.set(key, {
        entry,
        prev: { epoch: last.epoch, seq: last.seq },
        prevHash: keyOf(last.hash),
      });
      this.#bytes += entry.body.length + ENTRY_OVERHEAD;
    }
    for (const key of this.#byHash.keys()) {
      if (this.#bytes <= BYTES_MAX) break;
      this.#remove(key);
    }
    return true;
  }

  addCheckpoint(checkpoint: VerifiedCheckpoint): void {
    const { by, hash, isRecord = false } = checkpoint;
    this.#checkpoints.set(`${by}${keyOf(hash)}${isRecord}`, checkpoint);
    const [oldest] = this.#checkpoints.keys();
    if (this.#checkpoints.size > CHECKPOINTS_MAX && oldest !== undefined)
      this.#checkpoints.delete(oldest);
  }

  /** The entries after `commit` up to the checkpoint; null while one of them is missing. */
  segmentTo(checkpoint: CheckpointRecord, commit: Seq): Omit<LogSegment, 'prevHash'> | null {
    const entries: Entry[] = [];
    let link = this.#byHash.get(keyOf(checkpoint.hash));
    for (let seq = checkpoint.seq; link?.entry.seq === seq && seq > commit; seq--) {
      entries.push(link.entry);
      if (seq === commit + 1) return { prev: link.prev, entries: entries.reverse() };
      link = this.#byHash.get(link.prevHash);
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
