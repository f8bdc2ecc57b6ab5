/**
 * Runs child processes, with their output captured or passed through. Waits are bounded, and only processes started
 * here are ever signalled, by id.
 */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, writeFileSync } from 'node:fs';
import { constants, setPriority } from 'node:os';
import { dirname, delimiter } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { isWindows, machineNode, root } from './paths.mjs';
import { UserError } from './terminal.mjs';

// Each child adds listeners for termination signals, and set-up runs dozens of small programs at once.
process.setMaxListeners(100);

/** Grace period before a process group that was asked to end is killed. */
const graceMs = 5_000;

/**
 * @typedef {object} RunOptions
 * @property {string} [cwd]
 * @property {NodeJS.ProcessEnv} [env] added to this process's environment
 * @property {number} [limitMs] the program is ended after this long; ten minutes if not given
 */

/** @param {RunOptions} options */
function spawnOptionsOf({ cwd = root, env }) {
  return { cwd, env: { ...process.env, ...env } };
}

/**
 * Runs a program to completion and returns its output, with both streams interleaved. If this script is signalled
 * meanwhile, the program and its descendants are stopped first.
 * @param {string} command
 * @param {readonly string[]} args
 * @param {RunOptions} [options]
 * @returns {Promise<{ code: number, output: string, stdout: string }>}
 */
export async function capture(command, args, options = {}) {
  const child = spawn(command, args, {
    ...spawnOptionsOf(options),
    stdio: ['ignore', 'pipe', 'pipe'],
    detached: !isWindows,
  });
  const stop = (/** @type {NodeJS.Signals} */ signal) => {
    endGroup(child, 'SIGTERM');
    process.exit(128 + constants.signals[signal]);
  };
  process.once('SIGINT', stop).once('SIGTERM', stop).once('SIGHUP', stop);
  let output = '';
  let stdout = '';
  child.stdout.setEncoding('utf8').on('data', (/** @type {string} */ text) => {
    output += text;
    stdout += text;
  });
  child.stderr.setEncoding('utf8').on('data', (/** @type {string} */ text) => {
    output += text;
  });
  const limitMs = options.limitMs ?? 600_000;
  const timer = setTimeout(() => {
    output += `\nended after ${limitMs / 1000} s`;
    endGroup(child, 'SIGKILL');
  }, limitMs);
  try {
    const [code] = await once(child, 'close');
    return { code: code ?? 1, output, stdout };
  } catch (error) {
    return { code: 127, output: /** @type {Error} */ (error).message, stdout: '' };
  } finally {
    clearTimeout(timer);
    process.off('SIGINT', stop).off('SIGTERM', stop).off('SIGHUP', stop);
  }
}

/**
 * Runs a program on this terminal without a timeout. Returns its exit code, or 128 plus the signal number.
 * @param {string} command
 * @param {readonly string[]} args
 * @param {Pick<RunOptions, 'cwd' | 'env'>} [options]
 * @returns {Promise<number>}
 */
export function passThrough(command, args, options = {}) {
  const child = spawn(command, args, { ...spawnOptionsOf(options), stdio: 'inherit' });
  // A terminal sends Ctrl-C to the whole process group: let the child handle it, and wait.
  const ignore = () => undefined;
  const forward = () => void child.kill('SIGTERM');
  process.on('SIGINT', ignore).on('SIGTERM', forward);
  return exitCodeOf(child).finally(() => process.off('SIGINT', ignore).off('SIGTERM', forward));
}

/**
 * Runs a program in its own process group, which is ended when the program exits, on timeout, and when this script is
 * signalled. Returns the exit code, or 124 on timeout.
 * @param {string} command
 * @param {readonly string[]} args
 * @param {RunOptions & { limitMs: number, isBackground?: boolean, onStart?: ((pid: number) => void) | undefined }} options
 * @returns {Promise<number>}
 */
