/**
 * The safety of total order broadcast, checked on what peers deliver. It needs no insight into a peer, so the judge
 * applies it to any program, and the playground to any recording.
 */
import type { PeerId, Seq } from '../model.ts';

/** A peer shows a text with a final number. */
export interface Delivery {
  readonly at: number;
  readonly peer: PeerId;
  readonly seq: Seq;
  /** Tells equal texts apart. */
  readonly id: string;
  readonly text: string;
}

export type OrderViolation =
  /** One number has two texts, or one text has two numbers. */
  | {
      readonly kind: 'two-texts' | 'two-numbers';
      readonly delivery: Delivery;
      readonly earlier: Delivery;
    }
  | { readonly kind: 'unwritten'; readonly delivery: Delivery }
  /** A process has skipped or repeated a number. `isFirst`: it has delivered nothing yet, so any lower number would do too. */
  | {
      readonly kind: 'out-of-turn';
      readonly delivery: Delivery;
      readonly due: Seq;
      readonly isFirst: boolean;
    };

interface Progress {
  /** The last number that the running process has delivered; null before its first. */
  last: Seq | null;
  /** The highest number that any process of the peer has delivered. */
  highest: Seq;
}

export class OrderChecker {
  readonly #written = new Map<string, string>();
  readonly #bySeq = new Map<Seq, Delivery>();
  readonly #byId = new Map<string, Delivery>();
  readonly #progress = new Map<PeerId, Progress>();

  /** A user has written this text, so it may be delivered. */
  write(id: string, text: string): void {
    this.#written.set(id, text);
  }

  /** A process of this peer starts. `known` is a number up to which the peer has delivered before the trace began. */
  start(peer: PeerId, known: Seq = 0): void {
    const highest = Math.max(known, this.#progress.get(peer)?.highest ?? 0);
    this.#progress.set(peer, { last: null, highest });
  }

  /** Tracks a delivery, unless it violates the order. */
  deliver(delivery: Delivery): OrderViolation | null {
    const { id, peer, seq, text } = delivery;
    const progress = this.#progress.get(peer) ?? { last: null, highest: 0 };
    if (this.#written.get(id) !== text) return { kind: 'unwritten', delivery };
    const sameSeq = this.#bySeq.get(seq);
    if (sameSeq !== undefined && sameSeq.id !== id)
      return { kind: 'two-texts', delivery, earlier: sameSeq };
    const sameId = this.#byId.get(id);
    if (sameId !== undefined && sameId.seq !== seq)
      return { kind: 'two-numbers', delivery, earlier: sameId };
    const isFirst = progress.last === null;
    const due = (progress.last ?? progress.highest) + 1;
    if (isFirst ? seq < 1 || seq > due : seq !== due)
      return { kind: 'out-of-turn', delivery, due, isFirst };
    if (sameSeq === undefined) {
      this.#bySeq.set(seq, delivery);
      this.#byId.set(id, delivery);
    }
    this.#progress.set(peer, { last: seq, highest: Math.max(seq, progress.highest) });
    return null;
  }

  /** Whether any process of this peer has delivered the text. */
  hasDelivered(peer: PeerId, id: string): boolean {
    return (this.#byId.get(id)?.seq ?? Infinity) <= (this.#progress.get(peer)?.highest ?? 0);
  }
}
