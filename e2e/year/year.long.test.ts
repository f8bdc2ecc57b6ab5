/** The year replaces its process's clocks and platform, so each case runs in a process of its own. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, writeFileSync } from 'node:fs';
import { constants, setPriority } from 'node:os';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { STORIES } from './stories.ts';

const PROGRAM = fileURLToPath(new URL('run.ts', import.meta.url));
const SEEDS = [1, 3, 4];
/** Loading and warming up the code takes about as long as a story. */
const STORIES_PER_PROCESS = 5;

const batches = Map.groupBy(Object.keys(STORIES), (_, at) => Math.floor(at / STORIES_PER_PROCESS));

/** Linux shares the cores among sessions first, so the process must lead a session of its own. */
function yieldToAllOthers(pid: number): void {
  const lowest = constants.priority.PRIORITY_LOW;
  setPriority(pid, lowest);
  const session = `/proc/${pid}/autogroup`;
  if (existsSync(session)) writeFileSync(session, String(lowest));
}

async function run(signal: AbortSignal, ...options) {
  const child = spawn(process.execPath, [PROGRAM, ...options], {
    stdio: ['ignore', 'pipe', 'inherit'],
    detached: true,
    signal,
  });
  yieldToAllOthers(child.pid);
  const [output] = await Promise.all([text(child.stdout), once(child, 'close')]);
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
