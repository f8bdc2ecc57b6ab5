/** Each case runs `npm run year`, so the command that a failure prints replays it. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { sampleOf } from '../setup/sample.ts';
import { STORIES } from './stories.ts';

const PROGRAM = fileURLToPath(new URL('run.ts', import.meta.url));
/** A case is killed after this much processor time. A year takes about a minute. */
const CPU_SECONDS_MAX = 400;
const SEEDS = [1, 3, 4];
/** Loading and warming up the code takes about as long as a story. */
const STORIES_PER_PROCESS = 14;

const batches = Map.groupBy(Object.keys(STORIES), (_, at) => Math.floor(at / STORIES_PER_PROCESS));

async function run(signal: AbortSignal, ...options) {
  const limited = `ulimit -t ${CPU_SECONDS_MAX} && exec "$0" "$@"`;
  const child = spawn('sh', ['-c', limited, process.execPath, PROGRAM, ...options], {
    stdio: ['ignore', 'pipe', 'inherit'],
    signal,
  });
  const [output] = await Promise.all([text(child.stdout), once(child, 'close')]);
  return { exitCode: child.exitCode, output };
}

test.concurrent.for([
  ...[...batches.values()].map((names) => `--story=${names.join()}`),
  ...sampleOf(SEEDS, 1).map((seed) => `--seed=${seed}`),
])('a club gets through %s', async (option, { signal }) => {
  const { exitCode, output } = await run(signal, option);
  expect(exitCode, output).toBe(0);
});

test.concurrent('ticks and status panels are true under faults', async ({ signal }) => {
  const { exitCode, output } = await run(signal, '--claims=all', '--seed=1');
  expect(exitCode, output).toBe(0);
});

test.concurrent.for(
  sampleOf(
    [
      ['guessed-tick', 'three', /as delivered, and no other disk has it/],
      ['early-receipt', 'pair', /as delivered, and no other disk has it/],
      ['counted-quorum', 'restored', /shows “led.*but a text stays pending/],
    ],
    1,
  ),
)('the checker of claims finds the mutant %s', async ([mutant, group, violation], { signal }) => {
  const { output } = await run(signal, `--claims=${group}`, `--mutant=${mutant}`, '--seed=1');
  expect(output).toMatch(violation);
});
