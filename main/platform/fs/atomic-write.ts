/** Writes a stream to a temporary file, syncs it and renames it, so that a failure never damages an existing file. */
import { randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';
import { lstat, open, readdir, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { renameNew } from './retry-busy.ts';

const PART_NAME = /^lockstep-[\da-f-]{36}\.part$/;
/** A temporary file that has not grown for this long has no writer. */
const ABANDONED_MS = 60_000;

/** The temporary files being written. A program that quits does not wait for its writers, and removes their files. */
const unfinished = new Set<string>();

function removeUnfinished(): void {
  for (const path of unfinished) {
    try {
      rmSync(path);
    } catch {
      // `removeAbandonedParts` gets another chance.
    }
  }
}

/** Throws file system errors, and errors from `chunks`. */
export async function writeFileAtomically(
  path: string,
  chunks: AsyncIterable<string | Uint8Array> | Iterable<string>,
): Promise<void> {
  // Other users may be able to write to the folder. So the temporary name is unguessable, and `wx` refuses an existing
  // file or symbolic link, which would keep its owner and permissions.
  const temporary = join(dirname(path), `lockstep-${randomUUID()}.part`);
  // Other users of this computer must not read the conversation.
  const file = await open(temporary, 'wx', 0o600);
  if (unfinished.size === 0) process.on('exit', removeUnfinished);
  unfinished.add(temporary);
  try {
    for await (const chunk of chunks) await file.appendFile(chunk);
    await file.sync();
    await file.close();
    await renameNew(temporary, path);
  } catch (error) {
    await file.close();
    await rm(temporary, { force: true });
    throw error;
  } finally {
    unfinished.delete(temporary);
    if (unfinished.size === 0) process.off('exit', removeUnfinished);
  }
}

/** Removes the temporary files that a crash or a pulled drive has left in a folder. Best effort. `now`: milliseconds since 1970. */
export async function removeAbandonedParts(folder: string, now: number): Promise<void> {
  const names = await readdir(folder).catch(() => []);
  const parts = names.filter((name) => PART_NAME.test(name)).map((name) => join(folder, name));
  await Promise.allSettled(
    parts.map(async (path) => {
      if (now - (await lstat(path)).mtimeMs > ABANDONED_MS) await rm(path);
    }),
  );
}
