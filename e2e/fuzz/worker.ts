/**
 * The fuzz worker process. It records each input's index before running it, so that run.ts can identify the one that
 * crashed or hung it. The worker shrinks and reports exceptions itself.
 */
import { openSync, writeSync } from 'node:fs';
import { inputAt, addToCorpus, loadCorpus, serialiseInput, parseCorpusLine } from './corpus.ts';
import type { FuzzInput, FuzzTarget } from './fuzz-target.ts';
import { type FuzzTargetName, fuzzTargets } from './registry.ts';
import { FAILURE_EXIT_CODE, type FuzzJob, PROGRESS_RECORD_BYTES } from './job.ts';
import { shrink } from './shrink.ts';

/** Time limit for shrinking, since a developer is waiting. */
const SHRINKING = { tries: 20_000, limitMs: 20_000 };

/** Resident memory limit in bytes, and the number of inputs between checks. */
const MEMORY_BYTES_MAX = 2 ** 30;
const MEMORY_EVERY = 4_096;

/** CPU time of this target's slowest input, milliseconds. */
let slowestMs = 0;

const job = JSON.parse(process.argv[2] ?? '') as FuzzJob;
const note = openSync(job.note, 'w');
const noted = new Float64Array(PROGRESS_RECORD_BYTES / Float64Array.BYTES_PER_ELEMENT);
process.exitCode = job.only === null ? await runAll() : await runOne(job.only);

async function runOne(line: string): Promise<number> {
  const [name] = job.kinds;
  if (name === undefined) return 0;
  const kind = await fuzzTargets[name]();
  return (await failureOf(kind, parseCorpusLine(line))) === null ? 0 : FAILURE_EXIT_CODE;
}

async function runAll(): Promise<number> {
  let failed = false;
  for (const [index, name] of job.kinds.entries()) {
    noted[0] = index;
    const kind = await fuzzTargets[name]();
    const runs = job.runs ?? Math.ceil(job.share * kind.shortRuns);
    if (job.runs === null && runs === 0) continue;
    const failure = await runKind(name, kind, runs);
    if (failure === null) continue;
    failed = true;
    await report(name, kind, failure);
  }
  return failed ? FAILURE_EXIT_CODE : 0;
}

interface Failure {
  readonly input: FuzzInput;
  readonly why: string;
}

/** Runs the corpus and `runs` random inputs, up to the first failure. */
async function runKind(
  name: FuzzTargetName,
  kind: FuzzTarget,
  runs: number,
): Promise<Failure | null> {
  const kept = loadCorpus(name);
  const begin = performance.now();
  let failure: Failure | null = null;
  let done = 0;
  slowestMs = 0;
  for (; done < kept.length + runs && failure === null; done++) {
    noted[1] = done;
    const input = inputAt(kind, kept, job.seed, done);
    const why = (await failureOf(kind, input)) ?? (done % MEMORY_EVERY === 0 ? growth() : null);
    if (why !== null) failure = { input, why };
  }
  const rate = Math.round((done / (performance.now() - begin)) * 1_000).toLocaleString('en');
  const slowest = `slowest ${Math.ceil(slowestMs)} ms`;
  console.log(`${name.padEnd(12)} ${done} inputs, ${rate} a second, ${slowest}, seed ${job.seed}`);
  return failure;
}

function growth(): string | null {
  // Thousands of closed databases that await garbage collection also delay the exit.
  globalThis.gc?.();
  const bytes = process.memoryUsage.rss();
  return bytes > MEMORY_BYTES_MAX ? `the process has grown to ${bytes} bytes` : null;
}

/** Runs one input and returns the failure, or null. */
async function failureOf(kind: FuzzTarget, input: FuzzInput): Promise<string | null> {
  noted[2] = (noted[2] ?? 0) + 1;
  writeSync(note, noted, 0, PROGRESS_RECORD_BYTES, 0);
  // The machine is shared, so measure CPU time, and report only inputs that are slow on every run.
  let ms = 0;
  for (let look = 0; look < 4; look++) {
    const begin = process.cpuUsage();
    try {
      const checked = kind.check(input);
      if (checked !== undefined) await checked;
    } catch (error) {
      return (error as Error).stack ?? String(error);
    }
    const { user, system } = process.cpuUsage(begin);
    ms = (user + system) / 1_000;
    slowestMs = Math.max(slowestMs, ms);
    if (ms <= kind.limitMs) return null;
  }
  return `takes ${Math.round(ms)} ms`;
}

async function report(
  name: FuzzTargetName,
  kind: FuzzTarget,
  { input, why }: Failure,
): Promise<void> {
  const fails = async (smaller: FuzzInput): Promise<boolean> =>
    (await failureOf(kind, smaller)) !== null;
  const smallest = await shrink(input, fails, SHRINKING);
  const reason = (await failureOf(kind, smallest)) ?? why;
  console.log(`FAILED ${name}: ${reason}\n${serialiseInput(smallest)}`);
  if (job.keep) addToCorpus(name, smallest, reason);
}
