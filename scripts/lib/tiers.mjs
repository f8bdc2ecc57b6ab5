/**
 * The tiers of the test suite with their commands, timeouts and order. Each tier reports how many tests
 * passed and failed; a tier without counts is counted as one test.
 */
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { hasDisplay } from '../set-up.mjs';
import { nodeModules, projectNode, root } from './paths.mjs';
import { runGroup } from './processes.mjs';
import { readReport } from './report.mjs';
import { retryFailed } from './retry.mjs';

/** @typedef {import('./report.mjs').Outcome} Outcome */
/** @typedef {'unit' | 'integration' | 'sim' | 'fuzz' | 'processes' | 'app' | 'stories' | 'year'} TierName */
/** @typedef {'short' | 'long' | 'both'} Suite `long` is the files named `*.long.test.*` or `*.story.test.ts`, `short` all others. */
/** @typedef {{ suite: Suite, args: readonly string[], onStart?: (pid: number) => void }} Run `onStart` gets each process that the tier starts. */

const minuteMs = 60_000;
/** A fixed seed makes a commit's result reproducible. `npm run fuzz` uses a fresh one. */
const SEED = '--seed=1';

/** A tier in the background may have to wait for all the others. */
const BACKGROUND = { isBackground: true, limitMs: 80 * minuteMs };

/** @type {Readonly<Record<TierName, (run: Run) => Promise<Outcome>>>} */
export const tiers = {
  unit: (run) => runVitest('unit:*', run),
  integration: (run) => runVitest('integration:*', run),
  sim: (run) => runVitest('sim', run, BACKGROUND),
  fuzz: (run) => runFuzzers(run.args.length > 0 ? run : { ...run, args: [SEED] }),
  processes: (run) => runVitest('processes', run),
  app: async (run) => {
    const first = await runVitest('app', run);
    if (!process.env['CI']) return first;
    return retryFailed(first, (file) => runVitest('app', { ...run, args: [file] }));
  },
  stories: (run) => runVitest('stories', run, BACKGROUND),
  year: (run) => runVitest('year', run, BACKGROUND),
};

/**
 * The lanes of a suite run side by side, and the tiers of a lane one after the other. Real peers and windows often wait, and
 * the other lanes use the cores meanwhile. Windows beside processes would only slow each other down, and poll for longer.
 * @type {Readonly<Record<'short' | 'long', readonly (readonly TierName[])[]>>}
 */
export const lanesOf = {
  short: [['unit'], ['integration'], ['processes', 'app']],
  long: [['integration', 'processes', 'app'], ['fuzz', 'stories', 'sim'], ['year']],
};

/** What a suite needs of the machine. @param {'short' | 'long'} suite @returns {import('../set-up.mjs').Wanted} */
export function wantedBy(suite) {
  const ofLong = {
    internet: true,
    languages: true,
    tmux: true,
    webKit: true,
    wine: true,
    workerd: true,
  };
  const ofBoth = { electron: true, namespaces: true, sleep: true, systemNode: true };
  return { ...ofBoth, displayServer: !hasDisplay(), ...(suite === 'long' && ofLong) };
}

/** @param {Outcome} a @param {Outcome} b @returns {Outcome} */
function sumOf(a, b) {
  return {
    passed: a.passed + b.passed,
    skipped: [...a.skipped, ...b.skipped],
    failures: [...a.failures, ...b.failures],
    flaky: [...a.flaky, ...b.flaky],
    times: [...a.times, ...b.times],
    code: a.code === 0 ? b.code : a.code,
  };
}

/**
 * Builds the outcome of a tier that runs other programs than Vitest.
 * @param {number} passed @param {readonly string[]} failed @param {number} code @returns {Outcome}
 */
function outcomeOfPrograms(passed, failed, code) {
  const failures = failed.map((name) => ({ file: null, name, message: '' }));
  return { passed, skipped: [], failures, flaky: [], times: [], code };
}

/** @param {Run} run @returns {Promise<Outcome>} */
async function runFuzzers({ args, onStart }) {
  const code = await runGroup(projectNode, [join(root, 'e2e', 'fuzz', 'run.ts'), ...args], {
    env: pathWithProjectTools(),
    limitMs: 10 * minuteMs,
    onStart,
  });
  return code === 0
    ? outcomeOfPrograms(1, [], 0)
    : outcomeOfPrograms(0, [['fuzz', ...args].join(' ')], code);
}

/**
 * @param {string} project
 * @param {Run} run
 * @returns {Promise<Outcome>}
 */
async function runVitest(project, { args, onStart, suite }, options = { limitMs: 70 * minuteMs }) {
  const folder = await mkdtemp(join(tmpdir(), 'lockstep-tests-'));
  try {
    const report = join(folder, 'report.json');
    const times = join(folder, 'times.json');
    const skipped = join(folder, 'skipped.json');
    const vitest = join(nodeModules, 'vitest', 'vitest.mjs');
    const reporters = [
      '--reporter=default',
      '--reporter=json',
      `--outputFile.json=${report}`,
      `--reporter=${join(root, 'scripts', 'lib', 'file-times.mjs')}`,
      `--reporter=${join(root, 'scripts', 'lib', 'skipped-tests.mjs')}`,
    ];
    const words = [vitest, 'run', ...reporters, `--project=${project}`, ...args];
    const code = await runGroup(projectNode, words, {
      // Hundreds of peers and workers load the same files, so share a compile cache.
      env: {
        ...pathWithProjectTools(),
        NODE_COMPILE_CACHE: join(folder, 'compiled'),
        LOCKSTEP_SUITE: suite,
        LOCKSTEP_FILE_TIMES: times,
        LOCKSTEP_SKIPPED_TESTS: skipped,
      },
      onStart,
      ...options,
    });
    return await readOutcome({ report, times, skipped }, code);
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

/** @param {Record<'report' | 'times' | 'skipped', string>} files @param {number} code @returns {Promise<Outcome>} */
async function readOutcome(files, code) {
  let text;
  let times;
  let skipped;
  try {
    text = await readFile(files.report, 'utf8');
    times = JSON.parse(await readFile(files.times, 'utf8'));
    skipped = JSON.parse(await readFile(files.skipped, 'utf8'));
  } catch {
    const why = 'Vitest ended before it wrote its report; the output above says why.';
    return outcomeOfPrograms(0, [why], code === 0 ? 1 : code);
  }
  const outcome = { ...readReport(text), flaky: [], skipped, times, code };
  if (code === 0 || outcome.failures.length > 0) return outcome;
  return sumOf(
    outcome,
    outcomeOfPrograms(0, ['Something failed outside of any test; see above.'], code),
  );
}

/** Tests start `node` and tools by name, and must find the repository's. @returns {NodeJS.ProcessEnv} */
function pathWithProjectTools() {
  return { PATH: `${join(nodeModules, '.bin')}${delimiter}${process.env['PATH'] ?? ''}` };
}
