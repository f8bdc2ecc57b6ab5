/** Starts the built headless peer on the repository's own Node. */
import { cliBundle, projectNode } from './paths.mjs';
import { passThrough } from './processes.mjs';

/**
 * Execs the peer where the OS allows it, so that it owns stdin, signals and the exit code; otherwise runs it as a
 * child.
 * @param {readonly string[]} args
 * @param {string} [bundle] the build of the program
 * @returns {Promise<number>} its exit code, if this process outlives it
 */
export async function becomePeer(args, bundle = cliBundle) {
  const command = [projectNode, bundle, ...args];
  const execve = /** @type {{ execve?: (file: string, args: readonly string[]) => never }} */ (
    process
  ).execve;
  if (execve && process.platform !== 'win32') {
    // Suppress Node's warning that execve is experimental.
    process.removeAllListeners('warning');
    execve.call(process, projectNode, command);
  }
  return passThrough(projectNode, [bundle, ...args], { cwd: process.cwd() });
}
