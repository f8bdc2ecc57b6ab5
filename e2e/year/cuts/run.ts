/** `npm run year -- --cuts`. */
import { refuse } from '../../../scripts/lib/options.mjs';
import { checkCases, type Options, type Run } from './checker.ts';
import { type Faults, fits, planOf } from './faults.ts';
import { type Case, CASES, casesNamed } from './taps.ts';

/** The kill alone, and what the seed draws. A case draws the same whichever others run. */
function drawnRuns(seed: number): (one: Case) => readonly Run[] {
  const plan = planOf(CASES, seed);
  return (one) => [
    { faults: [], seed: null },
    ...(plan.get(one) ?? []).map((faults) => ({ faults, seed })),
  ];
}

/** Without names, it cuts all taps. `chosen` is the faults, or the seed that draws them. Resolves with the exit code. */
export async function runCuts(
  names: readonly string[],
  chosen: Faults | number,
  options: Options,
): Promise<number> {
  for (const name of names)
    if (casesNamed(name).length === 0)
      refuse(`There is no tap "${name}". The taps are ${CASES.map((one) => one.name).join(', ')}.`);
  const named = names.length === 0 ? CASES : names.flatMap(casesNamed);
  const cases = named.filter((one) => typeof chosen === 'number' || fits(one, chosen));
  if (cases.length === 0) refuse('None of these taps can have these faults.');
  const runsOf =
    typeof chosen === 'number' ? drawnRuns(chosen) : () => [{ faults: chosen, seed: null }];
  const runs = new Map(cases.map((one) => [one, runsOf(one)]));
  const { cuts, failed } = await checkCases(runs, options);
  if (typeof chosen === 'number')
    console.log('All cuts of one combination: npm run year -- --cuts TAP@WORLD --faults A,B');
  console.log(`${cuts} cuts, ${failed} failed`);
  return failed === 0 ? 0 : 1;
}
