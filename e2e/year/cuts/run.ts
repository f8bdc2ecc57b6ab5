/** `npm run year -- --cuts`. */
import { refuse } from '../../../scripts/lib/options.mjs';
import { checkCases, type Options } from './checker.ts';
import { CASES, casesNamed } from './taps.ts';

/** Without names, it cuts all taps. Resolves with the exit code. */
export async function runCuts(names: readonly string[], options: Options): Promise<number> {
  for (const name of names)
    if (casesNamed(name).length === 0)
      refuse(`There is no tap "${name}". The taps are ${CASES.map((one) => one.name).join(', ')}.`);
  const cases = names.length === 0 ? CASES : [...new Set(names.flatMap(casesNamed))];
  const { cuts, failed } = await checkCases(cases, options);
  console.log(`${cuts} cuts, ${failed} failed`);
  return failed === 0 ? 0 : 1;
}
