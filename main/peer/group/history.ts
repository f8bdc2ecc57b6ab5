/** Read access to a group's messages: committed entries from the store, and pending messages from the replica. */
import { type MessageId, type PersonKey, type Seq } from '../../../shared/model.ts';
import type { DurableState, Inspection } from '../../../shared/protocol/ready.ts';
import { type Entry, type Message, messageOf } from '../../../shared/protocol/types.ts';
import { type DecodedMessage, decodedMessageOf } from '../../../shared/record/payload.ts';
import { isErased } from '../../../shared/record/record.ts';
import { encodeRoots } from '../keys/group-id.ts';
import type { RuntimeParts } from '../runtime/parts.ts';
import {
  type EntryRange,
  readAllEntries,
  readBatches,
  type WholeRange,
} from '../storage/log-store.ts';
import type { DetachedMessages } from './detached-messages.ts';
import type { GroupState } from './group-state.ts';

/** The batch size for the view worker: small, so that it can answer queries between two batches. */
const PACKED_READ_BYTES = 256 * 1024;

export interface HistoryDeps extends Pick<RuntimeParts, 'runner' | 'store'> {
  readonly detachedMessages: Pick<DetachedMessages, 'all' | 'get'>;
  readonly group: GroupState;
}

/** The replica's state at one moment. */
export interface LogSnapshot {
  readonly commit: Seq;
  /** The chain hash at `commit`; undefined for an empty log. */
  readonly hash: Uint8Array | undefined;
  /** The promise that is on disk. */
  readonly promised: Inspection['durablePromised'];
  /** The log's uncommitted tail, then the pending messages; no detached ones. */
  readonly uncommitted: readonly Message[];
}

export class History {
  readonly #deps: HistoryDeps;

  constructor(deps: HistoryDeps) {
    this.#deps = deps;
  }

  readonly hasValidSignature = (message: Message): boolean =>
    this.#deps.group.hasValidSignature(message);

  /** Whether a pending message may take effect already. */
  readonly isTrusted = (message: Message): boolean =>
    this.hasValidSignature(message) && this.isPermitted(message);

  readonly isPermitted = (message: Message): boolean => this.#deps.group.roster.permits(message);

  /** The admin who has hidden a committed message; null if it is visible. */
  hiderOf(messageId: MessageId): PersonKey | null {
    return this.#deps.group.roster.hiderOf(messageId);
  }

  /** The message with this id, final or not; null if this peer does not have it. */
  async find(messageId: MessageId): Promise<Message | null> {
    const pending = this.#deps.runner.pendingMessage(messageId);
    if (pending !== undefined) return pending;
    for await (const [entry] of this.all({ message: messageId }, Infinity)) return entry ?? null;
    return this.#deps.detachedMessages.get(messageId) ?? null;
  }

  /**
   * Whether an unknown message may still arrive: this peer is catching up, or the id (a UUIDv7, ordered by time) is
   * newer than the end of the log.
   */
  mayStillArrive(messageId: MessageId): boolean {
    const { replica } = this.#deps.runner;
    if (replica === null || replica.status().progress !== null) return true;
    const { entryAt, last } = replica.inspect();
    return messageId > (entryAt(last.seq)?.id ?? '');
  }

  /** Whether the log has a tombstone for the message. */
  async isErased(messageId: MessageId): Promise<boolean> {
    for await (const entries of this.all({ message: messageId }, Infinity)) {
      for (const { body } of entries) if (isErased(body)) return true;
    }
    const detached = this.#deps.detachedMessages.get(messageId);
    return detached !== undefined && isErased(detached.body);
  }

