/**
 * Starts the headless peer beside the app. The packaged app can't be run as plain Node, so this is a process of
 * Electron's; those get their commands through a port, because they have no standard input.
 */
import { once } from 'node:events';
import { utilityProcess } from 'electron';
import type { StartProcess } from '../../lab/lab.ts';

/** `program` is the built cli.js. */
export function startLabProcess(program: string): StartProcess {
  return async ({ args, env, onOutput, onExit }) => {
    const child = utilityProcess.fork(program, [...args], {
      env: { ...process.env, ...env },
      stdio: ['ignore', 'pipe', 'ignore'],
      serviceName: 'Lockstep lab',
    });
    const output = child.stdout;
    output?.on('data', onOutput);
    child.once('exit', () => {
      // Electron removes all listeners at the end, and the last output of the process is still to come.
      setImmediate(() => output?.on('data', onOutput));
      onExit();
    });
    await once(child, 'spawn');
    // The receiver is a process and no page, so there is no origin to name.
    // oxlint-disable-next-line unicorn/require-post-message-target-origin
    return { pid: child.pid, write: (line) => child.postMessage(line) };
  };
}
