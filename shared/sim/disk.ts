/**
 * A simulated disk: a peer's database and the write queue in front of it. Writes become durable atomically and in
 * order, after a delay; a crash keeps a prefix of the queue. It also enforces the real store's rules on the core: an
 * append-only log, no truncation of final entries, unique message ids, and no entry above the stored promise.
 */
import { knownPeersInFork } from '../protocol/membership/known-peers.ts';
import type { DurableState, Input, KnownPeer, Read, Write, WriteOp } from '../protocol/ready.ts';
import {
  type ChainHash,
  type Entry,
  EPOCH_ZERO,
  type Epoch,
  type VoterSet,
  type Message,
  type MessageId,
  type PeerKey,
  POSITION_ZERO,
  type Seq,
  compareEpochs,
  messageOf,
} from '../protocol/types.ts';
import { decodeVoters } from '../protocol/wire/codec.ts';
import { framedBytes } from '../protocol/wire/entry-codec.ts';
import { violated } from './violation.ts';
import type { PeerInfo } from '../model.ts';

/** One peer's durable state. */
export class Disk {
  promised: Epoch = EPOCH_ZERO;
  commitIndex: Seq = 0;
  readonly log: Entry[] = [];
  #idsInLog = new Set<MessageId>();
  pending = new Map<MessageId, Message>();
  lastOwn: MessageId | null = null;
  readonly known = new Map<PeerKey, KnownPeer>();
  /** Seq of the entry at which the group forked; earlier voter sets no longer apply. */
  voterSetsFrom: Seq = 1;
  /** The data are flagged as a backup (S12). */
  isStale = false;
  readonly #groupHash: Uint8Array;

  constructor(groupHash: Uint8Array) {
    this.#groupHash = groupHash;
  }

  clone(): Disk {
    const copy = new Disk(this.#groupHash);
    copy.promised = this.promised;
    copy.commitIndex = this.commitIndex;
    copy.voterSetsFrom = this.voterSetsFrom;
    copy.isStale = this.isStale;
    copy.log.push(...this.log);
    copy.#idsInLog = new Set(this.#idsInLog);
    copy.pending = new Map(this.pending);
    copy.lastOwn = this.lastOwn;
    for (const [key, peer] of this.known) copy.known.set(key, peer);
    return copy;
  }

  /** Replaces the log from `seq` on with a different but self-consistent history. */
  corruptFrom(seq: Seq, chainHash: ChainHash): void {
    for (let i = seq - 1; i < this.log.length; i++) {
      const entry = this.log[i] as Entry;
      const changed = { ...entry, sentAt: entry.sentAt + 1 };
      this.log[i] = {
        ...changed,
        hash: chainHash(this.log[i - 1]?.hash ?? this.#groupHash, changed),
      };
    }
  }

  /**
   * Prepares for a fork at entry `from`, which this disk may not have yet. All messages from there on become pending
   * again, even final ones.
   */
  forkAt(from: Seq): void {
    const keep = Math.min(this.commitIndex, from - 1);
    const messages = this.log.slice(keep).filter(({ kind }) => kind === 'message');
    this.commitIndex = keep;
    this.#cut(keep);
    this.#addPending(messages.map(messageOf), 'front');
    this.voterSetsFrom = from;
    const voterEntries = this.log.filter(({ kind }) => kind === 'voters');
    for (const peer of knownPeersInFork(this.known.values(), voterEntries)) {
      this.known.set(peer.member.key, peer);
    }
  }

  /** Stores the entry that founds or forks a group, with the promise of its epoch. */
  storeFirstEntry(entry: Entry, { isFinal }: { readonly isFinal: boolean }): void {
    const ops: WriteOp[] = [
      { kind: 'promise', epoch: entry.epoch },
      { kind: 'append', entries: [entry] },
    ];
    if (isFinal) ops.push({ kind: 'commit', seq: entry.seq });
    this.apply({ ops });
  }

  /** Applies one atomic write. */
  apply(write: Pick<Write, 'ops'>): void {
    for (const op of write.ops) this.#applyOp(op);
    const last = this.log.at(-1);
    if (last !== undefined && compareEpochs(this.promised, last.epoch) < 0) {
      violated('storage', 'an entry was stored above the stored promise');
    }
    if (this.commitIndex > this.log.length)
      violated('storage', 'the mark is past the end of the log');
  }

  #applyOp(op: WriteOp): void {
    switch (op.kind) {
      case 'cut':
        this.#cut(op.after);
        break;
      case 'append':
        for (const entry of op.entries) {
          this.#append(entry);
          if (entry.kind === 'message') this.pending.delete(entry.id);
        }
        break;
      case 'add-pending':
        this.#addPending(op.messages, op.at);
        break;
      case 'promise':
        if (compareEpochs(op.epoch, this.promised) < 0) {
          violated('promise', 'a lower promise was stored over a higher one');
        }
        this.promised = op.epoch;
        break;
      case 'commit':
        if (op.seq < this.commitIndex)
          violated('mark', 'a lower mark was stored over a higher one');
        this.commitIndex = op.seq;
        break;
      case 'last-own':
        this.lastOwn = op.id;
        break;
      case 'known-peer':
        this.known.set(op.peer.member.key, op.peer);
        break;
    }
  }

  #cut(after: Seq): void {
    if (after < this.commitIndex)
      violated('storage', `cut after ${after}, below the mark ${this.commitIndex}`);
    for (const entry of this.log.splice(after)) {
      if (entry.kind === 'message') this.#idsInLog.delete(entry.id);
    }
  }

