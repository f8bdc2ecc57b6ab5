/** The parts from which the scenes put a plan together. */
import type { PeerId } from '../model.ts';
import type { Random } from '../util/random.ts';
import type { Action, Deed, Start, Step, Target, Trigger } from './plan.ts';

export const FAULTS_FROM_MS = 5_500;

/** No two writes of a run are equal, so this also limits their number. They come in a random order, which no program can guess. */
const TEXTS = (
  'apple bread cocoa dates eggs figs grapes honey ice jam kiwi lemon melon nuts oats pears ' +
  'quince rice salt tea udon vanilla water yams'
).split(' ');

/** Adds the starts and steps of one kind of run. */
export type Script = (plan: PlanBuilder) => void;

export class PlanBuilder {
  readonly random: Random;
  readonly peers: readonly PeerId[];
  readonly highest: PeerId;
  readonly lower: readonly PeerId[];
  readonly starts: Start[] = [];
  readonly steps: Step[] = [];
  readonly #texts = [...TEXTS];

  constructor(random: Random, peerCount: number) {
    this.random = random;
    this.highest = peerCount;
    this.peers = Array.from({ length: this.highest }, (_, index) => index + 1);
    this.lower = this.peers.slice(0, -1);
  }

  add(at: number, action: Action, after?: Step['after']): void {
    this.steps.push({ at, action, ...(after && { after }) });
  }

  write(at: number, peer: Target, after?: Step['after']): void {
    if (this.#texts.length === 0) return;
    const text = this.#texts.splice(this.random.below(this.#texts.length), 1).join();
    this.add(at, { kind: 'write', peer, text }, after);
  }

  crash(peer: Target, forMs: number | null): Action {
    return { kind: 'crash', peer, forMs, lossPercent: this.random.pick([0, 50, 100]) };
  }

  trigger(deeds: readonly Deed[], among: readonly PeerId[]): Trigger {
    return { deed: this.random.pick(deeds), among, skips: this.random.pick([0, 0, 0, 1, 2]) };
  }

  /** A time that nobody notices, one that ends in mid-election, or a long one. */
  outageMs(): number {
    const [least, most] = this.random.pick([
      [100, 400],
      [400, 1_500],
      [1_500, 4_000],
    ] as const);
    return this.random.between(least, most);
  }

  /** `count` of these peers, in ascending order. */
  sample(peers: readonly PeerId[], count: number): readonly PeerId[] {
    let rest = peers;
    while (rest.length > count) rest = rest.toSpliced(this.random.below(rest.length), 1);
    return rest;
  }
}
