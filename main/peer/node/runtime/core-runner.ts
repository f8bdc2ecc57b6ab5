/**
 * Runs the pure core of one peer. Whatever happens is queued. At the end of a turn of the event loop the core is stepped
 * through the queue, and then what it has decided is carried out in the order that ready.ts demands: persist, send, read,
 * tell. Signs of life alone don't wait for that end. No event is ever handled inside the handler of another one.
 */
import type { PeerId, PeerKey } from '../../../../shared/model.ts';
import type { Input, KnownPeer, Read, Ready } from '../../../../shared/protocol/ready.ts';
import type { Replica } from '../../../../shared/protocol/replica.ts';
import type { Message } from '../../../../shared/protocol/types.ts';
import { Alarm, monotonicNow, wallNow } from '../../clock.ts';
import { NOT_READY } from '../commands/outbox.ts';
import type { Parts } from '../parts.ts';
import type { Tracer } from './tracer.ts';

type Needs = Pick<Parts, 'facts' | 'links' | 'news' | 'own' | 'store'>;

export class CoreRunner {
  readonly #peer: Needs;
  readonly #alarm = new Alarm(() => this.input({ kind: 'tick', wall: wallNow() }));
  readonly #known = new Map<PeerKey, KnownPeer>();
  #replica: Replica | null = null;
  /** Null while nobody looks: then nothing is recorded. */
  #recorder: Tracer | null = null;
  #inbox: Input[] = [];
  #isScheduled = false;
  #isStopped = false;
  /** The number of the last write. */
  #written = 0;

  constructor(peer: Needs) {
    this.#peer = peer;
    for (const known of peer.store.stored.durable?.known ?? []) this.#know(known);
  }

  /** The core; null until the group is known. */
  get replica(): Replica | null {
    return this.#replica;
  }

  /** The other peers that the disk knows, or is about to know. */
  get known(): ReadonlyMap<PeerKey, KnownPeer> {
    return this.#known;
  }

  /** A final list of voters has bound this key to its id. */
  isBound(key: PeerKey): boolean {
    return this.#known.get(key)?.bound === true;
  }

  /** The same, and it is this id: after an old copy a peer has another one. */
  isBoundTo(key: PeerKey, id: PeerId): boolean {
    const known = this.#known.get(key);
    return known?.bound === true && known.member.id === id;
  }

  #know(peer: KnownPeer): void {
    this.#known.set(peer.member.key, peer);
  }

  /** The group is known: from now on there is a core to run. */
  start(replica: Replica): void {
    this.#replica = replica;
    this.#recorder?.begin(replica);
    this.#inbox.unshift({ kind: 'tick', wall: wallNow() });
    this.schedule();
  }

  /** From now on tells what the core is given and what it decides; null when nobody looks any more. */
  watch(recorder: Tracer | null): void {
    this.#recorder = recorder;
    if (this.#replica !== null) recorder?.begin(this.#replica);
  }

  /** Gives the core something to decide. */
  input(input: Input): void {
    if (this.#isStopped) return;
    this.queue(input);
    if (!isSignOfLife(input)) this.schedule();
    else if (this.#inbox.length === 1) queueMicrotask(() => this.#drainUnlessScheduled());
  }

  /** Waiting for the end of the turn would wake a resting process a second time. */
  #drainUnlessScheduled(): void {
    if (!this.#isScheduled) this.drain();
  }

  /** Gives the core an own message, for which it runs soon in any case. */
  queue(input: Input): void {
    this.#inbox.push(input);
  }

  /** Runs the core at the end of this turn of the event loop: there is one write for all that the turn brings. */
  schedule(): void {
    if (this.#isScheduled || this.#replica === null) return;
    this.#isScheduled = true;
    setImmediate(() => this.drain());
  }

  /** Runs the core now. */
  drain(): void {
    this.#isScheduled = false;
    const replica = this.#replica;
    if (replica === null || this.#isStopped) return;
    const now = monotonicNow();
    this.#peer.own.flush();
    const inbox = this.#inbox;
    this.#inbox = [];
    for (const input of inbox) replica.step(now, input);
    const ready = replica.takeReady();
    if (this.#recorder !== null) this.#recorder.record(inbox, ready);
    this.#carryOut(ready);
  }

  /** In the order of ready.ts: persist, send, read, tell. */
  #carryOut(ready: Ready): void {
    if (ready.write !== null) {
      for (const op of ready.write.ops) if (op.kind === 'know') this.#know(op.peer);
      this.#peer.store.write(ready.write);
      this.#written = ready.write.number;
    }
    const { facts } = this.#peer;
    // Behind the write: it holds what this peer has caught up with.
    if (facts.now.stale && ready.status !== null && ready.status.stale !== true)
      void facts.keep({ stale: null });
    const links = this.#peer.links();
    if (links !== null) {
      for (const { to, message } of ready.sends) links.send(to, message);
      for (const { peer, reason } of ready.disconnects) {
        links.disconnect(peer, {
          code: reason,
          message: `refused by peer ${this.#peer.facts.now.selfId}`,
        });
      }
      if (ready.addresses !== null) links.setAddresses(ready.addresses);
    }
    for (const read of ready.reads) void this.#answer(read);
    this.#peer.news.tellTurn(ready);
    this.#alarm.set(ready.wakeAt);
  }

  async #answer(read: Read): Promise<void> {
    const { request } = read;
    if (read.kind === 'find-ids') {
      const found = await this.#peer.store.findIds(read.ids);
      this.input({ kind: 'ids-found', request, found });
    } else {
      const entries = await this.#peer.store.readEntries(read);
      this.input({ kind: 'entries-read', request, entries });
    }
  }

  /** Stores a message for the next start, before or behind what waits. The core may be stopped before it hears of it. */
  keep(message: Message, at: 'front' | 'back'): void {
    const op = { kind: 'add-pending', messages: [message], at } as const;
    this.#peer.store.write({ number: this.#written + 1, ops: [op], urgent: true });
  }

  /** Writes up to this number are durable. */
  persisted(upTo: number): void {
    if (this.#isStopped) this.#acceptStored(upTo);
    else this.input({ kind: 'persisted', upTo });
  }

  /** From now on the core decides nothing. Messages that the disk has stored are still accepted. */
  stop(): void {
    this.#isStopped = true;
    this.#alarm.clear();
  }

  /** Answers what waits when the core has stopped: what it has not seen was not sent, what is stored is accepted. */
  answerInbox(): void {
    const inbox = this.#inbox;
    this.#inbox = [];
    this.#peer.own.refuseHeld(NOT_READY);
    for (const input of inbox) {
      if (input.kind === 'submit') this.#peer.own.refuse(input.id, NOT_READY);
      else if (input.kind === 'persisted') this.#acceptStored(input.upTo);
    }
  }

  /** Hears of durable writes only, and does nothing that follows from them. */
  #acceptStored(upTo: number): void {
    if (this.#replica === null) return;
    this.#replica.step(monotonicNow(), { kind: 'persisted', upTo });
    for (const event of this.#replica.takeReady().events) {
      if (event.kind === 'accepted') this.#peer.own.accepted(event.message);
    }
  }
}

/** All that a quiet group brings. None of it has to be written together with anything else. */
function isSignOfLife(input: Input): boolean {
  if (input.kind === 'message') return input.message.kind === 'heartbeat';
  return input.kind === 'tick' || input.kind === 'bytes';
}
