/** The simulator's own runner. Each run begins with the regression seeds. */
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { sampleOf } from '../setup/sample.ts';

const PROGRAM = fileURLToPath(new URL('run.ts', import.meta.url));
const MODES = ['', ' --liars', ' --mail --learners'];
const sampled = sampleOf(MODES, 1);

test.for(MODES.map((mode) => `${sampled.includes(mode) ? '--quick' : '--runs=1'} --seed=1${mode}`))(
  'npm run sim -- %s passes',
  (options) => {
    const args = [PROGRAM, ...options.split(' ')];
    const { status, stderr, stdout } = spawnSync(process.execPath, args, { encoding: 'utf8' });
    expect(status, stdout + stderr).toBe(0);
  },
);
