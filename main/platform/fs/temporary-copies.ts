/**
 * Copies of files that other programs open. They have the names that people know and the mark of the internet. Nobody can
 * write to them: a change would be lost in a folder that nobody knows. A copy goes with its file, and when the group is opened
 * next.
 */
import { constants } from 'node:fs';
import { access, chmod, copyFile, mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { TemporaryCopies } from '../../peer/platform/files.ts';
import { retryWhileBusy } from './retry-busy.ts';
import { quarantine } from './quarantine.ts';

/** Letters of a digest that name the folder of a copy: some programs take no long paths. */
const SHORT = 16;

export class TemporaryCopyFolder implements TemporaryCopies {
  readonly #folder: string;

  constructor(folder: string) {
    this.#folder = folder;
  }

  async create(digest: string, from: string, name: string): Promise<string> {
    const folder = this.#folderOf(digest);
    const path = join(folder, name);
    const isThere = await access(path).then(
      () => true,
      () => false,
    );
    if (isThere) return path;
    await mkdir(folder, { recursive: true, mode: 0o700 });
    // Where the disk can do that, both share their bytes.
    await copyFile(from, path, constants.COPYFILE_FICLONE);
    await quarantine(path);
    await chmod(path, 0o400);
    return path;
  }

  async remove(digest: string): Promise<void> {
    await removed(this.#folderOf(digest));
  }

  async removeAll(): Promise<void> {
    await removed(this.#folder);
  }

  #folderOf(digest: string): string {
    return join(this.#folder, digest.slice(0, SHORT));
  }
}

/** What a program holds on to stays until the next time. */
async function removed(folder: string): Promise<void> {
  await retryWhileBusy(() => rm(folder, { recursive: true, force: true })).catch(() => undefined);
}
