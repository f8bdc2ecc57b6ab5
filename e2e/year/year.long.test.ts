/** The year replaces its process's clocks and platform, so each case runs in a process of its own. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test, vi } from 'vitest';
import { STORIES } from './stories.ts';

// A year takes over a minute of a core that it shares with real peers.
vi.setConfig({ testTimeout: 400_000 });

const PROGRAM = fileURLToPath(new URL('run.ts', import.meta.url));
const SEEDS = [1, 3, 4];
/** Loading and warming up the code takes about as long as a story. */
const STORIES_PER_PROCESS = 5;

const batches = Map.groupBy(Object.keys(STORIES), (_, at) => Math.floor(at / STORIES_PER_PROCESS));

async function run(...options) {
  const child = spawn(process.execPath, [PROGRAM, ...options], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  onTestFinished(() => void child.kill());
  const [output] = await Promise.all([text(child.stdout), once(child, 'close')]);
  return { exitCode: child.exitCode, output };
}

test.each([
  ...[...batches.values()].map((names) => `--story=${names.join()}`),
  ...SEEDS.map((seed) => `--seed=${seed}`),
])('a club gets through %s', async (option) => {
  const { exitCode, output } = await run(option);
  expect(exitCode, output).toBe(0);
});

test('ticks and status panels are true under faults', async () => {
  const { exitCode, output } = await run('--claims=all', '--seed=1');
  expect(exitCode, output).toBe(0);
});

test.each([
  ['guessed-tick', 'three', /as delivered, and no other disk has it/],
  ['early-receipt', 'pair', /as delivered, and no other disk has it/],
  ['counted-quorum', 'restored', /shows “led.*but a text stays pending/],
])('the checker of claims finds the mutant %s', async (mutant, group, violation) => {
  const { output } = await run(`--claims=${group}`, `--mutant=${mutant}`, '--seed=1');
  expect(output).toMatch(violation);
});
