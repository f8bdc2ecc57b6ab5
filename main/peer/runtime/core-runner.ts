/**
 * Drives the replica, the pure protocol core, in turns. A turn steps the replica through all queued inputs, usually at the end of
 * an event loop iteration, and carries out the resulting `Ready` in the order that shared/protocol/ready.ts demands: persist,
 * send, read, apply. The replica is never entered re-entrantly.
 */
import { runtime } from '#platform/runtime';
import type { MessageId, PeerId, PeerKey, Seq } from '../../../shared/model.ts';
import { knownPeersAtStart } from '../../../shared/protocol/membership/known-peers.ts';
import type { Input, KnownPeer, Read, Ready } from '../../../shared/protocol/ready.ts';
import type { Replica } from '../../../shared/protocol/replica.ts';
import { type Epoch, EPOCH_ZERO, type Message } from '../../../shared/protocol/types.ts';
import { Alarm, monotonicNow, wallNow } from '../../util/clock.ts';
import type { Guard } from '../../util/guard.ts';
import type { MetadataStore } from '../data-folder/folder-metadata.ts';
import type { LogStore, TapReceipt } from '../storage/log-store.ts';
import type { Tracer } from './tracer.ts';

export interface CoreRunnerOwner {
  readonly guard: Guard;
  /** Runs first in a turn; inputs that it queues are part of that turn. */
  readonly beforeTurn: () => void;
  /** The receipts of the messages that this turn has submitted. */
  readonly takeTapReceipts: () => readonly TapReceipt[];
  /** A `Ready` with tombstones in place of deleted messages. */
  readonly withoutDeleted: (ready: Ready) => Ready;
  /** Whether applying a `Ready` may delete a message in its frames. They are then sent afterwards. */
  readonly mayDeleteSent: (ready: Ready) => boolean;
  /** Sends the frames of a `Ready` whose write has been queued. */
  readonly send: (ready: Ready) => void;
  /** Applies the committed entries and the events of a `Ready`. */
  readonly apply: (ready: Ready) => void;
  /** After {@link CoreRunner.stop}: an own message has become durable. */
  readonly onDurableAfterStop: (message: Message) => void;
  /** After {@link CoreRunner.stop}: an own message never reached the replica. */
  readonly onDroppedAfterStop: (id: MessageId) => void;
}

export class CoreRunner {
  readonly #store: LogStore;
  readonly #metadata: MetadataStore;
  readonly #owner: CoreRunnerOwner;
  readonly #alarm = new Alarm(() => this.queueAndSchedule({ kind: 'tick', wall: wallNow() }));
  readonly #knownPeers = new Map<PeerKey, KnownPeer>();
  #replica: Replica | null = null;
  #tracer: Tracer | null = null;
  #inbox: Input[] = [];
  #isScheduled = false;
  #isStopped = false;
  #lastWrite = 0;
  #lastUrgentWrite = 0;
  #lastDurableWrite = 0;
  #waitingForDisk: { readonly write: number; readonly resolve: () => void }[] = [];

  constructor(store: LogStore, metadata: MetadataStore, owner: CoreRunnerOwner) {
    this.#store = store;
    this.#metadata = metadata;
    this.#owner = owner;
    const { durable } = store.stored;
    for (const known of durable === null ? [] : knownPeersAtStart(durable)) this.#trackPeer(known);
  }

  /** Null until the group is known. */
  get replica(): Replica | null {
    return this.#replica;
  }

  /** 0 until the group is known. */
  get commitIndex(): Seq {
    return this.#replica?.inspect().commitIndex ?? 0;
  }

  /** Whether the replica runs, and is not catching up. */
  get isCaughtUp(): boolean {
    return this.#replica?.status().progress === null;
  }

  pendingMessage(id: MessageId): Message | undefined {
    return this.#replica?.pendingMessage(id);
  }

  /** Every peer that is persisted, or queued to be. */
  get knownPeers(): ReadonlyMap<PeerKey, KnownPeer> {
    return this.#knownPeers;
  }

  /** The highest promise that is on disk. */
  get durablePromise(): Epoch {
    const stored = this.#store.stored.durable?.promised ?? EPOCH_ZERO;
    return this.#replica?.inspect().durablePromised ?? stored;
  }

  /** Whether a committed voter set has bound this key to its id. */
  wasEverVoter(key: PeerKey): boolean {
    return this.#knownPeers.get(key)?.bound === true;
  }

  /** Whether a committed voter set has bound this key to this id: a peer takes a new id after a rollback. */
  isBoundTo(key: PeerKey, id: PeerId): boolean {
    const known = this.#knownPeers.get(key);
    return known?.bound === true && known.member.id === id;
  }

