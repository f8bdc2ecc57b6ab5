/**
 * Builds dist/: the renderer, the preload script, the programs for Node and Electron's main process, and the
 * playground. A target whose sources are unchanged is skipped, unless --force is given.
 */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { markUnbuilt, programs, staleTargets, targets } from './lib/freshness.mjs';
import { projectNode, root } from './lib/paths.mjs';
import { capture } from './lib/processes.mjs';
import { UserError, runScript, say, step } from './lib/terminal.mjs';
import { setUp } from './set-up.mjs';

const bundler = join(root, 'scripts', 'lib', 'bundle.mjs');

/**
 * Builds the stale targets; silent and quick if there are none. The npm packages must be installed.
 * @param {readonly import('./lib/freshness.mjs').Target[]} wanted
 */
export async function buildIfStale(wanted = programs) {
  const stale = staleTargets(wanted);
  if (stale.length > 0) await bundle(stale);
}

/**
 * Builds a stale target silently, and reports a failure without throwing. From this call on, the target has no stamp until it is current.
 * It has the usual priority, because other builds wait for its lock.
 * @param {import('./lib/freshness.mjs').Target} target
 */
export async function buildInBackground(target) {
  if (staleTargets([target]).length === 0) return;
  markUnbuilt(target);
  const { code, output } = await capture(projectNode, [bundler, target]);
  if (code !== 0) say(`${output.trimEnd()}\n\nThe build of dist/${target} failed; see above.`);
}

/** @param {readonly string[]} options */
async function bundle(options) {
  const { code, output } = await step('Building', () =>
    capture(projectNode, [bundler, ...options]),
  );
  if (code !== 0) throw new UserError(`${output.trimEnd()}\n\nThe build failed; see above.`);
  process.stderr.write(output);
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  runScript(async () => {
    await setUp({ systemNode: true });
    if (process.argv.includes('--force')) return bundle(['--force', ...targets]);
    if (staleTargets(targets).length > 0) return bundle(targets);
    say('dist/ is up to date (npm run build -- --force builds anyway).');
  });
}
