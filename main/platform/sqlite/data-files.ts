/** The files in a data folder, and whether somebody has taken them away while they are open. */
import { statSync } from 'node:fs';
import { join } from 'node:path';
import type { NodeError } from '../../../shared/model.ts';
import { DATABASE_FILE } from '../../peer/storage/file-names.ts';

export { DATABASE_FILE };

/**
 * The files of an open database. Most systems let anybody delete or replace them; SQLite then goes on writing to files
 * that nobody finds again.
 */
export class OpenFiles {
  readonly #identities: ReadonlyMap<string, string | null>;

  constructor(folder: string) {
    this.#identities = new Map(removableIn(folder).map((each) => [each, identityOf(each)]));
  }

  /** Whether they are still where they were opened. */
  areThere(): boolean {
    return [...this.#identities].every(([file, identity]) => identityOf(file) === identity);
  }
}

/** Windows keeps files that are open. */
function removableIn(folder: string): readonly string[] {
  const names = [DATABASE_FILE, `${DATABASE_FILE}-wal`];
  return process.platform === 'win32' ? [] : names.map((name) => join(folder, name));
}

/** Which file has this name; null if there is none. */
function identityOf(file: string): string | null {
  try {
    const { dev, ino } = statSync(file, { bigint: true });
    return `${dev}:${ino}`;
  } catch {
    // Deleted, or the drive is gone.
    return null;
  }
}

/** The error for files that are not there any more. */
export function vanished(folder: string): NodeError {
  return {
    code: 'DISK',
    message:
      `The data in ${folder} are gone: somebody has deleted or moved them, or their drive was taken out. Nothing that ` +
      'was said since then is stored there. Bring them back and start again, or join the group again in a new folder, ' +
      'with a new id.',
    fatal: true,
    isGone: true,
  };
}
