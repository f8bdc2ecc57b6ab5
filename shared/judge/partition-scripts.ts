/** The scripts of the stage `partition`. */
import type { PeerId } from '../model.ts';
import { FAULTS_FROM_MS, type PlanBuilder, type Script } from './plan-builder.ts';
import type { Action } from './plan.ts';

/** A scene adds its steps from `at` on, and returns how long it takes. */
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

/** The leader numbers texts while messages are late, and is cut off as it delivers one. Its old messages arrive after its newer ones. */
const cutOffLate: Scene = (plan, at) => {
  const { highest, lower, random } = plan;
  const forMs = 3_000;
  plan.add(at, { kind: 'noise', noise: 'late', percent: 40, between: null, forMs: 700 });
  for (let count = 4; count > 0; count--) plan.write(at + random.between(300, 700), highest);
  const after = { deed: 'delivers', among: [highest], skips: random.below(3), delayMs: 0 } as const;
  // A crash, unlike a split, lets the messages that are under way arrive.
  plan.add(at, { kind: 'crash', peer: highest, forMs: 2_500, lossPercent: 0 }, after);
  plan.write(at, random.pick(lower), { ...after, delayMs: 100 });
  return forMs;
};

export function mixScenes(plan: PlanBuilder): void {
  const { random } = plan;
  let at = FAULTS_FROM_MS;
  for (let count = random.between(2, 4); count > 0; count--) {
    const scene = random.pick([
      splitAnyhow,
      cutOffLeader,
      cutOffLeader,
      crashAnybody,
      disturb,
      cutOffLate,
    ]);
    const forMs = scene(plan, at);
    // A scene overlaps the next one, or leaves the group a moment to recover.
    at += random.chance(0.4) ? random.below(forMs) : forMs + random.below(1_500);
  }
}

/** The leader is cut off for longer than any timeout that rule 1 allows, and both sides write. */
export function splitForLong(plan: PlanBuilder): void {
  const { highest, lower, random } = plan;
  const at = FAULTS_FROM_MS + random.below(500);
  plan.add(at, { kind: 'split', apart: [highest], forMs: 8_000 });
  plan.write(at + random.below(300), highest);
  plan.write(at + random.below(300), random.pick(lower));
}

/** A sequencer that is fixed needs no quorum, and passes every run in which it comes back. Nobody has written before the crash. */
export function loseForGood(victimOf: (plan: PlanBuilder) => PeerId): Script {
  return (plan) => {
    const { peers, random } = plan;
    const victim = victimOf(plan);
    plan.add(FAULTS_FROM_MS, plan.crash(victim, null));
    for (const peer of peers.filter((other) => other !== victim))
      plan.write(FAULTS_FROM_MS + random.below(1_000), peer);
  };
}
