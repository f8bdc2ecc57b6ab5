/** Starts worker threads, and adapts Node's message ports to `WorkerPort`. */
import { type MessagePort, Worker } from 'node:worker_threads';
import type { WorkerPort } from '../../peer/platform/workers.ts';

/**
 * The young generation of each thread's heap, MB. A storage thread handles packed bytes and makes few objects; the view
 * thread holds the rows of one chunk of the log.
 */
const YOUNG_MB = { 'storage-worker': 16, 'view-worker': 8 } as const;

type WorkerName = keyof typeof YOUNG_MB;

const spares = new Map<WorkerName, Worker>();

/**
 * Starts the thread that the next {@link startWorker} returns, so that it loads on another core while the caller does
 * other work. Until then it does not keep the process alive.
 */
export function prestartWorker(name: WorkerName): void {
  const worker = startWorker(name);
  worker.unref();
  spares.set(name, worker);
}

/** Ends the prestarted threads that are still unused. */
export async function endSpareWorkers(): Promise<void> {
  await Promise.all([...spares.keys()].map((name) => startWorker(name).terminate()));
}

export function startWorker(name: WorkerName): Worker {
  const worker = spares.get(name) ?? spawnWorker(name);
  spares.delete(name);
  worker.ref();
  return worker;
}

function spawnWorker(name: WorkerName): Worker {
  // The entry file is beside this module: as source in development, and as a bundle in dist.
  const file = `./${name}.${import.meta.url.endsWith('.ts') ? 'ts' : 'js'}`;
  const worker = new Worker(new URL(file, import.meta.url), {
    resourceLimits: { maxYoungGenerationSizeMb: YOUNG_MB[name] },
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
