/** The checker of cuts finds a break of each rule. */
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { sampleOf } from '../../setup/sample.ts';

const PROGRAM = fileURLToPath(new URL('../run.ts', import.meta.url));

test.for(
  sampleOf(
    [
      ['no-journal', 'LOST'],
      ['taken-twice', 'LOST'],
      ['unstored-intent', 'LOST'],
      ['marked-first', 'LOST'],
      ['late-push', 'UNTRUE'],
      ['early-done', 'UNTRUE'],
      ['silent-write', 'LOST'],
      ['impatient-answer', 'LOST'],
      ['no-proof', 'LOST'],
      ['given-up', 'LOST'],
      ['left-restored', 'LOST'],
    ],
    1,
  ),
)('the mutant %s', ([mutant, fault]) => {
  const args = [PROGRAM, '--cuts', `--mutant=${mutant}`];
  // A sample of the cuts could miss the one that fails.
  const env = { ...process.env, LOCKSTEP_SAMPLE: '' };
  const { status, stdout } = spawnSync(process.execPath, args, { encoding: 'utf8', env });
  expect([status, stdout]).toEqual([1, expect.stringContaining(fault)]);
});