  /** Entry 1, committed or not. */
  async first(): Promise<Entry | undefined> {
    return (await this.#deps.store.readEntries({ from: 1, to: 1, bytesMax: 1 }))[0];
  }

  /** The chain hash at a final seq; undefined unless that is in memory. */
  recentHashAt(seq: Seq): Uint8Array | undefined {
    const { commitIndex, replica } = this.#deps.runner;
    return seq > commitIndex ? undefined : replica?.inspect().hashAt(seq);
  }

  /** The chain hash at a seq; undefined unless that is final. */
  async finalHashAt(seq: Seq): Promise<Uint8Array | undefined> {
    return this.recentHashAt(seq) ?? (await this.entries(seq, 1))[0]?.hash;
  }

  /** At most `limit` committed entries from `from` on. */
  async entries(from: Seq, limit: number): Promise<Entry[]> {
    const to = Math.min(this.#deps.runner.commitIndex, from + limit - 1);
    return from > to ? [] : this.read({ from: Math.max(1, from), to });
  }

  /**
   * One batch of committed entries from `from` on, packed for a worker; empty if there are none. The caller owns the
   * bytes.
   */
  async packedEntries(from: Seq): Promise<Uint8Array> {
    const { runner, store } = this.#deps;
    return store.readPacked({ from, to: runner.commitIndex, bytesMax: PACKED_READ_BYTES });
  }

  /** The encoded roots from which the group id is derived; null while the group is unknown. */
  roots(): Uint8Array | null {
    const group = this.#deps.group.knownGroup;
    return group === null ? null : encodeRoots(group.roots);
  }

  /** The stored entries of one kind between two sequence numbers, in batches. */
  all(
    only: NonNullable<EntryRange['only']>,
    to: Seq,
    from: Seq = 1,
  ): AsyncGenerator<readonly Entry[]> {
    return readBatches(this.#deps.store, { from, to, only });
  }

  /** The stored entries of a range, all at once. */
  read(range: WholeRange): Promise<Entry[]> {
    return readAllEntries(this.#deps.store, range);
  }

  /** The final entries after the last final message, as far as they are in memory: elections and voter sets. */
  trailingEntries(): readonly Entry[] {
    const log = this.#deps.runner.replica?.inspect();
    const entries: Entry[] = [];
    let entry = log?.entryAt(log.commitIndex);
    for (; entry !== undefined && entry.kind !== 'message'; entry = log?.entryAt(entry.seq - 1))
      entries.unshift(entry);
    return entries;
  }

  /** No final message has a higher seq. */
  get lastMessageSeq(): Seq {
    return this.#deps.runner.commitIndex - this.trailingEntries().length;
  }

  /** Null before the replica runs. */
  snapshot(): LogSnapshot | null {
    const log = this.#deps.runner.replica?.inspect();
    if (log === undefined) return null;
    const { commitIndex: commit, durablePromised: promised } = log;
    const hash = log.entryAt(commit)?.hash;
    return { commit, hash, promised, uncommitted: uncommittedInReplica(log) };
  }

  /** The messages that are not final, in order: the log's uncommitted tail first, detached ones last. `isWanted` filters them. */
  pending(isWanted: (body: Uint8Array) => boolean = () => true): DecodedMessage[] {
    const inspection = this.#deps.runner.replica?.inspect();
    if (inspection === undefined) return [];
    const uncommitted = uncommittedInReplica(inspection);
    const attached = new Set(uncommitted.map(({ id }) => id));
    const detached = this.#deps.detachedMessages.all().filter(({ id }) => !attached.has(id));
    return [
      ...uncommitted
        .filter(({ body }) => isWanted(body))
        .map((message) => this.decodePending(message, inspection.provisionalPosition(message.id))),
      ...detached
        .filter(({ body }) => isWanted(body))
        .map((message) => this.decodeDetached(message)),
    ];
  }

  /** A pending message as the peer reports it; `provisionalSeq` is its provisional position. */
  decodePending(message: Message, provisionalSeq: number | null): DecodedMessage {
    return decodedMessageOf(message, provisionalSeq, this.isTrusted, this.#deps.group.personOf);
  }

  decodeDetached(message: Message): DecodedMessage {
    return { ...this.decodePending(message, null), isDetached: true };
  }
}

/** The stored messages that are not final: the log's uncommitted tail, then the pending ones. */
export function uncommittedOnDisk({
  commitIndex,
  pending,
  tail,
}: DurableState): readonly Message[] {
  return [...tail.filter(({ kind, seq }) => kind === 'message' && seq > commitIndex), ...pending];
}

/** A running replica's messages that are not final: the log's uncommitted tail, then the pending ones. */
function uncommittedInReplica(log: Inspection): readonly Message[] {
  const found: Message[] = [];
  for (let seq = log.commitIndex + 1; seq <= log.last.seq; seq++) {
    const entry = log.entryAt(seq);
    if (entry?.kind === 'message') found.push(messageOf(entry));
  }
  for (const id of log.pending) {
    const message = log.pendingMessage(id);
    if (message !== undefined) found.push(message);
  }
  return found;
}
