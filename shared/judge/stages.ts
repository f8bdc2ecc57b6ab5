/**
 * Draws the plan of a stage from a seed. A plan does only what docs/assignment.md announces for its stage: a program
 * that is right by that page must pass every seed.
 */
import type { PeerId } from '../model.ts';
import { Random } from '../util/random.ts';
import {
  type Action,
  type Deed,
  type Plan,
  type Stage,
  STAGES,
  type Step,
  type Target,
  type Trigger,
} from './plan.ts';

/** The runs of each stage, unless `--runs` is given. docs/figures.md has how soon they find the planted mistakes. */
export const DEFAULT_RUNS: Readonly<Record<Stage, number>> = {
  elect: 20,
  failover: 20,
  return: 20,
  order: 15,
  'catch-up': 15,
  partition: 150,
};

const FAULTS_FROM_MS = 5_500;

/** No two writes of a run are equal, so this also limits their number. */
const TEXTS = (
  'apple bread cocoa dates eggs figs grapes honey ice jam kiwi lemon melon nuts oats pears ' +
  'quince rice salt tea udon vanilla water yams'
).split(' ');

class PlanBuilder {
  readonly random: Random;
  readonly peers: readonly PeerId[];
  readonly highest: PeerId;
  readonly lower: readonly PeerId[];
  readonly steps: Step[] = [];
  #writes = 0;

  constructor(stage: Stage, seed: number) {
    this.random = new Random(seed * STAGES.length + STAGES.indexOf(stage));
    // Three peers have the fewest quorums, so a mistake shows soonest among them. They also run fastest.
    this.highest = this.random.pick(stage === 'partition' ? [3, 3, 3, 4, 5] : [3, 4, 5]);
    this.peers = Array.from({ length: this.highest }, (_, index) => index + 1);
    this.lower = this.peers.slice(0, -1);
  }

  add(at: number, action: Action, after?: Step['after']): void {
    this.steps.push({ at, action, ...(after && { after }) });
  }

