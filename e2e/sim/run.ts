/**
 * `npm run sim`: runs simulator schedules and prints a summary. On failure it prints the seed, its options, the
 * minimised operations and the replay command, and exits with 1. The invariants live in shared/sim.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { mayRefuseFatally } from '../../main/peer/services/refusal-handler.ts';
import type { TraceEvent } from '../../shared/trace/events.ts';
import { type CoreUnderTest, realCore } from '../../shared/sim/core-under-test.ts';
import { addCoverage, Coverage } from '../../shared/sim/coverage.ts';
import { minimize } from '../../shared/sim/minimize.ts';
import { type Operation, describeOperation } from '../../shared/sim/operations.ts';
import {
  type SimOptions,
  describeOptions,
  drawOptions,
  withByzantinePeer,
  withCapacity,
  withLearners,
  withMail,
} from '../../shared/sim/options.ts';
import { type RunOverrides, type RunOutcome, runSchedule } from '../../shared/sim/simulator.ts';
import { mutants } from '../../shared/sim/mutants/index.ts';
import { recorded } from '../../shared/sim/workload.ts';
import { buildIfStale } from '../../scripts/build.mjs';
import { oneOf, positiveNumber, readOptions, wholeNumber } from '../../scripts/lib/options.mjs';
import { HANGS_USAGE, runHangSeeds } from './hangs.ts';
import { RECOVERY_USAGE, runRecoverySeeds } from './recovery.ts';
import { regressionSeeds } from './regression-seeds.ts';
import { writeRecording } from './recording-page.ts';
import { ROOM_FLAGS, ROOM_USAGE, runRooms } from './room.ts';
import { runUntilKilled } from './mutants.ts';

/** Schedules of a quick run: a few seconds. */
const QUICK_RUNS = 300;
/** Default number of schedules: under a minute. */
const DEFAULT_RUNS = 2_000;

const USAGE = `npm run sim -- [options]
  --seed=N         first seed; random without it
  --runs=N         number of schedules, seeds N, N+1, … (default ${DEFAULT_RUNS})
  --quick          ${QUICK_RUNS} schedules
  --minutes=N      goes on for N minutes instead
  --steps=N        events before everything is healed (default 1000)
  --peers=N        peers at the start, instead of what the seed says
  --liars          one machine in each schedule has a hostile program
  --mail           with a mailbox that loses, repeats and forges, in groups that may rarely meet
  --learners       with learners that freeze and are erased
  --slow           on a network with little capacity, until everything is healed
  --log=short|full prints the operations, or every event, of the first schedule
  --open           shows the first schedule in the playground, frame by frame
  --replay=FILE    runs a case stored by --store
  --store=FILE     stores the minimised case of the first failure
  --keep-going     goes on after a failure
  --skip-kept      leaves out the regression seeds, with which a run begins
  --variants       hunts cores that were broken on purpose; each must be caught

${HANGS_USAGE}
${RECOVERY_USAGE}
${ROOM_USAGE}`;

const core: CoreUnderTest = { ...realCore, mayStop: mayRefuseFatally };

/** A saved run, replayable without its seed. */
interface Case {
  readonly options: SimOptions;
  readonly operations: readonly Operation[];
  readonly healAt: number | undefined;
}

const { values: flags } = readOptions({
  options: {
    seed: { type: 'string' },
    runs: { type: 'string' },
    quick: { type: 'boolean', default: false },
    minutes: { type: 'string' },
    steps: { type: 'string', default: '1000' },
    peers: { type: 'string' },
    liars: { type: 'boolean', default: false },
    mail: { type: 'boolean', default: false },
    learners: { type: 'boolean', default: false },
    slow: { type: 'boolean', default: false },
    hangs: { type: 'boolean', default: false },
    recovery: { type: 'boolean', default: false },
    room: { type: 'boolean', default: false },
    ...ROOM_FLAGS,
    log: { type: 'string' },
    open: { type: 'boolean', default: false },
    replay: { type: 'string' },
    store: { type: 'string' },
    'keep-going': { type: 'boolean', default: false },
    'skip-kept': { type: 'boolean', default: false },
    variants: { type: 'boolean', default: false },
    help: { type: 'boolean', default: false },
  },
});

