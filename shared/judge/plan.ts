/** A plan is all that the judge will do in one run. It is plain data, so that a failing one can be shrunk. */
import type { PeerId } from '../model.ts';

export const STAGES = ['elect', 'failover', 'return', 'order', 'catch-up', 'partition'] as const;

/** Every first start comes before this time. */
export const STARTS_UNTIL_MS = 300;

export type Stage = (typeof STAGES)[number];

/** What an answer has done: stored something after a message, sent something after a message, delivered, or named another leader. */
export type Deed = 'stores' | 'replies' | 'delivers' | 'names';

/** Waits for a peer's answer. Faults that strike right after one find the mistakes that have a window of a few milliseconds. */
export interface Trigger {
  readonly deed: Deed;
  readonly among: readonly PeerId[];
  /** The number of matching answers that are let pass. */
  readonly skips: number;
}

/** A peer, or the one whose answer has set off the step's trigger. */
export type Target = PeerId | 'trigger';

export type Noise = 'lost' | 'doubled' | 'late';

export type Action =
  | { readonly kind: 'write'; readonly peer: Target; readonly text: string }
  | {
      readonly kind: 'crash';
      readonly peer: Target;
      /** Null if the peer stays down. */
      readonly forMs: number | null;
      /** The share of its messages under way that are lost. */
      readonly lossPercent: number;
    }
  /** Replaces the split that is in force. With `trigger`, that peer changes sides. */
  | {
      readonly kind: 'split';
      readonly apart: readonly PeerId[] | 'trigger';
      readonly forMs: number;
    }
  | {
      readonly kind: 'noise';
      readonly noise: Noise;
      readonly percent: number;
      /** Only the messages between these two peers; null for all. */
      readonly between: readonly [PeerId, PeerId] | null;
      readonly forMs: number;
    };

export interface Step {
  readonly at: number;
  /** With a trigger, the step waits for it from `at` on, and happens `delayMs` after it, or never. */
  readonly after?: Trigger & { readonly delayMs: number };
  readonly action: Action;
}

/** A peer's first start. Shrinking never leaves one out. */
export interface Start {
  readonly peer: PeerId;
  /** Null if the peer never starts. */
  readonly at: number | null;
  /** The peer starts before `at` as soon as this other peer names a leader, whose announcement is then under way. */
  readonly interrupts?: PeerId;
}

export interface Plan {
  readonly stage: Stage;
  /** Decides each message's delay and fate, and the starts that `starts` leaves open. */
  readonly seed: number;
  readonly peers: readonly PeerId[];
  readonly starts?: readonly Start[];
  /** This share of the messages takes the longest delay, and the others the shortest. Without it, all delays are equally likely. */
  readonly slowPercent?: number;
  readonly steps: readonly Step[];
}
