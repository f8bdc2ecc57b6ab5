/**
 * The in-memory tail of the replicated log, with indexes of message ids, each author's last message and the voter sets.
 * It reflects what has been *queued* for the disk, which follows in the same order. The host looks up older entries.
 * Callers decide what to append or truncate; this class only asserts that seqs and epochs stay in order.
 */
import { assert, must } from '../util/assert.ts';
import type { DurableState } from './ready.ts';
import {
  type Entry,
  type Epoch,
  type VoterSet,
  type MessageId,
  type PeerId,
  type PeerKey,
  type Position,
  type Seq,
  compareEpochs,
} from './types.ts';
import { decodeVoters } from './wire/codec.ts';

/** Voter sets retained: the two that can be active, and one more in case the newest is truncated. */
const VOTER_SETS_MAX = 3;

export class Log {
  #entries: Entry[];
  /** For each message entry, its author's previous message in the log; undefined if unknown. */
  #predecessorIds: (MessageId | null | undefined)[] = [];
  /** Position and chain hash just before the first entry in memory. */
  #before: { readonly position: Position; readonly hash: Uint8Array };
  #bytes = 0;
  readonly #seqs = new Map<MessageId, Seq>();
  readonly #heads = new Map<PeerKey, MessageId>();
  #voterSets: VoterSet[];
  readonly #voterSetsFrom: Seq;
  #founderId: PeerId | null;

