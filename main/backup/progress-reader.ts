/** Reads files in chunks for a backup task: reports its progress, and throws once it is cancelled. */
import type { OpenFile } from '#platform/files';
import { FILE_CHUNK_BYTES } from '../../shared/files/chunks.ts';
import type { Chunks } from './backup-format.ts';
import { type BackupTask, throwIfCancelled } from './backup-task.ts';

export type ReadAt = OpenFile['read'];

/** The returned function reads the first `size` bytes of a file. `totalBytes` is the expected sum over all its calls. */
export function progressReader(
  task: BackupTask,
  totalBytes: number,
): (readAt: ReadAt, size: number) => Chunks {
  const buffer = new Uint8Array(FILE_CHUNK_BYTES);
  let doneBytes = 0;
  return async function* read(readAt, size) {
    for (let at = 0; at < size;) {
      throwIfCancelled(task);
      const bytesRead = await readAt(buffer.subarray(0, size - at), at);
      if (bytesRead === 0) throw new Error('A file became shorter while it was read. Try again.');
      at += bytesRead;
      doneBytes += bytesRead;
      task.onProgress?.(Math.min(1, doneBytes / totalBytes));
      yield buffer.subarray(0, bytesRead);
    }
  };
}
