/**
 * A best-effort cache file in OPFS: its content may be lost at any time, but cleared content never reappears. On the first error
 * the file is removed and stays unused for the rest of this run.
 */
import { retryWhileLocked } from './retry.ts';

export interface CacheFile {
  /** Durable when it returns. */
  readonly clear: () => void;
  /** Call `clear` first. */
  readonly write: (bytes: Uint8Array) => void;
}

/** Clears the file. Null if it can't be written; rejects only if it can't be removed either. */
export async function openCacheFile(name: string): Promise<CacheFile | null> {
  const root = await navigator.storage.getDirectory();
  const remove = (): Promise<null> =>
    root.removeEntry(name).then(
      () => null,
      (error: Error) => (error.name === 'NotFoundError' ? null : Promise.reject(error)),
    );
  let handle = await retryWhileLocked(async () =>
    (await root.getFileHandle(name, { create: true })).createSyncAccessHandle(),
  ).catch(remove);
  const attempt = (work: (open: FileSystemSyncAccessHandle) => void): void => {
    try {
      if (handle !== null) work(handle);
    } catch {
      handle?.close();
      handle = null;
      remove().catch(() => undefined);
    }
  };
  const clear = (): void =>
    attempt((open) => {
      open.truncate(0);
      open.flush();
    });
  clear();
  return handle && { clear, write: (bytes) => attempt((open) => open.write(bytes, { at: 0 })) };
}