const seedAskedFor = flags.seed === undefined ? null : wholeNumber('seed', flags.seed, { min: 0 });
const defaultRuns = flags.room || flags.hangs ? 1 : DEFAULT_RUNS;
const runs = flags.quick ? QUICK_RUNS : wholeNumber('runs', flags.runs ?? String(defaultRuns));
const minutes = flags.minutes === undefined ? null : positiveNumber('minutes', flags.minutes);
const steps = wholeNumber('steps', flags.steps);
const peers = flags.peers === undefined ? null : wholeNumber('peers', flags.peers);
const log = flags.log === undefined ? null : oneOf('log', flags.log, ['short', 'full']);

if (flags.open) await buildIfStale(['playground']);
process.exitCode = flags.variants ? await runVariants() : main();

function main(): number {
  if (flags.help) {
    console.log(USAGE);
    return 0;
  }
  if (flags.room) return runRooms(flags, firstSeed(), runs, printing());
  if (flags.hangs)
    return runHangSeeds({ first: firstSeed(), runs, peers: peers ?? undefined }, printing());
  if (flags.recovery)
    return runRecoverySeeds({
      first: firstSeed(),
      runs,
      isLogged: log !== null,
      keepsGoing: flags['keep-going'],
    });
  if (flags.liars && (flags.mail || flags.learners || flags.slow)) {
    console.error('--liars can not be combined with --mail, --learners or --slow.');
    return 2;
  }
  if (flags.replay !== undefined) return replay(flags.replay);
  if (log !== null || flags.open) return runOne(firstSeed());
  return runMany(firstSeed());
}

function firstSeed(): number {
  return seedAskedFor ?? Math.floor(Math.random() * 2 ** 31);
}

function optionsOf(seed: number): SimOptions {
  const drawn = drawOptions(seed, steps);
  const ids = Array.from({ length: peers ?? 0 }, (_, i) => i + 1);
  const sized = peers === null ? drawn : { ...drawn, ids };
  const options = flags.slow ? withCapacity(sized) : sized;
  if (flags.liars) return withByzantinePeer(options);
  const mailed = flags.mail ? withMail(options) : options;
  return flags.learners ? withLearners(mailed) : mailed;
}

function replayCommand(seed: number): string {
  const size = peers === null ? '' : ` --peers=${peers}`;
  const modes = (['liars', 'mail', 'learners', 'slow'] as const).filter((mode) => flags[mode]);
  return `npm run sim -- --seed=${seed} --steps=${steps}${size}${modes.map((mode) => ` --${mode}`).join('')}`;
}

/** One schedule, printed as it goes. */
function runOne(seed: number): number {
  const options = optionsOf(seed);
  console.log(`seed ${seed}\n${describeOptions(options)}`);
  return show(`seed ${seed}`, options, {});
}

/** Runs a schedule with the requested output options. */
function show(name: string, options: SimOptions, settings: RunOverrides): number {
  const facts: TraceEvent[] = [];
  const watching = flags.open ? { onTrace: (fact: TraceEvent): void => void facts.push(fact) } : {};
  const outcome = runSchedule(core, options, { ...settings, ...printing(), ...watching });
  if (flags.open) {
    const { at, failure } = outcome;
    const text = failure === null ? 'passed' : `${failure.rule}: ${failure.message}`;
    const page = writeRecording(name, [...facts, { kind: 'notes', at, text }]);
    console.log(`Open this file in a browser:\n${page}`);
  }
  return conclude(outcome);
}

function printing(): { log?: (line: string) => void } {
  return log === 'full' ? { log: (line) => console.log(line) } : {};
}

function conclude(outcome: RunOutcome): number {
  if (log === 'short') {
    for (const operation of outcome.operations) console.log(describeOperation(operation));
  }
  console.log(`${outcome.steps} events, ${outcome.at.toFixed(0)} ms, ${coverageLine(outcome)}`);
  if (outcome.failure === null) {
    console.log('passed');
    return 0;
  }
  for (const state of outcome.states) console.log(state);
  console.log(`FAILED ${outcome.failure.rule}: ${outcome.failure.message}`);
  return 1;
}

function coverageLine({ coverage }: Pick<RunOutcome, 'coverage'>): string {
  return Object.entries(coverage)
    .map(([name, count]) => `${name} ${count}`)
    .join(', ');
}

function replay(file: string): number {
  const { options, operations, healAt } = JSON.parse(readFileSync(file, 'utf8')) as Case;
  console.log(describeOptions(options));
  return show(basename(file), options, { source: recorded(operations), healAt });
}

