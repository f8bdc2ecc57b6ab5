/** The scripts of the stages `elect`, `failover` and `return`. */
import { FAULTS_FROM_MS, type PlanBuilder, type Script } from './plan-builder.ts';
import { STARTS_UNTIL_MS } from './plan.ts';

const LAST_START_MS = STARTS_UNTIL_MS - 1;
/** Rule 1 is due within such a time without faults. */
const CALM_MS = 5_100;

export const startAnyhow: Script = () => {};

/** The highest peer starts as the next one wins, and hears its announcement first. */
export const startIntoVictory: Script = ({ highest, lower, random, starts }) => {
  for (const peer of lower) starts.push({ peer, at: random.below(20) });
  starts.push({ peer: highest, at: LAST_START_MS, interrupts: highest - 1 });
};

/** The highest peer has won before any other runs. */
export const startHighestFirst: Script = ({ highest, lower, random, starts }) => {
  starts.push({ peer: highest, at: 0 });
  for (const peer of lower) starts.push({ peer, at: LAST_START_MS - random.below(20) });
};

/** The highest peers never start. A quorum always does. */
export const startWithoutHighest: Script = ({ peers, starts }) => {
  for (const peer of peers.slice(1 + (peers.length >> 1))) starts.push({ peer, at: null });
};

/** When the second highest peer crashes, counted from the crash of the highest. */
export type SecondCrash = 'never' | 'soon' | 'after its reply' | 'after its victory' | 'after calm';

/** The leader crashes, and comes back after `outageMs` unless that is null. */
export function crashLeaders(
  second: SecondCrash,
  outageMs: (plan: PlanBuilder) => number | null,
): Script {
  return (plan) => {
    const { highest, random } = plan;
    const at = FAULTS_FROM_MS + random.below(1_000);
    plan.add(at, plan.crash(highest, outageMs(plan)));
    const crash = plan.crash(highest - 1, null);
    if (second === 'soon') plan.add(at + random.between(50, 2_000), crash);
    else if (second === 'after calm') plan.add(at + CALM_MS + random.below(1_000), crash);
    else if (second !== 'never') {
      // An OK has to arrive, or nobody waits in vain. An announcement does most harm if only some hear it.
      const [deed, lossPercent] =
        second === 'after its reply' ? (['replies', 0] as const) : (['names', 50] as const);
      // The messages of the leader have arrived by then, so the trigger is a step of the election.
      const after = { deed, among: [highest - 1], skips: 0, delayMs: 0 };
      plan.add(at + 51, { kind: 'crash', peer: highest - 1, forMs: null, lossPercent }, after);
    }
  };
}

export const forGood = (): null => null;
export const briefly = (plan: PlanBuilder): number => plan.outageMs();
export const untilCalm = ({ random }: PlanBuilder): number => CALM_MS + random.below(200);

/** The leader crashes and comes back twice, so that a peer has to lead again after it has stepped down. */
export const crashLeaderTwice: Script = (plan) => {
  const { highest, random } = plan;
  const at = FAULTS_FROM_MS + random.below(1_000);
  const forMs = random.between(2_000, 4_000);
  plan.add(at, plan.crash(highest, forMs));
  plan.add(at + forMs + random.between(500, 1_500), plan.crash(highest, untilCalm(plan)));
};
