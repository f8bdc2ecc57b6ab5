/**
 * Draws the plan of a stage from a seed. A plan does only what docs/assignment.md announces for its stage: a program
 * that is right by that page must pass every seed.
 */
import { must } from '../util/assert.ts';
import { Random } from '../util/random.ts';
import {
  briefly,
  crashLeaders,
  crashLeaderTwice,
  forGood,
  startAnyhow,
  startHighestFirst,
  startIntoVictory,
  startWithoutHighest,
  untilCalm,
} from './election-scripts.ts';
import {
  crashFollowers,
  missTheLast,
  writeAgainLater,
  writeAroundRestart,
  writeAtOnce,
  writeIntoDelivery,
} from './ordering-scripts.ts';
import { loseForGood, mixScenes, splitForLong } from './partition-scripts.ts';
import { PlanBuilder, type Script } from './plan-builder.ts';
import { type Plan, type Stage, STAGES } from './plan.ts';

/** The runs of each stage, unless `--runs` is given. docs/figures.md has how surely they find the planted mistakes. */
export const DEFAULT_RUNS: Readonly<Record<Stage, number>> = {
  elect: 12,
  failover: 21,
  return: 15,
  order: 15,
  'catch-up': 15,
  partition: 116,
};

/**
 * Consecutive seeds take a stage's scripts in turn, and the delays too, so every first seed meets the same kinds of run. No list's
 * length is a multiple of the number of delays, and so each script meets each of them.
 */
const SCRIPTS: Readonly<Record<Stage, readonly Script[]>> = {
  elect: [startWithoutHighest, startAnyhow, startIntoVictory, startHighestFirst],
  failover: [
    crashLeaders('after its reply', forGood),
    crashLeaders('never', forGood),
    crashLeaders('after its victory', forGood),
    crashLeaders('after its reply', forGood),
    crashLeaders('after calm', forGood),
    crashLeaders('soon', forGood),
    crashLeaders('after its reply', forGood),
  ],
  return: [
    crashLeaders('after its reply', briefly),
    crashLeaders('never', untilCalm),
    crashLeaders('never', briefly),
    crashLeaderTwice,
    crashLeaders('soon', briefly),
  ],
  order: [writeAgainLater, writeAtOnce, writeIntoDelivery, writeAtOnce, writeIntoDelivery],
  'catch-up': [crashFollowers, writeAroundRestart, crashFollowers, missTheLast, crashFollowers],
  partition: [
    ...Array.from({ length: 25 }, () => mixScenes),
    splitForLong,
    loseForGood(({ highest }) => highest),
    loseForGood(() => 1),
    loseForGood(({ lower, random }) => random.pick(lower)),
  ],
};

/** Mistakes hide at the ends of the delays' range: a timeout below a round trip, or a message that overtakes many. */
const DELAYS: readonly Pick<Plan, 'slowPercent'>[] = [
  { slowPercent: 100 },
  {},
  { slowPercent: 50 },
];

function inTurn<Item>(items: readonly Item[], seed: number): Item {
  return must(items[seed % items.length], 'a seed is a whole number from 0 up');
}

export function drawPlan(stage: Stage, seed: number): Plan {
  const random = new Random(seed * STAGES.length + STAGES.indexOf(stage));
  // Three peers have the fewest quorums, so a mistake shows soonest among them. They also run fastest.
  const peerCount = random.pick(stage === 'partition' ? [3, 3, 3, 4, 5] : [3, 4, 5]);
  const plan = new PlanBuilder(random, peerCount);
  inTurn(SCRIPTS[stage], seed)(plan);
  const { peers, starts, steps } = plan;
  return { stage, seed, peers, starts, ...inTurn(DELAYS, seed), steps };
}
