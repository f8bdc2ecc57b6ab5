/** `npm run year`: runs seeded years of a club, or stories. A failure prints its events and the replay command, and the exit code is 1. */
import { randomInt } from 'node:crypto';
import {
  oneOf,
  positiveNumber,
  readOptions,
  refuse,
  wholeNumber,
} from '../../scripts/lib/options.mjs';
import { GROUPS, MUTANT_NAMES } from './claims/plans.ts';
import { FAULTS } from './cuts/faults.ts';
import { STORIES } from './stories.ts';
import type { Outcome } from './year.ts';

const USAGE = `npm run year -- [options]
  --seed N       first seed; random without it, and 1 for a story
  --years N      number of years, seeds N, N+1, … (default 1)
  --minutes N    goes on for N minutes instead
  --story A,B    runs stories of e2e/year/stories.ts, or "all", in place of drawn events
  --claims A,B   runs faults on groups of e2e/year/claims/plans.ts, or "all", and checks their ticks and status panels
  --mutant NAME  with --claims: adds a bug that the checker must find: ${MUTANT_NAMES.join(', ')}
  --cuts [TAP…]  kills the app after each effect of these taps of e2e/year/cuts/taps/, or of all: text, text@server or @server
                 with --mutant NAME of e2e/year/cuts/mutants.ts: adds that bug, and cuts the tap that shows it
  --faults A,B   with --cuts: all cuts under these faults, of ${FAULTS.join(', ')}; or "none"
                 without it, all cuts without a fault, and a few under faults that --seed draws (default 1)
  --only N       with --cuts: checks only cut N
  --log          prints the peers' logs, and each device's status after each visit`;

const text = { type: 'string' } as const;
const flag = { type: 'boolean', default: false } as const;
const { positionals, values } = readOptions({
  allowPositionals: true,
  options: {
    seed: text,
    years: text,
    minutes: text,
    story: text,
    claims: text,
    mutant: text,
    cuts: flag,
    faults: text,
    only: text,
    log: flag,
    help: flag,
  },
});
if (values.help) {
  console.log(USAGE);
  process.exit(0);
}
if (values.cuts) {
  const only = values.only === undefined ? null : wholeNumber('only', values.only, { min: 0 });
  const seed = wholeNumber('seed', values.seed ?? '1', { min: 0 });
  let faults =
    values.faults === 'none'
      ? []
      : values.faults?.split(',').map((name) => oneOf('faults', name, FAULTS));
  await import('../host/register.ts');
  const { runCuts } = await import('./cuts/run.ts');
  if (values.mutant !== undefined) {
    const { CUT_MUTANTS } = await import('./cuts/mutants.ts');
    const chosen = CUT_MUTANTS[oneOf('mutant', values.mutant, Object.keys(CUT_MUTANTS))];
    chosen?.apply();
    faults ??= [...(chosen?.faults ?? [])];
    if (chosen !== undefined && positionals.length === 0) positionals.push(chosen.tap);
  }
  const exitCode = await runCuts(positionals, faults ?? (only === null ? seed : []), {
    isLogged: values.log,
    only,
  });
  await new Promise((resolve) => void process.stdout.write('', resolve));
  process.exit(exitCode);
}
if (positionals.length > 0 || (values.only ?? values.faults) !== undefined)
  refuse('Taps, --faults and --only need --cuts.');
const stories =
  values.story?.split(',').map((name) => oneOf('story', name, ['all', ...Object.keys(STORIES)])) ??
  null;
const groups =
  values.claims?.split(',').map((name) => oneOf('claims', name, ['all', ...Object.keys(GROUPS)])) ??
  null;
const mutant = values.mutant === undefined ? null : oneOf('mutant', values.mutant, MUTANT_NAMES);
const firstSeed = wholeNumber(
  'seed',
  values.seed ?? String(stories === null ? randomInt(1e9) : 1),
  {
    min: 0,
  },
);
const years = wholeNumber('years', values.years ?? '1');
const seconds =
  values.minutes === undefined ? null : 60 * positiveNumber('minutes', values.minutes);

await import('../host/register.ts');
const { runYear } = await import('./year.ts');
const { drawYear } = await import('./draw.ts');
const { runFaults } = await import('./claims/faults.ts');

const isLogged = values.log;
const counts = { passed: 0, failed: 0 };

function print(options: string, outcome: Outcome): void {
  const verdict = outcome.violations.length === 0 ? 'passed' : 'failed';
  counts[verdict]++;
  console.log(`${verdict}: ${options}, ${outcome.events.length} events`);
  if (verdict === 'passed') return;
  for (const line of [...outcome.events, ...outcome.violations]) console.log(`  ${line}`);
  console.log(`  replay: npm run year -- ${options} --log`);
}

const isDue = (seed: number): boolean =>
  seconds === null ? seed < firstSeed + years : seed === firstSeed || process.uptime() < seconds;

for (let seed = firstSeed; isDue(seed); seed++) {
  if (stories === null && groups === null)
    print(
      `--seed ${seed}`,
      await runYear({ seed, isLogged, events: (club, random) => drawYear(club, random, seed) }),
    );
  for (const [name, events] of Object.entries(STORIES))
    if (stories?.some((story) => story === 'all' || story === name) === true)
      print(
        `--story ${name} --seed ${seed}`,
        await runYear({ seed, isLogged, events: () => events }),
      );
  for (const [name, plan] of Object.entries(GROUPS))
    if (groups?.some((group) => group === 'all' || group === name) === true)
      print(
        `--claims ${name} --seed ${seed}${mutant === null ? '' : ` --mutant ${mutant}`}`,
        await runFaults({ seed, isLogged, plan, mutant }),
      );
}
console.log(
  `${counts.passed} passed, ${counts.failed} failed, in ${Math.round(process.uptime())} s`,
);
process.exitCode = counts.failed === 0 ? 0 : 1;
