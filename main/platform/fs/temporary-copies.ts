/**
 * Temporary copies of blobs for other programs to open, with their original names and a quarantine mark. They are
 * read-only, because edits in this hidden folder would be lost. A copy is removed with its blob, or when the group is
 * next opened.
 */
import { constants } from 'node:fs';
import { chmod, copyFile, mkdir, rm, stat, truncate } from 'node:fs/promises';
import { join } from 'node:path';
import type { TemporaryCopies } from '../../peer/platform/files.ts';
import { retryWhileBusy } from './retry-busy.ts';
import { quarantine } from './quarantine.ts';

/** A copy's folder is named by this many digits of the digest: some programs cannot handle long paths. */
const FOLDER_NAME_DIGITS = 16;

export class TemporaryCopyFolder implements TemporaryCopies {
  readonly #folder: string;

  constructor(folder: string) {
    this.#folder = folder;
  }

  async create(
    digest: string,
    from: { path: string; size: number },
    name: string,
  ): Promise<string> {
    const folder = this.#folderOf(digest);
    const path = join(folder, name);
    if ((await stat(path).catch(() => null)) !== null) return path;
    await mkdir(folder, { recursive: true, mode: 0o700 });
    // A copy-on-write clone, where the file system supports it.
    await copyFile(from.path, path, constants.COPYFILE_FICLONE);
    await truncate(path, from.size);
    await quarantine(path);
    await chmod(path, 0o400);
    return path;
  }

  async remove(digest: string): Promise<void> {
    await tryRemove(this.#folderOf(digest));
  }

  async removeAll(): Promise<void> {
    await tryRemove(this.#folder);
  }

  #folderOf(digest: string): string {
    return join(this.#folder, digest.slice(0, FOLDER_NAME_DIGITS));
  }
}

/** Files that another program has open stay until the next attempt. */
async function tryRemove(folder: string): Promise<void> {
  await retryWhileBusy(() => rm(folder, { recursive: true, force: true })).catch(() => undefined);
}
