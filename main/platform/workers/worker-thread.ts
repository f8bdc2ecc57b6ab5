/** Starts worker threads, and adapts Node's message ports to `WorkerPort`. */
import { type MessagePort, Worker } from 'node:worker_threads';
import type { WorkerPort } from '../../peer/platform/workers.ts';

/** `youngMb` limits the young generation of the thread's heap. */
export function startWorker(name: 'storage-worker' | 'view-worker', youngMb: number): Worker {
  // The entry file is beside this module: as source in development, and as a bundle in dist.
  const file = `./${name}.${import.meta.url.endsWith('.ts') ? 'ts' : 'js'}`;
  const worker = new Worker(new URL(file, import.meta.url), {
    resourceLimits: { maxYoungGenerationSizeMb: youngMb },
  });
  // An uncaught exception in a worker is a bug, so it ends the process.
  worker.on('error', (error) => {
    throw error;
  });
  return worker;
}

export function portOver<Sent, Received>(port: MessagePort | Worker): WorkerPort<Sent, Received> {
  let current: ((message: Received) => void) | null = null;
  return {
    post: (message, transfer = []) => port.postMessage(message, transfer),
    listen(listener) {
      if (current === null) port.on('message', (message: Received) => current?.(message));
      current = listener;
    },
  };
}
