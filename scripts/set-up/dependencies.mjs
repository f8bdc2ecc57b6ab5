/**
 * Checks node_modules against package-lock.json, and runs npm if they differ. Install scripts are disabled, because
 * they would compile or download what set-up handles itself.
 */
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join, relative } from 'node:path';
import { readManifest } from '../lib/files.mjs';
import { nodeModules, nodePackage, projectNode, root } from '../lib/paths.mjs';
import { runNpm, tail } from '../lib/processes.mjs';
import { UserError, step } from '../lib/terminal.mjs';

/** @typedef {{ version?: string, optional?: boolean }} Locked */

/** The devDependencies of the tests, the checks and the installers. `npm start` leaves them out, and the first script that needs them adds them. */
export const toolPackages = [
  '@axe-core/playwright',
  '@mdn/browser-compat-data',
  '@nostr-relay/core',
  '@playwright/test',
  '@testing-library/dom',
  '@testing-library/react',
  '@testing-library/user-event',
  'electron-33',
  'electron-builder',
  'fast-check',
  'happy-dom',
  'knip',
  'oxfmt',
  'oxlint',
  'oxlint-tsgolint',
  'typescript',
];

/** @param {string} name */
function isOfApp(name) {
  return !toolPackages.includes(name) && !name.startsWith('@types/');
}

/**
 * Whether the locked packages are installed in their locked versions, and the bundled Node is complete.
 * @param {boolean} [withoutTools] whether the app's packages are enough
 */
export function dependenciesArePresent(withoutTools = false) {
  const wanted = packagesOf(join(root, 'package-lock.json'));
  const installed = packagesOf(join(nodeModules, '.package-lock.json'));
  if (!wanted || !installed || !existsSync(projectNode)) return false;
  const { dependencies, devDependencies } = readManifest();
  const ofApp = Object.keys({ ...dependencies, ...devDependencies }).filter(isOfApp);
  return Object.entries(wanted).every(([path, locked]) => {
    if (path === '') return true;
    const found = installed[path];
    if (found)
      return found.version === locked.version && existsSync(join(root, path, 'package.json'));
    // Packages for other platforms are in the lock file but never on this disk. What an installed package needs has come with it.
    const isNeeded = !withoutTools || ofApp.includes(path.slice('node_modules/'.length));
    return locked.optional === true || !isNeeded;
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
    // `npm ci` first deletes all packages, even those that running programs use. After a completed installation, `npm
    // install` changes only what differs.
    const isFinished = packagesOf(join(nodeModules, '.package-lock.json')) !== null;
    await install(root, isFinished ? 'install' : 'ci');
  });
}

/** The devDependencies needed to build the headless peer. All others are for the app, its tests and its installers. */
export const packagesOfServer = [
  'emojibase-data',
  'markdown-it',
  'papaparse',
  'temml',
  '@zip.js/zip.js',
  '@noble/ciphers',
  '@noble/curves',
  '@noble/hashes',
  'ws',
  '@scure/bip39',
  '@vitejs/plugin-react',
  'blind-relay',
  'https-proxy-agent',
  'hyperdht',
  'proxy-from-env',
  'qr',
  'valibot',
  'vite',
  'vitest',
];

/** Whether the packages needed to build the headless peer are installed. */
export function serverCanBeBuilt() {
  const isThere = (/** @type {string} */ name) =>
    existsSync(join(nodeModules, name, 'package.json'));
  return packagesOfServer.every(isThere) && existsSync(projectNode);
}

export function installForServer() {
  return installSome('the headless peer', (name) => packagesOfServer.includes(name));
}

export function installForApp() {
  return installSome('the app', isOfApp);
}

/**
 * Installs the packages of one program. If no packages are installed yet, it installs only those, in the locked versions.
 * @param {string} program
 * @param {(name: string) => boolean} isNeeded selects among the devDependencies
 */
async function installSome(program, isNeeded) {
  if (existsSync(nodeModules)) return installDependencies();
  const folder = join(root, 'release', 'packages');
  await step(`Installing the packages of which ${program} is made`, async () => {
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder, { recursive: true });
    const wanted = readManifest();
    const devDependencies = Object.entries(wanted.devDependencies).filter(([name]) =>
      isNeeded(name),
    );
    writeFileSync(
      join(folder, 'package.json'),
      JSON.stringify({ ...wanted, devDependencies: Object.fromEntries(devDependencies) }),
    );
    copyFileSync(join(root, 'package-lock.json'), join(folder, 'package-lock.json'));
    await install(folder, 'install');
    renameSync(join(folder, 'node_modules'), nodeModules);
    rmSync(folder, { recursive: true });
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
  if (!output.includes('with a date before'))
    return 'Most often the package registry cannot be reached: check the network or proxy, then run this again.';
  return (
    'Your npm settings refuse packages that are this new. To allow the locked versions once, run\n' +
    '  npm ci --ignore-scripts --min-release-age=0\n' +
    'or, if your setting is "before",\n' +
    '  npm ci --ignore-scripts --before=2100-01-01\n' +
    'and then this again.'
  );
}

/** @param {string} folder @param {'ci' | 'install'} command */
async function install(folder, command) {
  // These flags override the environment and the user's npm settings, such as NODE_ENV=production.
  const options = [
    '--include=dev',
    '--include=optional',
    '--ignore-scripts',
    // The lock file has no download addresses, so npm needs each package's current list of versions.
    '--no-prefer-offline',
    `--fetch-timeout=${limitMs}`,
  ];
  const { code, output } = await runNpm([command, ...options], { cwd: folder, env, limitMs });
  if (code !== 0)
    throw new UserError(
      `${tail(output)}\n\nnpm ${command} failed; its reason is above. ${adviceFor(output)}`,
    );
  // npm treats the Node package as optional, because there is one per platform.
  if (nodePackage === null || existsSync(join(folder, relative(root, projectNode)))) return;
  throw new UserError(
    'npm has left out the package with Node 24, which it does when a download fails. Check the network or proxy, then ' +
      'run this again.',
  );
}
