/** The year replaces its process's clocks and platform, so each case runs in a process of its own. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, writeFileSync } from 'node:fs';
import { constants, setPriority } from 'node:os';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { expect, test, vi } from 'vitest';
import { POLL } from '../setup/poll.ts';
import { STORIES } from './stories.ts';

const PROGRAM = fileURLToPath(new URL('run.ts', import.meta.url));
/** A case is killed after this much processor time. A year takes about a minute. */
const CPU_SECONDS_MAX = 400;
const SEEDS = [1, 3, 4];
/** Loading and warming up the code takes about as long as a story. */
const STORIES_PER_PROCESS = 5;

const batches = Map.groupBy(Object.keys(STORIES), (_, at) => Math.floor(at / STORIES_PER_PROCESS));

/** Linux shares the cores among sessions first, so the process must lead a session of its own. */
async function yieldToAllOthers(pid: number): Promise<void> {
  const lowest = constants.priority.PRIORITY_LOW;
  setPriority(pid, lowest);
  const session = `/proc/${pid}/autogroup`;
  // Without root, the kernel takes only one such write in 100 ms.
  await vi.waitFor(() => {
    if (existsSync(session)) writeFileSync(session, String(lowest));
  }, POLL);
}

async function run(signal: AbortSignal, ...options) {
  const limited = `ulimit -t ${CPU_SECONDS_MAX} && exec "$0" "$@"`;
  const child = spawn('sh', ['-c', limited, process.execPath, PROGRAM, ...options], {
    stdio: ['ignore', 'pipe', 'inherit'],
    detached: true,
    signal,
  });
  const [output] = await Promise.all([
    text(child.stdout),
    once(child, 'close'),
    yieldToAllOthers(child.pid),
  ]);
  return { exitCode: child.exitCode, output };
}

test.concurrent.for([
  ...[...batches.values()].map((names) => `--story=${names.join()}`),
  ...SEEDS.map((seed) => `--seed=${seed}`),
])('a club gets through %s', async (option, { signal }) => {
  const { exitCode, output } = await run(signal, option);
  expect(exitCode, output).toBe(0);
});

test.concurrent('ticks and status panels are true under faults', async ({ signal }) => {
  const { exitCode, output } = await run(signal, '--claims=all', '--seed=1');
  expect(exitCode, output).toBe(0);
});

test.concurrent.for([
  ['guessed-tick', 'three', /as delivered, and no other disk has it/],
  ['early-receipt', 'pair', /as delivered, and no other disk has it/],
  ['counted-quorum', 'restored', /shows “led.*but a text stays pending/],
])('the checker of claims finds the mutant %s', async ([mutant, group, violation], { signal }) => {
  const { output } = await run(signal, `--claims=${group}`, `--mutant=${mutant}`, '--seed=1');
  expect(output).toMatch(violation);
});
