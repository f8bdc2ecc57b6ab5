/**
 * Random churn scenarios, in which members chat, quit and return in any combination: `npx node
 * e2e/processes/trials/churn.ts --evenings 50 --seed 7` (after `npm run build`). Scenarios use consecutive seeds.
 * `--exodus 3` adds three rounds in which large groups quit almost at once. Exits with 1 on any violation.
 */
import { readOptions, wholeNumber } from '../../../scripts/lib/options.mjs';
import { runChurnScenario } from '../churn-scenario.ts';
import { runMassQuit } from '../mass-quit.ts';

const { values } = readOptions({
  options: {
    evenings: { type: 'string', default: '10' },
    exodus: { type: 'string', default: '0' },
    seed: { type: 'string', default: String(Date.now() % 1_000_000) },
  },
});
const evenings = wholeNumber('evenings', values.evenings, { min: 0 });
const exoduses = wholeNumber('exodus', values.exodus, { min: 0 });
const firstSeed = wholeNumber('seed', values.seed, { min: 0 });

const heardMs: number[] = [];
let days = 0;
let quorumDays = 0;
let failed = 0;
console.log(`seed ${firstSeed}`);
for (let seed = firstSeed; seed < firstSeed + evenings; seed++) {
  const outcome = await runChurnScenario(seed);
  heardMs.push(...outcome.heardMs);
  days += outcome.days;
  quorumDays += outcome.quorumDays;
  console.log(
    `${seed}: ${outcome.size} peers, ${outcome.days} days, ${outcome.newcomers} newcomers, ` +
      `slowest message ${Math.max(0, ...outcome.heardMs).toFixed(0)} ms, ` +
      `a quorum on ${share(outcome.quorumDays, outcome.days)} of the days`,
  );
  if (outcome.folder === null) continue;
  failed += 1;
  console.error(outcome.violations.map((violation) => violation.slice(0, 1_000)).join('\n'));
  console.error(`Logs, data and what happened are kept in ${outcome.folder}.`);
  console.error(`Again: npx node e2e/processes/trials/churn.ts --evenings 1 --seed ${seed}`);
}
for (let time = 1; time <= exoduses; time++) {
  await largeGroupQuits(20, 2_000);
  await largeGroupQuits(9, 0);
}
heardMs.sort((a, b) => a - b);
console.log(
  `something was wrong ${failed} times; a quorum on ${share(quorumDays, days)} of ${days} days`,
);
console.log(
  `from sent to shown everywhere: median ${at(0.5)}, p99 ${at(0.99)}, longest ${at(1)} ` +
    `of ${heardMs.length} messages`,
);
process.exitCode = failed === 0 ? 0 : 1;

async function largeGroupQuits(size: number, withinMs: number): Promise<void> {
  const faults = await runMassQuit(size, withinMs).catch((error: unknown) => [String(error)]);
  console.log(
    `${size} peers quit within ${withinMs} ms: ${faults.length === 0 ? 'sound' : 'WRONG'}`,
  );
  if (faults.length === 0) return;
  failed += 1;
  console.error(faults.join('\n'));
}

function share(part: number, whole: number): string {
  return `${((100 * part) / Math.max(1, whole)).toFixed(0)} %`;
}

/** This percentile of the delivery latencies. */
function at(part: number): string {
  const ms = heardMs[Math.ceil(part * heardMs.length) - 1] ?? 0;
  return `${ms.toFixed(0)} ms`;
}
