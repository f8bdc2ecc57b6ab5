/**
 * `npm run check`: runs the type check (for the pinned and the oldest Electron), lint, format and dead code checks in
 * parallel. Only the source is type-checked; the other checks also cover tests. Prints the failures, and one summary
 * line per check, and its processor time. With `--set-up-tests` it meanwhile installs and builds what the test suites need.
 */
import { delimiter, join } from 'node:path';
import { targets } from './lib/freshness.mjs';
import { ProcessorTime } from './lib/linux/processor-time.mjs';
import { readOptions } from './lib/options.mjs';
import { nodeModules, projectNode } from './lib/paths.mjs';
import { capture } from './lib/processes.mjs';
import { runScript, say, secondsSince } from './lib/terminal.mjs';
import { wantedBy } from './lib/tiers.mjs';
import { buildIfStale } from './build.mjs';
import { setUp } from './set-up.mjs';

/** The TypeScript projects of the source. tsconfig.json lists the tests as well, for editors and the linter. */
const source =
  'shared main preload renderer teaching web/forwarder web/peer web/site scripts'.split(' ');

/** Each check's name, and the program in node_modules that runs it. */
const checks = /** @type {const} */ ([
  ['types', 'typescript/bin/tsc', ['-b', ...source]],
  ['types, oldest Electron', 'typescript/bin/tsc', ['-p', 'main/tsconfig.electron-33.json']],
  ['types, portable peer', 'typescript/bin/tsc', ['-p', 'main/peer']],
  ['lint', 'oxlint/bin/oxlint', []],
  ['lint, layers', 'oxlint/bin/oxlint', ['-c', 'oxlint.layers.ts', 'shared', 'main', 'renderer']],
  ['format', 'oxfmt/bin/oxfmt', ['--check']],
  ['dead code', 'knip/bin/knip.js', []],
]);

runScript(async () => {
  const { values } = readOptions({ options: { 'set-up-tests': { type: 'boolean' } } });
  const used = new ProcessorTime();
  used.watch(process.pid);
  await setUp({});
  const bin = join(nodeModules, '.bin');
  const env = { PATH: `${bin}${delimiter}${process.env['PATH'] ?? ''}` };
  const checking = Promise.all(
    checks.map(async ([name, program, args]) => {
      const begin = performance.now();
      const whole = [join(nodeModules, program), ...args];
      const { code, output } = await capture(projectNode, whole, { env });
      if (code !== 0) say(`\n${output.trimEnd()}\n`);
      say(`  ${code === 0 ? 'ok    ' : 'FAILED'}  ${name} (${secondsSince(begin)} s)`);
      return code === 0;
    }),
  );
  if (values['set-up-tests'])
    await setUp({ ...wantedBy('long'), meanwhile: () => buildIfStale(targets) });
  const isOk = (await checking).every(Boolean);
  const seconds = used.stop();
  if (seconds !== null) say(`  ${seconds} s of processor time`);
  return isOk ? 0 : 1;
});
