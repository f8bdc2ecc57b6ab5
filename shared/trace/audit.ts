/**
 * Judges a trace by its events, whatever verdict it contains: a program's deliveries, and the final entries of
 * Lockstep's logs. It accuses only on evidence, since a trace may begin in mid-history and lack whole peers.
 */
import type { PeerId, Seq } from '../model.ts';
import type { EventOfPeer, TracedEntry } from './events.ts';
import { type Delivery, OrderChecker, type OrderViolation } from './order-checker.ts';
import { type TracedLog, snapshotEntriesBetween } from './peer-snapshot.ts';

/** A peer's label for a record that it can't read, or whose content has been erased. */
const UNREADABLE = '…';

/** Starts the id of an entry that is no message. */
const CONTROL = '\0';

/** One history of a group. A fork begins another one with a new voter set, and gives final numbers anew. */
class History {
  readonly checker = new OrderChecker();
  /** By the id of the fork's first entry. */
  readonly forks = new Map<string, History>();
}

interface Process {
  /** The trace has all events of this process, and no other's under its id. Otherwise only its texts are evidence. */
  readonly isWhole: boolean;
  history: History;
  /** The log is checked up to this number; null before the first check. */
  checked: Seq | null;
  final: Seq;
}

export class Audit {
  /** The first violation of the order. */
  violation: OrderViolation | null = null;
  readonly #root = new History();
  /** Each message's text, as written or else as first found final. */
  readonly #texts = new Map<string, string>();
  readonly #processes = new Map<PeerId, Process>();
  /** For each id, the processes that have begun and not ended. A copied data folder makes that two. */
  readonly #running = new Map<PeerId, number>();
  /** Peers on other computers. They share their events over the network, which drops some under load. */
  readonly #remote = new Set<PeerId>();

  /** `log` is that of the event's peer, after the event. Returns whether the event is a delivery that violates the order. */
  apply(event: EventOfPeer, log: TracedLog): boolean {
    const { at, peer } = event;
    const { checker } = this.#root;
    const process = this.#processes.get(peer);
    switch (event.kind) {
      case 'writes':
        if (!this.#texts.has(event.id) && event.text !== UNREADABLE)
          this.#texts.set(event.id, event.text);
        checker.write(event.id, event.text);
        return false;
      case 'delivers': {
        const { seq, text } = event;
        const violation = checker.deliver({ at, peer, seq, id: text, text });
        this.violation ??= violation;
        return violation !== null;
      }
      case 'begins':
        this.#begin(peer, event.final);
        break;
      case 'ends':
        this.#processes.delete(peer);
        this.#running.set(peer, Math.max(0, (this.#running.get(peer) ?? 0) - 1));
        return false;
      case 'seems':
        this.#remote.add(peer);
        return false;
      case 'logs':
        // Entries that replace final ones are checked when they become final.
        if (process === undefined || event.after === null || event.after >= process.final) break;
        process.final = event.after;
        process.checked = event.after;
        process.history.checker.start(peer, event.after);
        break;
      case 'finds-final':
        if (process !== undefined) process.final = Math.max(process.final, event.seq);
        break;
      default:
        return false;
    }
    this.#checkLog(at, peer, log);
    return false;
  }

  #begin(peer: PeerId, final: Seq): void {
    const running = (this.#running.get(peer) ?? 0) + 1;
    this.#running.set(peer, running);
    this.#root.checker.start(peer);
    const isWhole = running === 1 && !this.#remote.has(peer);
    this.#processes.set(peer, { isWhole, history: this.#root, checked: null, final });
  }

  #checkLog(at: number, peer: PeerId, log: TracedLog): void {
    const process = this.#processes.get(peer);
    if (process === undefined || this.violation !== null) return;
    for (const entry of snapshotEntriesBetween(log, process.checked ?? 0, process.final)) {
      this.violation ??= this.#deliver(process, { at, peer, ...this.#identify(entry) });
      process.checked = entry.seq;
    }
  }

  #deliver(process: Process, delivery: Delivery): OrderViolation | null {
    const { id, peer, seq, text } = delivery;
    const written = this.#texts.get(id) ?? text;
    if (!process.isWhole) return written === text ? null : { kind: 'unwritten', delivery };
    const { checker, forks } = process.history;
    const isFirst = process.checked === null;
    if (isFirst) checker.start(peer, seq - 1);
    checker.write(id, written);
    const violation = checker.deliver(delivery);
    if (violation === null || !('earlier' in violation)) return violation;
    // A log that is traced from its middle may have forked before that.
    const isFork =
      (isFirst && seq > 1) ||
      [id, violation.earlier.id].some((each) => each.startsWith(`${CONTROL}voters`));
    if (!isFork) return violation;
    process.history = forks.get(id) ?? new History();
    forks.set(id, process.history);
    process.history.checker.start(peer, seq - 1);
    return this.#deliver(process, delivery);
  }

  #identify({ content, epoch, seq }: TracedEntry): Pick<Delivery, 'id' | 'seq' | 'text'> {
    if (content.kind !== 'message') {
      const voters = content.kind === 'voters' ? content.voters.join() : '';
      return { seq, id: `${CONTROL}${content.kind} ${seq} ${epoch.join()} ${voters}`, text: '' };
    }
    const { id, text } = content.message;
    if (text === UNREADABLE) return { seq, id, text: this.#texts.get(id) ?? text };
    if (!this.#texts.has(id)) this.#texts.set(id, text);
    return { seq, id, text };
  }
}
