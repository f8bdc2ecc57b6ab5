/** Mutation testing of the rules of restore and repair: the model fails without any one of them. */
import { readFileSync } from 'node:fs';
import { RECOVERY_MUTANTS } from '../../shared/sim/recovery/mutants.ts';
import { sampleOf } from '../setup/sample.ts';
import { loadEdited } from './mutants.ts';
import { expect, test } from 'vitest';

const SCHEDULES_MAX = 5_000;

const VITEST_IMPORT = "import { expect, test } from 'vitest';";
/** Makes a file of synchronous tests run as it loads. */
const RUN_AT_ONCE = `import { expect } from 'vitest';
const test = (_, run) => run();
test.each = (rows) => (_, run) => rows.forEach((row) => run(...[row].flat()));`;

const ALL = Object.entries(RECOVERY_MUTANTS);
const BY_UNIT_TEST = ALL.filter(([, { breaks }]) => breaks.endsWith('.test.ts'));
const BY_MODEL = ALL.filter((entry) => !BY_UNIT_TEST.includes(entry));

test('every rule of recovery in the specification has a mutant', () => {
  const text = readFileSync(new URL('../../shared/protocol/README.md', import.meta.url), 'utf8');
  const tags = Array.from(text.matchAll(/^\| (R\d+) \|/gm), ([, tag]) => tag);
  expect(new Set(ALL.flatMap(([, { rule }]) => rule ?? []))).toEqual(new Set(tags));
});

test.for(sampleOf(BY_UNIT_TEST, 2))('a unit test kills %s', async ([, { breaks: file, edits }]) => {
  const atOnce = { file, find: VITEST_IMPORT, replace: RUN_AT_ONCE };
  await loadEdited(`import '${file}';`, [atOnce]);
  await expect(loadEdited(`import '${file}';`, [atOnce, ...edits])).rejects.toMatchObject({
    name: 'AssertionError',
  });
});

test.for(sampleOf(BY_MODEL, 3))('the model kills %s', async ([, mutant]) => {
  const { runRecoverySchedule } = await loadEdited<
    typeof import('../../shared/sim/recovery/schedule.ts')
  >(`export { runRecoverySchedule } from '../sim/recovery/schedule.ts';`, mutant.edits);
  const first = mutant.seed ?? 1;
  let failure = '';
  for (let seed = first; seed < first + SCHEDULES_MAX && !failure.startsWith(mutant.breaks); seed++)
    failure = runRecoverySchedule(seed, undefined, mutant.traits).failure ?? '';
  expect(failure).toMatch(new RegExp(`^${mutant.breaks}: `));
});
