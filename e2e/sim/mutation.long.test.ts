/**
 * Mutation tests of the simulator: it must kill each mutant within a schedule budget. `npm run sim -- --variants`
 * prints how many schedules each took.
 */
import { expect, test } from 'vitest';
import { mutants } from '../../shared/sim/mutants/index.ts';
import { sampleOf } from '../setup/sample.ts';
import { runUntilKilled } from './mutants.ts';

const hunted = mutants.flatMap((each) =>
  each.scheduleBudget === null ? [] : [[each.name, each.scheduleBudget, each] as const],
);

test.each(sampleOf(hunted, 8))(
  'the simulator catches %s within %i schedules',
  async (_, within, variant) => {
    expect(await runUntilKilled(variant, within, variant.seed)).not.toBeNull();
  },
);
