/** Mutation testing of the rules of recovery: the model fails without any one of them. */
import { RECOVERY_MUTANTS } from '../../shared/sim/recovery/mutants.ts';
import { sampleOf } from '../setup/sample.ts';
import { loadEdited } from './mutants.ts';
import { expect, test } from 'vitest';

const SCHEDULES_MAX = 5_000;

test.for(sampleOf(Object.entries(RECOVERY_MUTANTS), 3))(
  'the model kills %s',
  async ([, mutant]) => {
    const { runRecoverySchedule } = await loadEdited<
      typeof import('../../shared/sim/recovery/schedule.ts')
    >(`export { runRecoverySchedule } from '../sim/recovery/schedule.ts';`, mutant.edits);
    const first = mutant.seed ?? 1;
    let failure = '';
    for (
      let seed = first;
      seed < first + SCHEDULES_MAX && !failure.startsWith(mutant.breaks);
      seed++
    )
      failure = runRecoverySchedule(seed).failure ?? '';
    expect(failure).toMatch(new RegExp(`^${mutant.breaks}: `));
  },
);
