/**
 * Starts a headless peer for the lab. The packaged app cannot run as plain Node, so this is an Electron utility
 * process. Those have no stdin, so commands go through a message port.
 */
import { once } from 'node:events';
import { utilityProcess } from 'electron';
import type { StartLabProcess } from '../../lab/lab.ts';

/** `program` is the built cli.js. */
export function startLabProcess(program: string): StartLabProcess {
  return async ({ args, env, onOutput, onExit }) => {
    const child = utilityProcess.fork(program, [...args], {
      env: { ...process.env, ...env },
      stdio: ['ignore', 'pipe', 'ignore'],
      serviceName: 'Lockstep lab',
    });
    const output = child.stdout;
    output?.on('data', onOutput);
    child.once('exit', () => {
      // Electron 33 removes all listeners on exit, before the process's last output has arrived. Electron 45 keeps them.
      setImmediate(() => output?.off('data', onOutput).on('data', onOutput));
      onExit();
    });
    await once(child, 'spawn');
    // The receiver is a process and not a page, so there is no target origin.
    // oxlint-disable-next-line unicorn/require-post-message-target-origin
    return { pid: child.pid, write: (line) => child.postMessage(line) };
  };
}