  #trackPeer(peer: KnownPeer): void {
    this.#knownPeers.set(peer.member.key, peer);
  }

  start(replica: Replica): void {
    this.#replica = replica;
    this.#tracer?.begin(replica);
    this.#inbox.unshift({ kind: 'tick', wall: wallNow() });
    this.schedule();
  }

  /** Starts tracing the replica's inputs and outputs; null stops it. */
  setTracer(tracer: Tracer | null): void {
    this.#tracer = tracer;
    if (this.#replica !== null) tracer?.begin(this.#replica);
  }

  queueAndSchedule(input: Input): void {
    if (this.#isStopped) return;
    this.queue(input);
    if (!isKeepalive(input)) this.schedule();
    else if (this.#inbox.length === 1) queueMicrotask(() => this.#runTurnUnlessScheduled());
  }

  /** Runs the turn for a keepalive input in a microtask: `setImmediate` would wake an idle process a second time. */
  #runTurnUnlessScheduled(): void {
    if (!this.#isScheduled) this.runTurn();
  }

  /** Queues an input for a turn that is already scheduled. */
  queue(input: Input): void {
    this.#inbox.push(input);
  }

  /** Runs a turn after the current I/O, so that all inputs of this event loop iteration share one write. */
  schedule(): void {
    if (this.#isScheduled || this.#replica === null) return;
    this.#isScheduled = true;
    runtime.setImmediate(() => this.runTurn());
  }

  /** Runs a turn now. */
  runTurn(): void {
    this.#owner.guard(() => this.#turn());
  }

  #turn(): void {
    this.#isScheduled = false;
    const replica = this.#replica;
    if (replica === null || this.#isStopped) return;
    const now = monotonicNow();
    this.#owner.beforeTurn();
    const inbox = this.#inbox;
    this.#inbox = [];
    for (const input of inbox) replica.step(now, input);
    const ready = this.#owner.withoutDeleted(replica.takeReady());
    this.#tracer?.trace(inbox, ready);
    this.#persist(ready);
    const sendsLast = this.#owner.mayDeleteSent(ready);
    if (!sendsLast) this.#owner.send(ready);
    for (const read of ready.reads) this.#owner.guard(() => this.#read(read));
    this.#owner.apply(ready);
    if (sendsLast) this.#owner.send(this.#owner.withoutDeleted(ready));
    this.#alarm.set(ready.wakeAt);
  }

  #persist({ status, write }: Ready): void {
    if (write !== null) {
      for (const op of write.ops) if (op.kind === 'known-peer') this.#trackPeer(op.peer);
      const taps = this.#owner
        .takeTapReceipts()
        .map((receipt) => ({ kind: 'tap', receipt }) as const);
      this.#store.write(taps.length === 0 ? write : { ...write, ops: [...write.ops, ...taps] });
      this.#lastWrite = write.number;
      if (write.urgent) this.#lastUrgentWrite = write.number;
    }
    // Clear the stale flag only after queueing the write, because the write holds the entries with which this peer caught up.
    if (this.#metadata.current.stale && status !== null && status.stale !== true) {
      void this.#metadata.update({ stale: null });
    }
  }

  async #read(read: Read): Promise<void> {
    const { request } = read;
    if (read.kind === 'find-ids') {
      const found = await this.#store.findIds(read.ids);
      this.queueAndSchedule({ kind: 'ids-found', request, found });
    } else {
      const entries = await this.#store.readEntries(read);
      this.queueAndSchedule({ kind: 'entries-read', request, entries });
    }
  }

  /** Persists a pending message for the next start, bypassing the replica, which may be stopped before it sees the message. */
  persistPending(message: Message, at: 'front' | 'back'): void {
    const op = { kind: 'add-pending', messages: [message], at } as const;
    this.#store.write({ number: this.#lastWrite + 1, ops: [op], urgent: true });
  }

  /** Resolves once every entry, message and promise that the replica holds now is durable; never if the store fails. */
  whenDurable(): Promise<void> {
    const write = this.#lastUrgentWrite;
    if (write <= this.#lastDurableWrite) return Promise.resolve();
    return new Promise((resolve) => void this.#waitingForDisk.push({ write, resolve }));
  }

  /** Called when the writes up to number `upTo` are durable. */
  onPersisted(upTo: number): void {
    this.#lastDurableWrite = upTo;
    while ((this.#waitingForDisk[0]?.write ?? Infinity) <= upTo)
      this.#waitingForDisk.shift()?.resolve();
    if (this.#isStopped) this.#reportDurableAfterStop(upTo);
    else this.queueAndSchedule({ kind: 'persisted', upTo });
  }

  /** The replica gets no further inputs. Own messages that become durable are still reported, through `onDurableAfterStop`. */
  stop(): void {
    this.#isStopped = true;
    this.#alarm.clear();
  }

  /** After {@link stop}: reports each own message in the queue as dropped or durable. */
  reportQueuedMessages(): void {
    for (const input of this.#inbox.splice(0)) {
      if (input.kind === 'submit') this.#owner.onDroppedAfterStop(input.id);
      else if (input.kind === 'persisted') this.#reportDurableAfterStop(input.upTo);
    }
  }

  /** Steps a stopped replica only to learn which messages are durable. The rest of its `Ready` is discarded. */
  #reportDurableAfterStop(upTo: number): void {
    if (this.#replica === null) return;
    this.#replica.step(monotonicNow(), { kind: 'persisted', upTo });
    for (const event of this.#replica.takeReady().events) {
      if (event.kind === 'durable') this.#owner.onDurableAfterStop(event.message);
    }
  }
}

/** Whether this is one of the inputs that even an idle group gets. They cause no write, so batching them gains nothing. */
function isKeepalive(input: Input): boolean {
  if (input.kind === 'frame') return input.frame.kind === 'heartbeat';
  return input.kind === 'tick' || input.kind === 'activity';
}