  constructor(durable: DurableState) {
    this.#before = durable.tailPrev;
    this.#entries = [];
    this.#voterSetsFrom = durable.voterSetsFrom ?? 1;
    this.#founderId = durable.founderId ?? null;
    const { seq: before } = durable.tailPrev.position;
    this.#voterSets = durable.voterSets.filter(
      ({ seq }) => seq <= before && seq >= this.#voterSetsFrom,
    );
    for (const entry of durable.tail) this.append(entry);
  }

  /** Where the log ends; POSITION_ZERO when it is empty. */
  get last(): Position {
    const entry = this.#entries.at(-1);
    return entry === undefined ? this.#before.position : entry;
  }

  /** Chain hash at the end. */
  get lastHash(): Uint8Array {
    return this.#entries.at(-1)?.hash ?? this.#before.hash;
  }

  /** First seq in memory; one past the end when there is none. */
  get first(): Seq {
    return this.#before.position.seq + 1;
  }

  /** Total payload bytes in memory. */
  get bytes(): number {
    return this.#bytes;
  }

  /** The newest few voter sets in log order. Empty until the log has one; those from before a fork do not count (E16). */
  get voterSets(): readonly VoterSet[] {
    return this.#voterSets;
  }

  /** The id under which the founder wrote entry 1; null before that entry is known. */
  get founderId(): PeerId | null {
    return this.#founderId;
  }

  /** The entry at `seq` if it is in memory. */
  at(seq: Seq): Entry | undefined {
    return this.#entries[seq - this.first];
  }

  /** Entries with from <= seq <= to, all of which must be in memory. */
  slice(from: Seq, to: Seq): readonly Entry[] {
    assert(from >= this.first && to <= this.last.seq, 'slice lies in memory');
    return this.#entries.slice(from - this.first, to - this.first + 1);
  }

  /** Epoch of the entry at `seq`; undefined when it is older than memory or past the end. */
  epochAt(seq: Seq): Epoch | undefined {
    if (seq === this.#before.position.seq) return this.#before.position.epoch;
    return this.at(seq)?.epoch;
  }

  /** Chain hash at `seq`; undefined when it is older than memory or past the end. */
  hashAt(seq: Seq): Uint8Array | undefined {
    if (seq === this.#before.position.seq) return this.#before.hash;
    return this.at(seq)?.hash;
  }

  /** The position at `seq`; undefined if its epoch is unknown. */
  positionAt(seq: Seq): Position | undefined {
    const epoch = this.epochAt(seq);
    return epoch === undefined ? undefined : { epoch, seq };
  }

  /** True if the message is in memory; an older one may still be on disk. */
  has(id: MessageId): boolean {
    return this.#seqs.has(id);
  }

  /** Seq of a message in memory. */
  seqOf(id: MessageId): Seq | undefined {
    return this.#seqs.get(id);
  }

  /**
   * The author's last message in the log; null if it surely has none; undefined if that is not known
   * because its last one may be older than memory.
   */
  headOf(author: PeerKey): MessageId | null | undefined {
    const head = this.#heads.get(author);
    if (head !== undefined) return head;
    return this.first === 1 ? null : undefined;
  }

  /** Appends the next entry. */
  append(entry: Entry): void {
    const { last } = this;
    assert(entry.seq === last.seq + 1, 'entries are appended without a gap');
    assert(compareEpochs(entry.epoch, last.epoch) >= 0, 'epochs never decrease along a log');
    this.#entries.push(entry);
    if (entry.seq === 1) this.#founderId = entry.epoch.leader;
    this.#bytes += entry.body.length;
    if (entry.kind === 'message') {
      assert(!this.#seqs.has(entry.id), 'a message stands in the log once');
      this.#predecessorIds.push(this.headOf(entry.author));
      this.#seqs.set(entry.id, entry.seq);
      this.#heads.set(entry.author, entry.id);
      return;
    }
    this.#predecessorIds.push(undefined);
    if (entry.kind === 'voters') this.#pushVoterSet(entry);
  }

  /** Replaces the body of a message in memory with one that has the same chain hash. */
  replaceBody(id: MessageId, body: Uint8Array): void {
    const at = (this.#seqs.get(id) ?? 0) - this.first;
    const entry = this.#entries[at];
    if (entry === undefined) return;
    this.#bytes += body.length - entry.body.length;
    this.#entries[at] = { ...entry, body };
  }

  /** Truncates the log after `seq` and returns the removed entries in order. */
  truncateAfter(seq: Seq): readonly Entry[] {
    assert(seq >= this.#before.position.seq, 'a cut stays in memory: final entries are never cut');
    const keep = seq - this.#before.position.seq;
    const removed = this.#entries.splice(keep);
    const earlier = this.#predecessorIds.splice(keep);
    for (let i = removed.length - 1; i >= 0; i--) this.#forget(removed[i] as Entry, earlier[i]);
    this.#voterSets = this.#voterSets.filter((voterSet) => voterSet.seq <= seq);
    return removed;
  }

  /** Evicts final entries beyond the limits in `keep`. The position and hash at the commit index stay known. */
  trim(commitIndex: Seq, keep: { readonly entries: number; readonly bytes: number }): void {
    let count = 0;
    let bytes = this.#bytes;
    const final = Math.min(commitIndex - this.#before.position.seq, this.#entries.length);
    while (count < final && (final - count > keep.entries || bytes > keep.bytes)) {
      bytes -= (this.#entries[count] as Entry).body.length;
      count++;
    }
    // Evicting in large steps keeps the amortised cost per entry constant.
    if (count < Math.max(16, this.#entries.length / 8)) return;
    const removed = this.#entries.splice(0, count);
    this.#predecessorIds.splice(0, count);
    for (const entry of removed) if (entry.kind === 'message') this.#seqs.delete(entry.id);
    const newest = must(removed.at(-1), 'something was removed');
    this.#before = { position: { epoch: newest.epoch, seq: newest.seq }, hash: newest.hash };
    this.#bytes = bytes;
  }

  #forget(entry: Entry, predecessorId: MessageId | null | undefined): void {
    this.#bytes -= entry.body.length;
    if (entry.kind !== 'message') return;
    this.#seqs.delete(entry.id);
    if (typeof predecessorId === 'string') this.#heads.set(entry.author, predecessorId);
    else this.#heads.delete(entry.author);
  }

  #pushVoterSet(entry: Entry): void {
    if (entry.seq < this.#voterSetsFrom) return;
    const decoded = decodeVoters(entry.body);
    assert(decoded.ok, 'a voters entry was checked before it was appended');
    this.#voterSets.push({ seq: entry.seq, voters: decoded.value });
    if (this.#voterSets.length > VOTER_SETS_MAX) this.#voterSets.shift();
  }
}
