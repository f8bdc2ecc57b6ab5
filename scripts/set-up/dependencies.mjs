/**
 * Checks node_modules against package-lock.json, and runs npm if they differ. Install scripts are disabled, because
 * they would compile or download what set-up handles itself.
 */
import { existsSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { nodeModules, nodePackage, projectNode, root } from '../lib/paths.mjs';
import { runNpm, tail } from '../lib/processes.mjs';
import { UserError, step } from '../lib/terminal.mjs';

/** @typedef {{ version?: string, optional?: boolean }} Locked */

/** Whether the locked packages are installed in their locked versions, and the bundled Node is complete. */
export function dependenciesArePresent() {
  const wanted = packagesOf(join(root, 'package-lock.json'));
  const installed = packagesOf(join(nodeModules, '.package-lock.json'));
  if (!wanted || !installed || !existsSync(projectNode)) return false;
  return Object.entries(wanted).every(([path, locked]) => {
    if (path === '') return true;
    const found = installed[path];
    if (found)
      return found.version === locked.version && existsSync(join(root, path, 'package.json'));
    // Packages for other platforms are in the lock file but never on this disk.
    return locked.optional === true;
  });
}

/** @param {string} file @returns {Record<string, Locked> | null} */
function packagesOf(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8')).packages ?? null;
  } catch {
    // The file is missing or truncated; either way npm has to run.
    return null;
  }
}

export async function installDependencies() {
  await step('Installing packages with npm', async () => {
    // `npm ci` first deletes all packages, even those that running programs use, such as this script's Node. After a completed
    // installation, `npm install` changes only what differs from the lock file.
    const isFinished = packagesOf(join(nodeModules, '.package-lock.json')) !== null;
    await install(isFinished ? 'install' : 'ci');
  });
}

/** An older Electron is installed under an alias for its type definitions only; skip its binary. */
const env = { ELECTRON_SKIP_BINARY_DOWNLOAD: '1' };

/**
 * Timeout for a slow registry. By default npm waits five minutes per package, and then silently omits the optional Node
 * package.
 */
const limitMs = 1_800_000;

/**
 * Without download addresses, npm applies the user's limit on a package's age to locked versions too. Only the user may lift it, and
 * `npm start` does not pass these options on.
 */
function adviceFor(/** @type {string} */ output) {
  if (!output.includes('with a date before')) return '';
  return (
    ' Your npm settings refuse packages that are this new. To allow the locked versions once, run\n' +
    '  npm ci --ignore-scripts --min-release-age=0\n' +
    'or, if your setting is "before",\n' +
    '  npm ci --ignore-scripts --before=2100-01-01\n' +
    'and then this again.'
  );
}

/** @param {'ci' | 'install'} command */
async function install(command) {
  // These flags override the environment and the user's npm settings, such as NODE_ENV=production.
  const options = [
    '--include=dev',
    '--include=optional',
    '--ignore-scripts',
    // Each version of npm would write the lock file in its own way.
    '--no-save',
    // The lock file has no download addresses, so npm needs each package's current list of versions.
    '--no-prefer-offline',
    `--fetch-timeout=${limitMs}`,
  ];
  const { code, output } = await runNpm([command, ...options], { env, limitMs });
  if (code !== 0)
    throw new UserError(
      `${tail(output)}\n\nnpm ${command} failed; its reason is above.${adviceFor(output)}`,
    );
  // npm treats the Node package as optional, because there is one per platform.
  if (nodePackage === null || existsSync(projectNode)) return;
  throw new UserError(
    `${tail(output)}\n\nnpm has left out ${basename(nodePackage)}, the package with Node 24, without an error. Run this again.`,
  );
}
