/** A temporary folder that is removed afterwards, also when a signal ends the judge. */
import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

export async function withScratchFolder<T>(use: (folder: string) => Promise<T>): Promise<T> {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'lockstep-judge-')));
  const remove = (): void => {
    try {
      // On Windows a process that is just ending still holds its files.
      rmSync(folder, { recursive: true, force: true, maxRetries: 10 });
    } catch {
      // A program has left something that can't be removed, which must not stop the class.
    }
  };
  process.on('exit', remove);
  try {
    return await use(folder);
  } finally {
    process.off('exit', remove);
    remove();
  }
}
