/** `Workers` on Node's worker threads. */
import { resolve } from 'node:path';
import type { Workers } from '../peer/platform/workers.ts';
import { diskOf, openStoragePort } from './workers/storage-threads.ts';
import { portOver, startWorker } from './workers/worker-thread.ts';

/** Young generation of the view thread's heap, MB: enough for the rows of one chunk of the log. */
const VIEW_YOUNG_MB = 8;

export const workers: Workers = {
  startStorage: async (folder, tail) => openStoragePort(folder, tail, await diskOf(folder)),
  startViews() {
    const worker = startWorker('view-worker', VIEW_YOUNG_MB);
    const terminate = async (): Promise<void> => {
      await worker.terminate();
    };
    return { ...portOver(worker), terminate };
  },
  absolutePath: (folder) => resolve(folder),
};
