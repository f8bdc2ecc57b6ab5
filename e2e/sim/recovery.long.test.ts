/** Mutation testing of the rules of recovery: the model fails without any one of them. */
import { RECOVERY_MUTANTS } from '../../shared/sim/recovery/mutants.ts';
import { loadEdited } from './mutants.ts';
import { expect, test } from 'vitest';

const SCHEDULES_MAX = 5_000;

test.for(Object.entries(RECOVERY_MUTANTS))('the model kills %s', async ([, mutant]) => {
  const { runRecoverySchedule } = await loadEdited<
    typeof import('../../shared/sim/recovery/schedule.ts')
  >(`export { runRecoverySchedule } from '../sim/recovery/schedule.ts';`, mutant.edits);
  const first = mutant.seed ?? 1;
  let failure = '';
  for (let seed = first; seed < first + SCHEDULES_MAX && !failure.startsWith(mutant.breaks); seed++)
    failure = runRecoverySchedule(seed).failure ?? '';
  expect(failure).toMatch(new RegExp(`^${mutant.breaks}: `));
});
