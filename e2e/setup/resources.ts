/**
 * Records the timers, sockets, child processes and workers that this process opens. Node's diagnostics channels report
 * all but the timers; async hooks would see those too, but slow down every promise.
 */
import type { ChildProcess } from 'node:child_process';
import type { Socket as UdpSocket } from 'node:dgram';
import { subscribe } from 'node:diagnostics_channel';
import type { Server, Socket } from 'node:net';
import type { Worker } from 'node:worker_threads';

export interface Resource {
  readonly kind: 'timer' | 'socket' | 'server' | 'process' | 'worker';
  /** Its stack shows where the resource was opened. */
  readonly origin: Error;
  readonly isOpen: () => boolean;
  readonly close: () => void;
}

type Opened = (resource: Resource) => void;

/** Calls `opened` for each resource from now on. */
export function watchResources(opened: Opened): void {
  watchTimers('setTimeout', opened);
  watchTimers('setInterval', opened);
  const watch = (channel: string, describe: (message: never) => Description): void =>
    subscribe(channel, (message) => opened({ ...describe(message as never), origin: origin() }));
  watch('net.client.socket', ofSocket);
  watch('net.server.socket', ofSocket);
  watch('tracing:net.server.listen:asyncStart', ({ server }: { server: Server }) => ({
    kind: 'server',
    isOpen: () => server.listening,
    close: () => server.close(),
  }));
  watch('udp.socket', ({ socket }: { socket: UdpSocket }) => {
    let isOpen = true;
    socket.once('close', () => (isOpen = false));
    return { kind: 'socket', isOpen: () => isOpen, close: () => socket.close() };
  });
  watch('child_process', ({ process: child }: { process: ChildProcess }) => ({
    kind: 'process',
    isOpen: () => child.pid !== undefined && child.exitCode === null && child.signalCode === null,
    close: () => child.kill('SIGKILL'),
  }));
  watch('worker_threads', ({ worker }: { worker: Worker }) => ({
    kind: 'worker',
    isOpen: () => worker.threadId !== -1,
    close: () => void worker.terminate(),
  }));
}

type Description = Omit<Resource, 'origin'>;

function ofSocket({ socket }: { socket: Socket }): Description {
  const isOpen = (): boolean => !socket.destroyed && (socket.connecting || !socket.pending);
  return { kind: 'socket', isOpen, close: () => socket.destroy() };
}

function watchTimers(name: 'setTimeout' | 'setInterval', opened: Opened): void {
  const clear = clearTimeout;
  const watched = new Proxy(globalThis[name], {
    apply(set, self, args): NodeJS.Timeout {
      const timer = Reflect.apply(set, self, args) as NodeJS.Timeout;
      const isOpen = (): boolean => Reflect.get(timer, '_destroyed') === false;
      opened({ kind: 'timer', origin: origin(), isOpen, close: () => clear(timer) });
      return timer;
    },
  });
  Object.assign(globalThis, { [name]: watched });
}

/** The stack is formatted only if it is read. */
function origin(): Error {
  return new Error('opened here');
}

/** A library's timer is its own business, such as the one that expires idle connections of `fetch`. */
export function isLibraryTimer({ kind, origin: { stack = '' } }: Resource): boolean {
  const caller = stack.split('\n').find((line, at) => at > 0 && !line.includes('resources.ts'));
  return kind === 'timer' && /node_modules|\bnode:/.test(caller ?? '');
}
