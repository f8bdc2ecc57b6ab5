/**
 * The pool of storage threads. The first folders on a disk get a thread each, and further ones share these threads.
 * Folders on different disks never share one, so a slow or hung disk blocks only its own folders.
 */
import { stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import { MessageChannel, type Worker } from 'node:worker_threads';
import type { TailLimits } from '../../peer/storage/log-store.ts';
import type { StorageThreadCommand } from './storage-worker.ts';
import type { StoragePort } from '../../peer/platform/workers.ts';
import { portOver, startWorker } from './worker-thread.ts';

/**
 * A thread costs 7 MB, and 0.1 s of CPU time to start. A few are enough to keep one busy group from delaying all
 * others.
 */
export const THREADS_PER_DISK = 4;

interface Thread {
  readonly worker: Worker;
  readonly disk: number;
  readonly exited: Promise<void>;
  folders: number;
}

const threads = new Set<Thread>();

/** Opens a folder on a thread of the pool. `disk`: from {@link diskOf}. */
export function openStoragePort(folder: string, tail: TailLimits, disk: number): StoragePort {
  const thread = threadFor(disk);
  thread.folders += 1;
  const { port1: port, port2 } = new MessageChannel();
  const command: StorageThreadCommand = { kind: 'open', folder, tail, port: port2 };
  thread.worker.postMessage(command, [port2]);
  const closed = new Promise<void>((resolve) => {
    port.once('close', () => resolve(release(thread)));
  });
  const terminate = (): void => {
    if (thread.folders > 1) return;
    threads.delete(thread);
    void thread.worker.terminate();
  };
  return { ...portOver(port), closed, terminate };
}

/** The file system (`st_dev`) of a folder, or of its nearest existing ancestor. */
export async function diskOf(folder: string): Promise<number> {
  try {
    return (await stat(folder)).dev;
  } catch {
    // Any real problem with the folder is reported when it is opened.
    return dirname(folder) === folder ? 0 : diskOf(dirname(folder));
  }
}

/** The size of the pool. */
export function countThreads(): number {
  return threads.size;
}

function threadFor(disk: number): Thread {
  const ofDisk = [...threads].filter((thread) => thread.disk === disk);
  if (ofDisk.length < THREADS_PER_DISK) return startThread(disk);
  return ofDisk.reduce((least, thread) => (thread.folders < least.folders ? thread : least));
}

function startThread(disk: number): Thread {
  const worker = startWorker('storage-worker');
  const exited = new Promise<void>((resolve) => {
    worker.once('exit', () => resolve());
  });
  const thread = { worker, disk, exited, folders: 0 };
  threads.add(thread);
  return thread;
}

/** A thread ends with its last folder. */
async function release(thread: Thread): Promise<void> {
  thread.folders -= 1;
  if (thread.folders > 0) return;
  threads.delete(thread);
  const command: StorageThreadCommand = { kind: 'end' };
  thread.worker.postMessage(command, []);
  await thread.exited;
}
