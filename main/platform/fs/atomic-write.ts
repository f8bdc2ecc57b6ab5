/** Writes a file piece by piece. It gets its name once it is whole, so a failure spoils no older file. */
import { randomUUID } from 'node:crypto';
import { open, rename, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { retryWhileBusy } from './retry-busy.ts';

/** Throws what the system says, or what the pieces throw. */
export async function saveAs(
  path: string,
  pieces: AsyncIterable<string | Uint8Array> | Iterable<string>,
): Promise<void> {
  // Others may write into the folder, too. So the draft has a name that nobody can guess, and `wx` opens no file or
  // symbolic link that is there: that would keep its owner and its rights.
  const draft = join(dirname(path), `lockstep-${randomUUID()}.part`);
  // Nobody else on this computer may read the conversation.
  const file = await open(draft, 'wx', 0o600);
  try {
    for await (const piece of pieces) await file.appendFile(piece);
    await file.sync();
    await file.close();
    await retryWhileBusy(() => rename(draft, path));
  } catch (error) {
    await file.close();
    await rm(draft, { force: true });
    throw error;
  }
}
