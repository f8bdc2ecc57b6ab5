/**
 * `npm test`, and with `--long` `npm run test:long`: sets up, builds, and runs the suite's tiers, continuing
 * after a failed tier. Finally prints the slowest files, each skipped, flaky or failed test, each tier's duration and processor time, and the total
 * `N passed, N failed`. `--tier NAME`, once or several times, runs only those tiers. `--all` runs all the volume
 * instead of the commit's sample, and with `--forbid-skips` a skipped test is a failure.
 */
import { describeSlowest } from './lib/file-times.mjs';
import { targets } from './lib/freshness.mjs';
import { ProcessorTime } from './lib/linux/processor-time.mjs';
import { oneOf, readOptions } from './lib/options.mjs';
import { capture } from './lib/processes.mjs';
import { describeFailure } from './lib/report.mjs';
import { describeSkipped } from './lib/skipped-tests.mjs';
import { runScript, secondsSince } from './lib/terminal.mjs';
import { lanesOf, tiers, wantedBy } from './lib/tiers.mjs';
import { buildIfStale } from './build.mjs';
import { setUp } from './set-up.mjs';

runScript(async () => {
  const { values } = readOptions({
    options: {
      long: { type: 'boolean', default: false },
      all: { type: 'boolean', default: false },
      tier: { type: 'string', multiple: true },
      'forbid-skips': { type: 'boolean', default: false },
    },
  });
  const suite = values.long ? 'long' : 'short';
  const wanted = values.tier?.map((name) => oneOf('tier', name, lanesOf[suite].flat()));
  const lanes = lanesOf[suite].map((lane) => lane.filter((name) => wanted?.includes(name) ?? true));
  await setUp({ ...wantedBy(suite), meanwhile: () => buildIfStale(targets) });
  process.env['LOCKSTEP_SAMPLE'] = values.all
    ? ''
    : process.env['LOCKSTEP_SAMPLE'] || (await commitHash());
  /** @type {string[]} */
  const lines = [];
  /** @type {string[]} */
  const failures = [];
  /** @type {string[]} */
  const flaky = [];
  /** @type {import('./lib/file-times.mjs').FileTime[]} */
  const times = [];
  /** @type {import('./lib/skipped-tests.mjs').SkippedTest[]} */
  const skipped = [];
  let passed = 0;
  const run = async (/** @type {import('./lib/tiers.mjs').TierName} */ name) => {
    const begin = performance.now();
    const used = new ProcessorTime();
    const outcome = await tiers[name]({ suite, args: [], onStart: (pid) => used.watch(pid) });
    const seconds = used.stop();
    passed += outcome.passed;
    skipped.push(...outcome.skipped);
    times.push(...outcome.times);
    failures.push(...outcome.failures.map((failure) => `${name}: ${describeFailure(failure)}`));
    flaky.push(...outcome.flaky.map((failure) => `${name}: ${describeFailure(failure)}`));
    const result = outcome.code === 0 ? 'ok' : outcome.code === 124 ? 'TOOK TOO LONG' : 'FAILED';
    lines.push(
      `${name.padEnd(12)} ${result.padEnd(14)} ${String(outcome.passed).padStart(5)} passed ` +
        `${String(outcome.failures.length).padStart(3)} failed ${secondsSince(begin).padStart(7)} s` +
        (seconds === null ? '' : ` ${String(seconds).padStart(6)} s of processor time`),
    );
    console.log(`━━ ${name}: ${result} ━━`);
  };
  await Promise.all(
    lanes.map(async (lane) => {
      for (const name of lane) await run(name);
    }),
  );
  console.log(`\n${describeSlowest(times)}`);
  if (skipped.length > 0) console.log(`\n${describeSkipped(skipped)}`);
  if (skipped.length > 0 && values['forbid-skips']) failures.push('No test may be skipped here.');
  if (flaky.length > 0)
    console.log(`\nFlaky (failed, then passed alone):\n\n${flaky.join('\n\n')}`);
  if (failures.length > 0) console.log(`\nFailed:\n\n${failures.join('\n\n')}`);
  console.log(`\n${lines.join('\n')}\n`);
  if (values.long && !values.all)
    console.log(`Sample: LOCKSTEP_SAMPLE=${process.env['LOCKSTEP_SAMPLE']}`);
  if (skipped.length > 0) console.log(`${skipped.length} tests were skipped.`);
  if (process.env['CI']) console.log(`Flaky tests: ${flaky.length}`);
  // Often only the end of a log is shown.
  for (const failure of failures) console.log(`Failed: ${failure.split('\n', 1)[0]}`);
  console.log(`${passed} passed, ${failures.length} failed`);
  return failures.length === 0 ? 0 : 1;
});

/** A copy without git always runs the same sample. */
async function commitHash() {
  const { code, stdout } = await capture('git', ['rev-parse', '--short=9', 'HEAD']);
  return code === 0 ? stdout.trim() : '0';
}
