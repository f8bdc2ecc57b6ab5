/**
 * Builds the command that starts the app in development: the Electron executable and the switches that this machine
 * needs. A packaged app has its own executable.
 */
import { readFileSync } from 'node:fs';
import { findElectron } from '../set-up/electron-runtime.mjs';
import { environmentOfApp } from './environment.mjs';
import { root } from './paths.mjs';
import { Complaint, say } from './terminal.mjs';

/**
 * The command that opens the app with these arguments. Unless `usesPublicRelays`, the app uses only mailbox relays
 * that its arguments or the environment name.
 * @param {readonly string[]} appArguments
 * @param {{ usesPublicRelays?: boolean }} [options]
 * @returns {{ command: string, args: readonly string[], env: NodeJS.ProcessEnv }}
 */
export function openCommand(appArguments, { usesPublicRelays = false } = {}) {
  const runtime = findElectron();
  if (runtime === null) throw new Complaint('No Electron is here; run: node scripts/set-up.mjs');
  return {
    command: runtime.executable,
    args: [...sandboxSwitches(), root, ...appArguments],
    env: {
      ...environmentOfApp(process.env),
      ...(!usesPublicRelays && {
        LOCKSTEP_MAILBOX: process.env['LOCKSTEP_MAILBOX'] || 'off',
        LOCKSTEP_STUN: process.env['LOCKSTEP_STUN'] || 'off',
      }),
    },
  };
}

/** Prints once why the sandbox is disabled, on machines where it has to be. */
export function sayIfUnsandboxed() {
  const reason = reasonAgainstSandbox();
  if (reason) say(`Chromium's sandbox is off: ${reason}`);
}

function sandboxSwitches() {
  return reasonAgainstSandbox() ? ['--no-sandbox'] : [];
}

function reasonAgainstSandbox() {
  if (process.platform !== 'linux') return null;
  if (process.getuid?.() === 0) return 'it refuses to run as root. Use another user for real work.';
  const restricted =
    kernelSetting('/proc/sys/kernel/apparmor_restrict_unprivileged_userns') === '1' ||
    kernelSetting('/proc/sys/kernel/unprivileged_userns_clone') === '0';
  return restricted ? 'this system lets only installed programs make user namespaces.' : null;
}

/** @param {string} file */
function kernelSetting(file) {
  try {
    return readFileSync(file, 'utf8').trim();
  } catch {
    // The kernel has no such restriction.
    return null;
  }
}