  #append(entry: Entry): void {
    if (entry.seq !== this.log.length + 1) {
      violated('storage', `appended ${entry.seq} behind ${this.log.length}`);
    }
    if (entry.kind === 'message') {
      if (this.#idsInLog.has(entry.id)) violated('storage', `message ${entry.id} is stored twice`);
      this.#idsInLog.add(entry.id);
    }
    this.log.push(entry);
  }

  #addPending(messages: readonly Message[], at: 'front' | 'back'): void {
    const fresh = messages.filter(({ id }) => !this.pending.has(id));
    const queued = at === 'front' ? [...fresh, ...this.pending.values()] : fresh;
    if (at === 'front') this.pending.clear();
    for (const message of queued) this.pending.set(message.id, message);
  }

  /** The state that a replica starts from, with at most `behind` final entries before the commit index. */
  load(behind: number): DurableState {
    const before = Math.max(0, this.commitIndex - behind);
    const prev = this.log[before - 1];
    const [founding] = this.log;
    return {
      promised: this.promised,
      commitIndex: this.commitIndex,
      tail: this.log.slice(before),
      tailPrev: {
        position: prev === undefined ? POSITION_ZERO : { epoch: prev.epoch, seq: prev.seq },
        hash: prev === undefined ? this.#groupHash : prev.hash,
      },
      voterSets: this.voterSets(),
      pending: [...this.pending.values()],
      lastOwn: this.lastOwn,
      known: [...this.known.values()],
      voterSetsFrom: this.voterSetsFrom,
      isStale: this.isStale,
      ...(founding !== undefined && { founderId: founding.epoch.leader }),
    };
  }

  /** True if the message is stored, as pending or in the log. */
  holds(id: MessageId): boolean {
    return this.pending.has(id) || this.#idsInLog.has(id);
  }

  /** The last two voter sets in the log. */
  voterSets(): readonly VoterSet[] {
    const entries = this.log.slice(this.voterSetsFrom - 1).filter(({ kind }) => kind === 'voters');
    return entries.slice(-2).map((entry) => ({ seq: entry.seq, voters: membersOf(entry) }));
  }

  /** The active voter sets according to this disk. */
  activeVoterSets(): readonly VoterSet[] {
    const voterSets = this.voterSets();
    const newest = voterSets.at(-1);
    return newest !== undefined && newest.seq <= this.commitIndex ? [newest] : voterSets;
  }

  /** Executes a read against the current contents. */
  answer(read: Read): Input {
    const { request } = read;
    if (read.kind === 'find-ids') {
      return { kind: 'ids-found', request, found: read.ids.filter((id) => this.#idsInLog.has(id)) };
    }
    return { kind: 'entries-read', request, entries: this.#readEntries(read) };
  }

  /** Reads a range of the stored log, within the byte limit. */
  #readEntries(read: Extract<Read, { kind: 'read-entries' }>): Entry[] {
    const entries: Entry[] = [];
    let bytes = 0;
    for (let seq = read.from; seq <= read.to; seq++) {
      const entry = this.log[seq - 1];
      if (entry === undefined) break;
      if (read.only !== undefined && entry.id !== read.only.message) continue;
      bytes += framedBytes(entry.body);
      if (entries.length > 0 && bytes > read.bytesMax) break;
      entries.push(entry);
    }
    return entries;
  }
}

const voterSetCache = new WeakMap<Uint8Array, readonly PeerInfo[]>();

/** The members in the body of a `voters` entry. */
export function membersOf(entry: Entry): readonly PeerInfo[] {
  const cached = voterSetCache.get(entry.body);
  if (cached !== undefined) return cached;
  const decoded = decodeVoters(entry.body);
  if (!decoded.ok) violated('integrity', `voters entry ${entry.seq}: ${decoded.error}`);
  voterSetCache.set(entry.body, decoded.value);
  return decoded.value;
}

/** A read that waits for the writes queued before it. */
interface QueuedRead {
  readonly read: Read;
  /** Number of the last write queued before it. */
  readonly behind: number;
}

/** One process's FIFO queue of disk writes and reads. */
export class DiskQueue {
  readonly disk: Disk;
  readonly #writes: Write[] = [];
  readonly #reads: QueuedRead[] = [];
  /** Results of the reads in progress; null while there are none. */
  #answers: readonly Input[] | null = null;
  #lastQueued = 0;
  /** Writes in the transaction under way; 0 while there is none. */
  #inFlight = 0;
  #urgent = false;

  constructor(disk: Disk) {
    this.disk = disk;
  }

  /** A transaction is under way. */
  get busy(): boolean {
    return this.#inFlight > 0;
  }

  /** Some queued writes are not in a transaction yet. */
  get waiting(): boolean {
    return this.#writes.length > this.#inFlight;
  }

  /** The writes that are not in a transaction yet must start without delay. */
  get urgent(): boolean {
    return this.#urgent;
  }

  /** Nothing is to be written or read. */
  get idle(): boolean {
    return this.#writes.length === 0 && this.#reads.length === 0;
  }

  get length(): number {
    return this.#writes.length;
  }

  queueWrite(write: Write): void {
    if (write.number !== this.#lastQueued + 1) {
      violated('storage', `write ${write.number} was queued behind ${this.#lastQueued}`);
    }
    this.#lastQueued = write.number;
    this.#writes.push(write);
    if (write.urgent) this.#urgent = true;
  }

  /** Queues a read, and makes the writes ahead of it urgent so that they do not delay it. */
  queueRead(read: Read): void {
    this.#reads.push({ read, behind: this.#lastQueued });
    if (this.waiting) this.#urgent = true;
  }

  /** Starts a transaction with up to `writesMax` of the queued writes. */
  begin(writesMax = Infinity): void {
    this.#inFlight = Math.min(writesMax, this.#writes.length);
    this.#urgent = false;
  }

  /** The transaction is durable. Returns the number of its last write. */
  commit(): number {
    const done = this.#writes.splice(0, this.#inFlight);
    this.#inFlight = 0;
    for (const write of done) this.disk.apply(write);
    return (done.at(-1) as Write).number;
  }

  /** Starts the reads that have no writes ahead of them, against the current contents. False if there are none. */
  beginReads(): boolean {
    const first = this.#writes[0]?.number ?? Infinity;
    let count = 0;
    while (count < this.#reads.length && (this.#reads[count] as QueuedRead).behind < first) count++;
    if (count === 0) return false;
    this.#answers = this.#reads.splice(0, count).map(({ read }) => this.disk.answer(read));
    return true;
  }

  /** Completes the reads in progress and returns their results. */
  endReads(): readonly Input[] {
    const answers = this.#answers ?? [];
    this.#answers = null;
    return answers;
  }

  get reading(): boolean {
    return this.#answers !== null;
  }

  /** Simulates a crash: only the first `survivors` queued writes reach the disk. */
  crash(survivors: number): void {
    for (const write of this.#writes.splice(0, survivors)) this.disk.apply(write);
    this.#writes.length = 0;
    this.#reads.length = 0;
    this.#answers = null;
  }
}