  write(at: number, peer: Target, after?: Step['after']): void {
    const text = TEXTS[this.#writes++];
    if (text !== undefined) this.add(at, { kind: 'write', peer, text }, after);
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

/** The leader crashes, and often the next one too. */
function crashLeaders(plan: PlanBuilder, forMs: number | null): void {
  const { highest, random } = plan;
  const at = FAULTS_FROM_MS + random.below(1_000);
  plan.add(at, plan.crash(highest, forMs));
  const next = highest - 1;
  const chance = random.unit();
  if (chance < 0.2) plan.add(at + random.between(50, 2_000), plan.crash(next, null));
  else if (chance < 0.75) {
    const trigger = { ...plan.trigger(['replies', 'replies', 'names'], [next]), delayMs: 0 };
    // The messages of the leader have arrived by then, so the trigger is a step of the election.
    plan.add(at + 51, plan.crash(next, null), trigger);
  }
}

function writeAtOnce(plan: PlanBuilder): void {
  const { peers, random } = plan;
  let at = FAULTS_FROM_MS;
  for (let round = random.between(1, 4); round > 0; round--) {
    for (const peer of peers) plan.write(at + random.below(3), peer);
    at += random.pick([5, 30, 500]);
  }
}

function crashFollowers(plan: PlanBuilder): void {
  const { lower, peers, random } = plan;
  let at = FAULTS_FROM_MS;
  for (let scene = random.between(1, 3); scene > 0; scene--) {
    const victim = random.pick(lower);
    const forMs = plan.outageMs();
    plan.write(at, random.pick(peers));
    at += random.between(1, 200);
    plan.write(at, victim);
    if (random.chance(0.6)) plan.add(at + random.pick([0, 0, 60]), plan.crash(victim, forMs));
    else {
      const trigger = plan.trigger(['delivers', 'stores'], [victim]);
      plan.add(at, plan.crash(victim, forMs), { ...trigger, delayMs: 0 });
    }
    for (let count = random.between(1, 3); count > 0; count--)
      plan.write(at + random.below(forMs + 100), random.pick(peers));
    at += random.between(100, forMs + 500);
  }
}

/** A scene of the stage `partition` adds its steps from `at` on, and returns how long it takes. */
type Scene = (plan: PlanBuilder, at: number) => number;

/** Any split, with writes on both sides. */
const splitAnyhow: Scene = (plan, at) => {
  const { peers, random } = plan;
  const apart = plan.sample(peers, random.between(1, peers.length >> 1));
  const others = peers.filter((peer) => !apart.includes(peer));
  const forMs = plan.outageMs();
  plan.add(at, { kind: 'split', apart, forMs });
  for (const side of [apart, others, peers])
    plan.write(at + random.below(forMs), random.pick(side));
  return forMs;
};

/** The leader is cut off with writes of its own, and the others elect a new one. One of them often changes sides in mid-step. */
const cutOffLeader: Scene = (plan, at) => {
  const { highest, lower, peers, random } = plan;
  const loyal = plan.sample(lower.slice(0, -1), peers.length === 5 ? 1 : 0);
  const others = lower.filter((peer) => !loyal.includes(peer));
  const forMs = random.between(1_500, 3_500);
  plan.add(at, { kind: 'split', apart: [...loyal, highest], forMs });
  for (let count = random.between(1, 3); count > 0; count--)
    plan.write(at + random.below(300), highest);
  plan.write(at + random.below(600), random.chance(0.7) ? highest - 1 : random.pick(others));
  if (random.chance(0.3)) return forMs;
  const among = random.chance(0.8) ? others.slice(0, -1) : others;
  const trigger = plan.trigger(['stores', 'stores', 'stores', 'delivers'], among);
  const from = at + 51;
  if (random.chance(0.8)) {
    const forMs = random.between(1, 60);
    plan.add(
      from,
      { kind: 'crash', peer: 'trigger', forMs, lossPercent: 0 },
      { ...trigger, delayMs: 0 },
    );
  }
  // The trigger's own answer still reaches its side.
  const defection: Action = { kind: 'split', apart: 'trigger', forMs: random.between(300, 1_500) };
  plan.add(from, defection, { ...trigger, delayMs: random.pick([0, 51, 51, 51]) });
  plan.write(from, highest, { ...trigger, delayMs: random.between(60, 200) });
  return forMs;
};

/** Some peers crash at once, or one does right after an answer. */
const crashAnybody: Scene = (plan, at) => {
  const { peers, random } = plan;
  const forMs = plan.outageMs();
  plan.write(at, random.pick(peers));
  if (random.chance(0.5)) {
    const after = { ...plan.trigger(['stores', 'delivers', 'delivers'], peers), delayMs: 0 };
    plan.add(at, plan.crash('trigger', forMs), after);
  } else {
    for (const peer of plan.sample(peers, random.between(1, 3)))
      plan.add(at + random.below(200), plan.crash(peer, plan.outageMs()));
  }
  plan.write(at + random.below(forMs), random.pick(peers));
  return forMs;
};

/** The network is bad, or one link is dead, so that two leaders share a follower. */
const disturb: Scene = (plan, at) => {
  const { highest, lower, peers, random } = plan;
  const forMs = random.between(1_000, 3_000);
  if (random.chance(0.3)) {
    const between = [random.chance(0.7) ? highest - 1 : random.pick(lower), highest] as const;
    plan.add(at, { kind: 'noise', noise: 'lost', percent: 100, between, forMs });
  } else {
    for (const noise of ['lost', 'doubled', 'late'] as const) {
      const percent = random.pick([10, 30, 60]);
      if (random.chance(0.7)) plan.add(at, { kind: 'noise', noise, percent, between: null, forMs });
    }
  }
  for (let count = 3; count > 0; count--) plan.write(at + random.below(forMs), random.pick(peers));
  return forMs;
};

function mixScenes(plan: PlanBuilder): void {
  const { random } = plan;
  let at = FAULTS_FROM_MS;
  for (let count = random.between(2, 4); count > 0; count--) {
    const scene = random.pick([splitAnyhow, cutOffLeader, cutOffLeader, crashAnybody, disturb]);
    const forMs = scene(plan, at);
    // A scene overlaps the next one, or leaves the group a moment to recover.
    at += random.chance(0.4) ? random.below(forMs) : forMs + random.below(1_500);
  }
}

const DRAW: Readonly<Record<Stage, (plan: PlanBuilder) => void>> = {
  elect: () => {},
  failover: (plan) => crashLeaders(plan, null),
  return: (plan) => crashLeaders(plan, plan.outageMs() + plan.random.pick([0, 0, 2_000])),
  order: writeAtOnce,
  'catch-up': crashFollowers,
  partition: mixScenes,
};

export function drawPlan(stage: Stage, seed: number): Plan {
  const plan = new PlanBuilder(stage, seed);
  DRAW[stage](plan);
  return { stage, seed, peers: plan.peers, steps: plan.steps };
}
