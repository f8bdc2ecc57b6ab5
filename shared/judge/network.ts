/**
 * Decides each message's delay and fate. The chance comes from the message's link and time, not from one stream, so a
 * fault that shrinking leaves out changes no other message.
 */
import type { PeerId } from '../model.ts';
import { Random } from '../util/random.ts';
import type { Action, Plan } from './plan.ts';

type NoiseAction = Extract<Action, { kind: 'noise' }>;

const DELAY_MS_MIN = 5;
const DELAY_MS_MAX = 50;
const LATE_MS_MAX = 2_000;

/** One copy of a message. */
export interface Flight {
  readonly delayMs: number;
  readonly isLost: boolean;
  /** From 0 to 99: the message is lost with its sender's crash if this is below the crash's `lossPercent`. */
  readonly luck: number;
}

/** A generator that depends on these whole numbers alone. */
export function randomOf(...numbers: readonly number[]): Random {
  return new Random(
    numbers.reduce((hash, next) => Math.imul(hash ^ (hash >>> 15) ^ next, 0x9e37_79b1), 1),
  );
}

export class Network {
  /** One side of the split; empty without one. */
  apart: readonly PeerId[] = [];
  readonly noises = new Set<NoiseAction>();
  readonly #plan: Plan;
  /** The messages that each link has carried in this millisecond. */
  readonly #counts = new Map<number, number>();
  #countedAt = 0;

  constructor(plan: Plan) {
    this.#plan = plan;
  }

  get isWhole(): boolean {
    return this.apart.length === 0 && this.noises.size === 0;
  }

  isSplit(from: PeerId, to: PeerId): boolean {
    return this.apart.includes(from) !== this.apart.includes(to);
  }

  /** The copies of a message that is sent now. */
  send(now: number, from: PeerId, to: PeerId): readonly Flight[] {
    if (now !== this.#countedAt) this.#counts.clear();
    this.#countedAt = now;
    const link = (from << 8) | to;
    const count = this.#counts.get(link) ?? 0;
    this.#counts.set(link, count + 1);
    const random = randomOf(this.#plan.seed, link, now, count);
    const suffers = (noise: NoiseAction['noise']): boolean => {
      const draw = random.below(100);
      return from !== to && this.#percentOf(noise, from, to) > draw;
    };
    const flight = (): Flight => ({
      delayMs: suffers('late') ? random.between(DELAY_MS_MIN, LATE_MS_MAX) : this.#delayMs(random),
      isLost: suffers('lost') || this.isSplit(from, to),
      luck: random.below(100),
    });
    const first = flight();
    return suffers('doubled') ? [first, flight()] : [first];
  }

  #delayMs(random: Random): number {
    const { slowPercent } = this.#plan;
    if (slowPercent === undefined) return random.between(DELAY_MS_MIN, DELAY_MS_MAX);
    return random.below(100) < slowPercent ? DELAY_MS_MAX : DELAY_MS_MIN;
  }

  #percentOf(wanted: NoiseAction['noise'], from: PeerId, to: PeerId): number {
    let highest = 0;
    for (const { between, noise, percent } of this.noises) {
      const isOnLink = between === null || (between.includes(from) && between.includes(to));
      if (noise === wanted && isOnLink) highest = Math.max(highest, percent);
    }
    return highest;
  }
}
