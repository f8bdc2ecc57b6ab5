/**
 * Hands a file to a peer that can't open its path, by a copy in the data folder. A service runs as another user, and systemd hides
 * the home and temporary folders from it.
 */
import { constants, createWriteStream, rmSync } from 'node:fs';
import { type FileHandle, mkdtemp, open, readdir, rm, stat } from 'node:fs/promises';
import { basename, join, resolve } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { FILE_BYTES_MAX } from '../../../shared/files/chunks.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { becomeOwnerOf } from './folder-owner.ts';

/** Begins the name of each copy's folder. A backup skips such a folder (main/backup/snapshot.ts). */
const PREFIX = 'sending-';
const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** Null unless it is a regular file that can be sent. Call it before anything drops root's privileges. */
export async function openToStage(path: string): Promise<FileHandle | null> {
  // Opening a named pipe would otherwise wait for a writer.
  const file = await open(path, constants.O_RDONLY | constants.O_NONBLOCK).catch(() => null);
  const stats = await file?.stat();
  if (stats?.isFile() === true && stats.size <= FILE_BYTES_MAX) return file;
  await file?.close();
  return null;
}

/** Calls `use` with the path of a copy that has the file's name, and then removes the copy. The error says why none could be made. */
export async function withStagedFile<Value>(
  { file, path }: { readonly file: FileHandle; readonly path: string },
  dataFolder: string,
  use: (copy: string) => Promise<Value>,
): Promise<Result<Value, string>> {
  let folder: string | null = null;
  const remove = (): void => {
    if (folder !== null) rmSync(folder, { recursive: true, force: true });
  };
  const onSignal = (signal: NodeJS.Signals): void => {
    remove();
    process.kill(process.pid, signal);
  };
  const stage = async (): Promise<string> => {
    becomeOwnerOf(dataFolder);
    await removeAbandonedCopies(dataFolder);
    folder = await mkdtemp(resolve(dataFolder, PREFIX));
    const copy = join(folder, basename(path));
    await pipeline(file.createReadStream(), createWriteStream(copy, { flags: 'wx' }));
    return copy;
  };
  for (const signal of SIGNALS) process.once(signal, onSignal);
  try {
    const copy = await stage().then(ok, (error: unknown) => err(String(error)));
    return copy.ok ? ok(await use(copy.value)) : copy;
  } finally {
    for (const signal of SIGNALS) process.off(signal, onSignal);
    remove();
  }
}

/** A killed command leaves its copy. A younger one may belong to a command that still runs. */
async function removeAbandonedCopies(dataFolder: string): Promise<void> {
  for (const name of await readdir(dataFolder)) {
    const folder = join(dataFolder, name);
    const stats = name.startsWith(PREFIX) ? await stat(folder).catch(() => null) : null;
    if (stats !== null && Date.now() - stats.mtimeMs > DAY_MS)
      await rm(folder, { recursive: true, force: true });
  }
}
