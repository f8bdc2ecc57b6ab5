/**
 * `npm run fuzz`: feeds mutated untrusted input to the product, the regression corpus first. Prints the count and the
 * seed; on failure, prints the shrunk input and exits with 1. Inputs run in a worker process because they may crash or
 * hang it.
 */
import { spawn } from 'node:child_process';
import { closeSync, mkdtempSync, openSync, readSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { oneOf, readOptions, wholeNumber } from '../../scripts/lib/options.mjs';
import { processorMsOf } from '../usage.ts';
import { FAILURE_EXIT_CODE, type FuzzJob, PROGRESS_RECORD_BYTES } from './job.ts';
import { inputAt, addToCorpus, loadCorpus, serialiseInput } from './corpus.ts';
import type { FuzzInput } from './fuzz-target.ts';
import { fuzzTargetNames, fuzzTargets } from './registry.ts';
import { shrink } from './shrink.ts';

const USAGE = `npm run fuzz -- [options]
  --kind=KIND   one of ${fuzzTargetNames.join(', ')}; all without it
  --runs=N      random inputs of each kind; without it a short run of a second or so
  --quick       a fifth of that short run
  --seed=S      the first of them; random without it
  --keep        adds a failing input to e2e/fuzz/kept, with which every run begins
`;

/** CPU time for one step after which a worker counts as hung. The first step includes its start-up. */
const HANGS_MS = 20_000;
/** The same limit while shrinking an input that crashed or hung a worker. */
const HANGS_AGAIN_MS = 3_000;
/** A blocked worker uses no CPU, so it also counts as hung after this multiple of the limit in wall time. */
const WAITS = 30;
const SHRINKING = { tries: 300, limitMs: 60_000 };

/** Heap limit, MiB: no input needs more. */
const HEAP_MIB = 1_024;

const { values: flags } = readOptions({
  options: {
    kind: { type: 'string' },
    runs: { type: 'string' },
    quick: { type: 'boolean', default: false },
    seed: { type: 'string' },
    keep: { type: 'boolean', default: false },
    help: { type: 'boolean', default: false },
  },
});

const folder = mkdtempSync(join(tmpdir(), 'lockstep-fuzz-'));
const job: FuzzJob = {
  kinds: flags.kind === undefined ? fuzzTargetNames : [oneOf('kind', flags.kind, fuzzTargetNames)],
  runs: flags.runs === undefined ? null : wholeNumber('runs', flags.runs, { min: 0 }),
  seed: flags.seed === undefined ? randomSeed() : wholeNumber('seed', flags.seed, { min: 0 }),
  share: flags.quick ? 0.2 : 1,
  keep: flags.keep,
  note: join(folder, 'note'),
  only: null,
};
if (flags.help) console.log(USAGE);
else process.exitCode = await main();
rmSync(folder, { recursive: true });

async function main(): Promise<number> {
  const ending = await runWorker(job, HANGS_MS);
  if (ending === 'passed') return 0;
  if (ending !== 'reported') await reportEnd(ending);
  return 1;
}

function randomSeed(): number {
  return Math.floor(Math.random() * 2 ** 31);
}

/** Runs a worker until it exits or hangs; returns `passed`, `reported`, or how it died. */
async function runWorker(work: FuzzJob, hangsMs: number): Promise<string> {
  const worker = spawn(
    process.execPath,
    ['--expose-gc', `--max-old-space-size=${HEAP_MIB}`, workerFile(), JSON.stringify(work)],
    { stdio: ['ignore', 'inherit', work.only === null ? 'inherit' : 'ignore'] },
  );
  let hangs = false;
  let seen = '';
  let since = { passedMs: performance.now(), usedMs: 0 };
  const watch = setInterval(() => {
    const now = { passedMs: performance.now(), usedMs: usedMs(worker.pid) };
    const step = noted(work.note).join();
    if (step !== seen) since = now;
    seen = step;
    const used = now.usedMs - since.usedMs;
    if (used < hangsMs && now.passedMs - since.passedMs < WAITS * hangsMs) return;
    hangs = true;
    worker.kill('SIGKILL');
  }, 200);
  const [code, signal] = await new Promise<[number | null, string | null]>((resolve) => {
    worker.once('exit', (...how) => resolve(how));
  });
  clearInterval(watch);
  if (hangs) return `the process hung for ${hangsMs / 1_000} s`;
  if (code === 0) return 'passed';
  return code === FAILURE_EXIT_CODE
    ? 'reported'
    : `the process died with ${signal ?? `code ${code}`}`;
}

/** CPU time of a process, milliseconds. Falls back to wall time outside Linux. */
function usedMs(pid: number | undefined): number {
  const used = processorMsOf(pid ?? 0);
  return Number.isNaN(used) ? performance.now() : used;
}

function workerFile(): string {
  return fileURLToPath(new URL('worker.ts', import.meta.url));
}

/** The target index and input index that the worker ran last. */
function noted(file: string): Float64Array {
  const note = new Float64Array(PROGRESS_RECORD_BYTES / Float64Array.BYTES_PER_ELEMENT);
  try {
    const fd = openSync(file, 'r');
    readSync(fd, note, 0, PROGRESS_RECORD_BYTES, 0);
    closeSync(fd);
  } catch {
    // The worker has not started an input yet.
  }
  return note;
}

/** Finds the input that crashed the worker, and shrinks it. */
async function reportEnd(why: string): Promise<void> {
  const [index = 0, at = 0] = noted(job.note);
  const name = job.kinds[index] ?? 'messages';
  const kind = await fuzzTargets[name]();
  const input = inputAt(kind, loadCorpus(name), job.seed, at);
  const fails = async (smaller: FuzzInput): Promise<boolean> => {
    const ending = await runWorker(
      { ...job, kinds: [name], only: serialiseInput(smaller) },
      HANGS_AGAIN_MS,
    );
    return ending !== 'passed' && ending !== 'reported';
  };
  console.log(`FAILED ${name}: ${why}. Looking for a smaller input.`);
  const smallest = await shrink(input, fails, SHRINKING);
  console.log(serialiseInput(smallest));
  if (job.keep) addToCorpus(name, smallest, why);
}
