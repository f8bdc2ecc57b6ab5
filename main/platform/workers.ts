/** `Workers` on Node's worker threads. */
import { resolve } from 'node:path';
import type { Workers } from '../peer/platform/workers.ts';
import { diskOf, openStoragePort } from './workers/storage-threads.ts';
import { portOver, startWorker } from './workers/worker-thread.ts';

export const workers: Workers = {
  startStorage: async (folder, tail) => openStoragePort(folder, tail, await diskOf(folder)),
  startViews() {
    const worker = startWorker('view-worker');
    return { ...portOver(worker), terminate: async () => void (await worker.terminate()) };
  },
  absolutePath: (folder) => resolve(folder),
};
