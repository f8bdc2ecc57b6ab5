/** Runs `npm run year -- --cuts`, so the command in a test's name replays it. In a sampled run, the checker also samples the cuts without a fault. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { sampleOf } from '../../setup/sample.ts';
import { CASES } from './taps.ts';

const PROGRAM = fileURLToPath(new URL('../run.ts', import.meta.url));
/** A process is killed after this much processor time. */
const CPU_SECONDS_MAX = 600;
/** The taps of a process share its start and their clubs. */
const TAPS_PER_PROCESS = 8;

const names = sampleOf(CASES, 1).map(({ name }) => name);
const batches = [...Map.groupBy(names, (_, at) => Math.floor(at / TAPS_PER_PROCESS)).values()];

test.concurrent.for(batches.map((batch) => batch.join(' ')))(
  'no cut fails: npm run year -- --cuts %s',
  async (taps, { signal }) => {
    const limited = `ulimit -t ${CPU_SECONDS_MAX} && exec "$0" "$@"`;
    const command = [process.execPath, PROGRAM, '--cuts', ...taps.split(' ')];
    const child = spawn('sh', ['-c', limited, ...command], {
      stdio: ['ignore', 'pipe', 'inherit'],
      signal,
    });
    const [output] = await Promise.all([text(child.stdout), once(child, 'close')]);
    expect(child.exitCode, output).toBe(0);
    expect(output).toMatch(/^[1-9]\d* cuts, 0 failed\n$/m);
  },
);
