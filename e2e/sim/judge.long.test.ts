/**
 * With its defaults the judge passes the right peers, and finds each planted mistake from several first seeds. JUDGE_SEED and JUDGE_RUNS
 * choose other seeds for the right ones, and JUDGE_FIRST_SEEDS the number of first seeds for the wrong ones.
 */
import { expect, test } from 'vitest';
import { playInProcess } from '../../shared/judge/in-process.ts';
import { STAGES } from '../../shared/judge/plan.ts';
import { DEFAULT_RUNS, drawPlan } from '../../shared/judge/stages.ts';
import { CorePeer } from '../../shared/judge/testing/core-peer.ts';
import { LAZY_PEERS } from '../../shared/judge/testing/lazy-peers.ts';
import { PLANTED_MISTAKES } from '../../shared/judge/testing/planted-mistakes.ts';
import { QuorumPeer } from '../../shared/judge/testing/quorum-peer.ts';
import { TextbookPeer } from '../../shared/judge/textbook-peer.ts';

function firstFailure(stage, start, from, runs) {
  for (let seed = from; seed < from + runs; seed++) {
    const { failure } = playInProcess(drawPlan(stage, seed), start);
    if (failure !== null) return { ...failure, seed };
  }
  return null;
}

test.each([
  ['the textbook peer', TextbookPeer, STAGES.slice(0, 5), 1],
  ['the quorum peer', QuorumPeer, STAGES, 1],
  // It is ten times slower than the others.
  ['Lockstep’s core', CorePeer, STAGES, 0.2],
])('%s passes its stages', (_name, Peer, stages, share) => {
  const { JUDGE_RUNS, JUDGE_SEED = 1 } = process.env;
  for (const stage of stages) {
    const runs = Number(JUDGE_RUNS ?? DEFAULT_RUNS[stage] * share);
    expect(
      firstFailure(stage, () => new Peer(), Number(JUDGE_SEED), runs),
      stage,
    ).toBeNull();
  }
});

test.each([...PLANTED_MISTAKES, ...LAZY_PEERS])(
  '$stage finds: $name',
  ({ rules, stage, start }) => {
    const count = Number(process.env.JUDGE_FIRST_SEEDS ?? 5);
    // These first seeds share no run.
    const firstSeeds = Array.from({ length: count }, (_, index) => 1 + index * 1_009);
    const missed = firstSeeds.filter(
      (seed) => !rules.includes(firstFailure(stage, start, seed, DEFAULT_RUNS[stage])?.rule),
    );
    expect(missed).toEqual([]);
  },
);
