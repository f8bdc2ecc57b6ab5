/** The mail simulation passes with the mailbox's state machine, and fails without any one of its rules. */
import { expect, test } from 'vitest';
import { MAIL_MUTANTS } from '../../shared/sim/mail/mutants.ts';
import { sampleOf } from '../setup/sample.ts';
import { loadEdited } from './mutants.ts';

const SCHEDULES = 1_000;

/** The seeds that last killed the mutants that are slow to find. Their search starts there. */
const FIRST_SEEDS = {
  'requests-are-never-swept': 349,
  'requests-bring-no-welcome': 20,
  'letters-of-the-removed-count': 380,
  'events-follow-the-clock-back': 33,
  'every-sender-is-known': 37,
  'keys-are-erased-when-replaced': 34,
};

/** The mutants that a certain property must kill. */
const PROPERTIES = { 'keys-are-erased-when-replaced': 'away', 'keys-are-never-erased': 'thief' };

async function firstFailure(edits, firstSeed = 1, count = SCHEDULES) {
  const { runMailSchedule } = await loadEdited(
    `export { runMailSchedule } from '../sim/mail/schedule.ts';`,
    edits,
  );
  for (let seed = firstSeed; seed < firstSeed + count; seed++) {
    const { failure } = runMailSchedule(seed);
    if (failure !== null) return `${failure} (seed ${seed})`;
  }
  return null;
}

test.for(sampleOf([1, 201, 401, 601, 801], 1))(
  'mail that is claimed to be left arrives, from seed %i',
  async (first) => {
    expect(await firstFailure([], first, 200)).toBeNull();
  },
);

test.for(sampleOf(Object.entries(MAIL_MUTANTS), 4))(
  'the simulation kills %s',
  async ([name, edit]) => {
    // A checker's verdict, and no crash of the edited code.
    const verdict = new RegExp(`^${PROPERTIES[name] ?? '[a-z-]+'}: `);
    expect(await firstFailure([edit], FIRST_SEEDS[name])).toMatch(verdict);
  },
);
