/** The simulator's own runner, with its regression seeds. */
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { sampleOf } from '../setup/sample.ts';

const PROGRAM = fileURLToPath(new URL('run.ts', import.meta.url));

test.for(sampleOf(['', ' --liars', ' --mail --learners'], 1))(
  'npm run sim -- --quick --seed=1%s passes',
  (mode) => {
    const args = [PROGRAM, ...`--quick --seed=1${mode}`.split(' ')];
    const { status, stderr, stdout } = spawnSync(process.execPath, args, { encoding: 'utf8' });
    expect(status, stdout + stderr).toBe(0);
  },
);
