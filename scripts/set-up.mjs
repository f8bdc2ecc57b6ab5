/**
 * Prepares a fresh clone: npm packages, Electron, the compiled SQLite addon and system libraries. Every user-facing
 * script calls this first; run directly, it prepares everything.
 *
 * It runs on plain Node ≥ 20.19 and imports nothing from node_modules before that is installed. It inspects what is
 * present instead of using a stamp file, so it is idempotent and safe to interrupt. With nothing missing it is silent
 * and takes a fraction of a second.
 */
import { pathToFileURL } from 'node:url';
import { withLock } from './lib/lock.mjs';
import { nodePackage } from './lib/paths.mjs';
import { UserError, runScript, say } from './lib/terminal.mjs';
import { dependenciesArePresent, installDependencies } from './set-up/dependencies.mjs';
import {
  findElectron,
  installOfficialElectron,
  pinnedVersion,
} from './set-up/electron-runtime.mjs';
import { signatureIsMissing, signElectron } from './set-up/mac-signature.mjs';
import {
  addonIsPlaced,
  addonIsQuick,
  installAddon,
  systemNodeWantsAddon,
} from './set-up/native-addon.mjs';
import { installStandIn } from './set-up/stand-in/electron.mjs';
import {
  installSystemPackages,
  missingDisplayServer,
  missingLibraries,
  missingTestPackages,
} from './set-up/system-libraries.mjs';
import { letSandboxRead } from './set-up/windows-sandbox.mjs';
import { installWorkerd, workerdIsMissing } from './set-up/workerd.mjs';

/**
 * Where the repository has no bundled Node, the system's Node must also be able to run the tools.
 * @type {readonly [number, number]}
 */
const oldestNode = nodePackage === null ? [22, 18] : [20, 19];

/**
 * @typedef {object} Wanted
 * @property {boolean} [electron] an Electron and the libraries it links to
 * @property {boolean} [displayServer] Xvfb, where there is no display
 * @property {boolean} [sleep] the packages that tests need to simulate system sleep, if they can be installed
 * @property {boolean} [namespaces] `ip` for the tests in network namespaces, where it can be installed
 * @property {boolean} [internet] the packages that tests need to simulate the internet, if they can be installed
 * @property {boolean} [webKit] WebKit for the tests of the phone's page, where it can be installed
 * @property {boolean} [languages] Python and the compilers for the tests of the judge, where they can be installed
 * @property {boolean} [tmux] tmux for the tests in a pseudo-terminal, where it can be installed
 * @property {boolean} [wine] Wine for the test of a peer on Windows, where it can be installed
 * @property {boolean} [workerd] Cloudflare's runtime for the test of the forwarder, where it has a build
 * @property {boolean} [systemNode] make dist/main/cli.js run in a single process on the system's Node, however old that is
 * @property {boolean} [optimised] require an optimised SQLite addon rather than the quick, unoptimised build
 * @property {() => Promise<void>} [meanwhile] work that needs only the npm packages, done beside the other steps
 */

/**
 * Installs whatever is wanted and missing. Throws a UserError that tells the user what to do.
 * @param {Wanted} wanted
 */
export async function setUp(wanted) {
  requireNode();
  if (await isReady(wanted)) await wanted.meanwhile?.();
  else await withLock('set-up', () => install(wanted));
  const runtime = wanted.electron ? findElectron() : null;
  if (runtime) await letSandboxRead(runtime);
  if (runtime?.kind === 'stand-in') {
    say(
      `Using the stand-in Electron ${runtime.version} (pinned: ${pinnedVersion()}): for development ` +
        `and tests only.\nTo try the official one again, delete ${runtime.dist}`,
    );
  }
}

function requireNode() {
  const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);
  if (major > oldestNode[0] || (major === oldestNode[0] && minor >= oldestNode[1])) return;
  throw new UserError(
    `Lockstep's scripts need Node ${oldestNode.join('.')} or newer; this is ${process.versions.node}. ` +
      'Install a current Node from https://nodejs.org, then run this again.',
  );
}

/** @param {Wanted} wanted */
async function isReady(wanted) {
  if (!dependenciesArePresent()) return false;
  const runtime = wanted.electron ? findElectron() : null;
  if (wanted.electron && !runtime) return false;
  if (runtime && signatureIsMissing(runtime)) return false;
  if (runtime && (await missingLibraries(runtime.executable)).length > 0) return false;
  if (wanted.displayServer && missingDisplayServer().length > 0) return false;
  if (!missingTestPackages(wanted).next().done) return false;
  if (wanted.workerd && workerdIsMissing()) return false;
  return (await missingAddon(wanted, runtime?.kind === 'stand-in')) === null;
}

/**
 * The build of the SQLite addon that has to be installed; null if none.
 * @param {Wanted} wanted
 * @param {boolean} hasStandIn
 */
async function missingAddon(wanted, hasStandIn) {
  if (addonIsPlaced()) return wanted.optimised && addonIsQuick() ? 'optimised' : null;
  if (!hasStandIn && !(wanted.systemNode && (await systemNodeWantsAddon()))) return null;
  return wanted.optimised ? 'optimised' : 'quick';
}

/**
 * Each step checks again, because the previous holder of the lock may have done it.
 * @param {Wanted} wanted
 */
async function install(wanted) {
  if (!dependenciesArePresent()) await installDependencies();
  const found = wanted.electron ? findElectron() : null;
  const needsStandIn = wanted.electron === true && !found && !(await installOfficialElectron());
  const addon = await missingAddon(wanted, needsStandIn || found?.kind === 'stand-in');
  // Let all steps settle before reporting a failure, so that none keeps running after the lock is released.
  const outcomes = await Promise.allSettled([
    addon && installAddon(addon),
    installElectronAndSystemPackages(wanted, needsStandIn),
    wanted.workerd && workerdIsMissing() && installWorkerd(),
    wanted.meanwhile?.(),
  ]);
  for (const outcome of outcomes) if (outcome.status === 'rejected') throw outcome.reason;
}

/** @param {Wanted} wanted @param {boolean} needsStandIn */
async function installElectronAndSystemPackages(wanted, needsStandIn) {
  if (needsStandIn) await installStandIn();
  const runtime = wanted.electron ? findElectron() : null;
  if (wanted.electron && runtime === null) {
    throw new UserError('Electron was installed but is not there. Delete node_modules, try again.');
  }
  if (runtime && signatureIsMissing(runtime)) await signElectron(runtime);
  const libraries = runtime ? await missingLibraries(runtime.executable) : [];
  const display = wanted.displayServer ? missingDisplayServer() : [];
  await installSystemPackages('show windows', [...libraries, ...display]);
  for (const { names, reason } of missingTestPackages(wanted))
    await installSystemPackages(reason, names);
  if (runtime && (await missingLibraries(runtime.executable)).length > 0) {
    throw new UserError(
      `Libraries that Electron needs are still missing. See which with: ldd ${runtime.executable}`,
    );
  }
}

/** Whether a display is available for windows. */
export function hasDisplay() {
  if (process.platform !== 'linux') return true;
  return Boolean(process.env['DISPLAY'] || process.env['WAYLAND_DISPLAY']);
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  runScript(async () => {
    await setUp({ electron: true, displayServer: !hasDisplay(), systemNode: true });
    say('Everything is in place.');
  });
}