/** Totals over many runs. */
interface Tally {
  readonly startedAt: number;
  readonly coverage: Coverage;
  done: number;
  events: number;
  failed: number;
}

/** Runs the regression seeds, then new ones, and prints a summary line. */
function runMany(first: number): number {
  const tally: Tally = {
    startedAt: performance.now(),
    coverage: new Coverage(),
    done: 0,
    events: 0,
    failed: 0,
  };
  const shouldContinue = (): boolean => tally.failed === 0 || flags['keep-going'];
  const kept = flags['skip-kept'] ? [] : regressionSeeds;
  for (const seed of kept) if (shouldContinue()) runSeed(seed, tally);
  const before = tally.done;
  let reportAt = tally.startedAt + 60_000;
  for (let seed = first; shouldContinue(); seed++) {
    const now = performance.now();
    if (
      minutes === null ? tally.done - before >= runs : now - tally.startedAt >= minutes * 60_000
    ) {
      break;
    }
    runSeed(seed, tally);
    if (now < reportAt) continue;
    reportAt += 60_000;
    console.log(`${tally.done} schedules, ${tally.failed} failed, next seed ${seed + 1}`);
  }
  return sumUp(first, tally);
}

function runSeed(seed: number, tally: Tally): void {
  const outcome = runSchedule(core, optionsOf(seed));
  count(outcome, tally);
  if (outcome.failure !== null) reportFailure(seed, outcome);
}

function count(outcome: RunOutcome, tally: Tally): void {
  tally.done++;
  tally.events += outcome.steps;
  if (outcome.failure !== null) tally.failed++;
  addCoverage(tally.coverage, outcome.coverage);
}

function sumUp(first: number, { startedAt, coverage, done, events, failed }: Tally): number {
  const seconds = (performance.now() - startedAt) / 1_000;
  const perMinute = ((done / seconds) * 60).toFixed(0);
  const perEvent = ((seconds * 1e6) / Math.max(1, events)).toFixed(1);
  console.log(`first seed ${first}, ${done} schedules, ${events} events, ${failed} failed`);
  console.log(`${perMinute} schedules a minute, ${perEvent} µs an event`);
  console.log(coverageLine({ coverage }));
  return failed > 0 ? 1 : 0;
}

/** Runs the simulator on each of its mutants; fails if one survives its schedule budget. */
async function runVariants(): Promise<number> {
  let hunted = 0;
  let missed = 0;
  for (const variant of mutants) {
    const { name, script, scheduleBudget } = variant;
    if (scheduleBudget === null) {
      console.log(`${name.padEnd(42)} by its script alone: ${script}`);
      continue;
    }
    hunted++;
    const caught = await runUntilKilled(variant, scheduleBudget);
    if (caught === null) missed++;
    const what =
      caught === null
        ? `NOT CAUGHT within ${scheduleBudget}`
        : `schedule ${caught.schedules}: ${caught.failure.rule}`;
    console.log(`${name.padEnd(42)} ${what}`);
  }
  console.log(`${hunted - missed} of ${hunted} broken cores caught`);
  return missed > 0 ? 1 : 0;
}

function describeFailure({ failure }: RunOutcome): string {
  return `${failure?.rule}: ${failure?.message}`;
}

function reportFailure(seed: number, outcome: RunOutcome): void {
  const options = optionsOf(seed);
  console.log(`FAILED seed ${seed}: ${describeFailure(outcome)}`);
  if (flags['keep-going']) {
    console.log(`  ${replayCommand(seed)} --open`);
    return;
  }
  console.log(describeOptions(options));
  const small = minimize(core, options, outcome);
  console.log(
    `minimised from ${outcome.operations.length} to ${small.operations.length} operations:`,
  );
  for (const operation of small.operations) console.log(describeOperation(operation));
  console.log(`everything healed at ${small.healAt ?? 'the end'}`);
  for (const state of small.states) console.log(state);
  console.log(`then ${small.failure.rule}: ${small.failure.message}`);
  if (flags.store !== undefined) {
    const { operations, healAt } = small;
    const stored: Case = { options: small.options, operations, healAt };
    writeFileSync(flags.store, `${JSON.stringify(stored)}\n`);
  }
  console.log(`replay: ${replayCommand(seed)} --log=full`);
  console.log(`see it: ${replayCommand(seed)} --open`);
  console.log('keep it: add the seed to e2e/sim/regression-seeds.ts');
}
