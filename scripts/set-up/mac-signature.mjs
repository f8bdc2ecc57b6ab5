/**
 * macOS shows notifications only for a signed bundle, and keeps the permission by bundle id. Electron's download is unsigned, and shares its id.
 * The signed one is a copy in the user's cache: in Desktop and Documents, iCloud keeps marking bundles with Finder information, which
 * `codesign` refuses (Apple's QA1940).
 */
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { cacheFolder } from '../lib/paths.mjs';
import { capture, tail } from '../lib/processes.mjs';
import { say } from '../lib/terminal.mjs';

/** Not the installed app's, whose permissions belong to another signature. */
const bundleId = 'chat.lockstep.app.dev';

/** @typedef {import('./electron-runtime.mjs').ElectronRuntime} ElectronRuntime */

/** @param {string} version */
function signedFolder(version) {
  return join(cacheFolder(), `signed-electron-${version}-${process.arch}`);
}

/** The program in the signed copy of this version; null if there is none. @param {string} version */
export function signedExecutable(version) {
  const executable = join(signedFolder(version), 'Electron.app', 'Contents', 'MacOS', 'Electron');
  return existsSync(executable) ? executable : null;
}

/**
 * False for an Electron of the user's own, which is used as it is.
 * @param {ElectronRuntime} runtime @param {NodeJS.Platform} [platform]
 */
export function signatureIsMissing({ kind, version }, platform = process.platform) {
  return platform === 'darwin' && kind === 'official' && signedExecutable(version) === null;
}

/**
 * Signs ad hoc, which needs no certificate. The copy gets its name only once it is signed. A failure is only reported.
 * @param {ElectronRuntime} runtime
 */
export async function signElectron({ dist, version }) {
  mkdirSync(cacheFolder(), { recursive: true });
  const work = mkdtempSync(join(cacheFolder(), 'signing-'));
  const failure = await copyAndSign(join(dist, 'Electron.app'), join(work, 'Electron.app'));
  if (failure === null) {
    rmSync(signedFolder(version), { recursive: true, force: true });
    renameSync(work, signedFolder(version));
    return;
  }
  rmSync(work, { recursive: true });
  say(`Electron could not be signed, so macOS will show no notifications: ${tail(failure, 3)}`);
}

/** Returns the output of the step that has failed, or null. @param {string} original @param {string} bundle */
async function copyAndSign(original, bundle) {
  const plist = join(bundle, 'Contents', 'Info.plist');
  /** @type {[string, ...string[]][]} */
  const steps = [
    // Leaves out Finder information and other extended attributes.
    ['ditto', '--norsrc', original, bundle],
    ['plutil', '-replace', 'CFBundleIdentifier', '-string', bundleId, plist],
    ['codesign', '--force', '--deep', '--sign', '-', bundle],
  ];
  for (const [command, ...args] of steps) {
    const { code, output } = await capture(command, args);
    if (code !== 0) return output;
  }
  return null;
}
