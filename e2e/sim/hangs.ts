/** `npm run sim -- --hangs`: lets leaders hang and peers stall, and prints how soon the next text was final and how many elections there were. */
import { realCore } from '../../shared/sim/core-under-test.ts';
import { drawHangs, runHangs } from '../../shared/sim/rooms/hangs.ts';
import { drawStalls, runStalls } from '../../shared/sim/rooms/stalls.ts';
import type { SimulationHooks } from '../../shared/sim/machines.ts';

export const HANGS_USAGE = `npm run sim -- --hangs [--seed=N] [--runs=N] [--peers=N] [--log=full]
  Runs one seed by default. In one group the leader hangs or is cut off six times, and loses
  some of its links three times. In another, one or two peers stall again and again for an hour.
`;

/** Returns the exit code. */
export function runHangSeeds(
  { first, runs, peers }: { first: number; runs: number; peers: number | undefined },
  hooks: SimulationHooks,
): number {
  let [failed, hangs] = [0, 0];
  for (let seed = first; seed < first + runs; seed++) {
    const options = drawHangs(seed, peers);
    const { waits, problems } = runHangs(options, realCore, hooks);
    const times = waits.map(({ ms, boundMs }) => `${ms.toFixed(0)}/${boundMs.toFixed(0)}`);
    console.log(
      `seed ${seed}, ${options.peers} peers, ${options.mbits} Mbit/s: ${times.join(' ')}`,
    );
    const plan = drawStalls(seed, peers);
    const stalls = runStalls(plan, realCore, hooks);
    console.log(`  ${JSON.stringify(plan)}: ${stalls.elections.join(' and ')} elections`);
    const all = [...problems, ...stalls.problems];
    for (const problem of all) console.log(`FAILED seed ${seed}: ${problem}`);
    if (all.length > 0) failed++;
    hangs += waits.length;
  }
  console.log(`first seed ${first}, ${runs} seeds, ${hangs} hangs, ${failed} seeds failed`);
  return failed > 0 ? 1 : 0;
}