export async function runGroup(command, args, options) {
  const child = spawn(command, args, {
    ...spawnOptionsOf(options),
    stdio: ['ignore', 'inherit', 'inherit'],
    detached: !isWindows,
  });
  if (child.pid !== undefined) options.onStart?.(child.pid);
  if (options.isBackground && child.pid !== undefined) void yieldToAllOthers(child.pid);
  let timeIsUp = false;
  const stop = () => endGroup(child, 'SIGTERM');
  const timer = setTimeout(() => {
    timeIsUp = true;
    stop();
  }, options.limitMs);
  const lastResort = setTimeout(() => endGroup(child, 'SIGKILL'), options.limitMs + graceMs);
  process.on('SIGINT', stop).on('SIGTERM', stop);
  try {
    const code = await exitCodeOf(child);
    return timeIsUp ? 124 : code;
  } finally {
    clearTimeout(timer);
    clearTimeout(lastResort);
    process.off('SIGINT', stop).off('SIGTERM', stop);
    // Kill any process that a test left behind.
    endGroup(child, 'SIGKILL');
  }
}

/** Linux shares the cores among sessions first, so the process must lead a session of its own. @param {number} pid */
async function yieldToAllOthers(pid) {
  const lowest = constants.priority.PRIORITY_LOW;
  setPriority(pid, lowest);
  const session = `/proc/${pid}/autogroup`;
  for (let tries = 0; tries < 10 && existsSync(session); tries++) {
    try {
      writeFileSync(session, String(lowest));
      return;
    } catch {
      // Without root, the kernel takes only one such write in 100 ms.
      await wait(100);
    }
  }
}

/** @param {import('node:child_process').ChildProcess} child @returns {Promise<number>} */
function exitCodeOf(child) {
  return new Promise((settle, fail) => {
    child.once('error', ({ message }) =>
      fail(new UserError(`${child.spawnfile} could not be started: ${message}`)),
    );
    child.once('exit', (code, signal) =>
      settle(code ?? 128 + (signal ? constants.signals[signal] : 0)),
    );
  });
}

/** @param {import('node:child_process').ChildProcess} child @param {NodeJS.Signals} signal */
function endGroup(child, signal) {
  if (child.pid === undefined) return;
  try {
    if (isWindows) kill(child);
    else process.kill(-child.pid, signal);
  } catch (error) {
    // ESRCH: the whole group has already exited.
    if (/** @type {NodeJS.ErrnoException} */ (error).code !== 'ESRCH') throw error;
  }
}

/**
 * Ends a running child at once. On Windows, which has no process groups, that includes its descendants: the child may be only the
 * `cmd` that has started a program.
 * @param {import('node:child_process').ChildProcess} child
 */
export function kill(child) {
  // The id of an ended process may be another's by now.
  if (child.exitCode !== null || child.signalCode !== null) return;
  if (isWindows)
    spawnSync('taskkill', ['/PID', String(child.pid), '/T', '/F'], { stdio: 'ignore' });
  child.kill('SIGKILL');
}

/**
 * Runs npm on the system's Node, because the repository's may be about to be replaced.
 * @param {readonly string[]} args
 * @param {RunOptions} [options]
 */
export function runNpm(args, options = {}) {
  const node = machineNode();
  const npmCli = process.env['npm_execpath'];
  // The first folder in PATH decides which Node a package's install script runs on.
  const env = {
    ...options.env,
    // Even if this repository is being installed with --global, its dependencies must be installed locally.
    npm_config_global: 'false',
    // npm 11 hands this setting of the user's .npmrc down to scripts, and refuses it from the environment.
    npm_config_allow_scripts: undefined,
    PATH: `${dirname(node)}${delimiter}${process.env['PATH'] ?? ''}`,
  };
  if (npmCli && /\.[cm]?js$/.test(npmCli))
    return capture(node, [npmCli, ...args], { ...options, env });
  if (isWindows) return capture('cmd', ['/c', 'npm', ...args], { ...options, env });
  return capture('npm', args, { ...options, env });
}

/** The last lines of a program's output, for an error message. */
export function tail(/** @type {string} */ output, lines = 15) {
  return output.trimEnd().split('\n').slice(-lines).join('\n');
}
