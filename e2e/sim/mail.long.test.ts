/** The mail simulation passes with the mailbox's state machine, and fails without any one of its rules. */
import { expect, test } from 'vitest';
import { MAIL_MUTANTS } from '../../shared/sim/mail/mutants.ts';
import { runMailSchedule } from '../../shared/sim/mail/schedule.ts';
import { loadEdited } from './mutants.ts';

const SCHEDULES = 1_000;
const PATIENT = { timeout: 180_000 };

function firstFailure(run) {
  for (let seed = 1; seed <= SCHEDULES; seed++) {
    const { failure } = run(seed);
    if (failure !== null) return `${failure} (seed ${seed})`;
  }
  return null;
}

test('mail that is claimed to be left arrives', PATIENT, () => {
  expect(firstFailure(runMailSchedule)).toBeNull();
});

test.for(Object.entries(MAIL_MUTANTS))('the simulation kills %s', PATIENT, async ([, edit]) => {
  const edited = await loadEdited(`export { runMailSchedule } from '../sim/mail/schedule.ts';`, [
    edit,
  ]);
  // A checker's verdict, and no crash of the edited code.
  expect(firstFailure(edited.runMailSchedule)).toMatch(/^[a-z-]+: /);
});
