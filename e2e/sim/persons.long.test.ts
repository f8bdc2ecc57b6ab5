/** Mutation testing of the rules about persons: the simulation fails without any one of them. */
import { expect, test } from 'vitest';
import { PERSON_MUTANTS } from '../../shared/sim/persons/mutants.ts';
import { sampleOf } from '../setup/sample.ts';
import { loadEdited } from './mutants.ts';

const SCHEDULES_MAX = 5_000;

test.for(sampleOf(Object.entries(PERSON_MUTANTS), 7))(
  'the simulation kills %s',
  async ([, edit]) => {
    const { runPersonsSchedule } = await loadEdited<
      typeof import('../../shared/sim/persons/schedule.ts')
    >(`export { runPersonsSchedule } from '../sim/persons/schedule.ts';`, [edit]);
    let failure: string | null = null;
    for (let seed = 1; seed <= SCHEDULES_MAX && failure === null; seed++)
      ({ failure } = runPersonsSchedule(seed));
    // A checker's verdict, and no crash of the edited code.
    expect(failure).toMatch(/^[a-z]+: /);
  },
);
