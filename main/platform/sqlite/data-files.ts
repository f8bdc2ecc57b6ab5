/** Detects that the database's files were deleted or replaced while they are open. */
import { statSync } from 'node:fs';
import { join } from 'node:path';
import type { PeerError } from '../../../shared/model.ts';
import { DATABASE_FILE } from '../../peer/storage/file-names.ts';

/**
 * Remembers the inodes of an open database. Most systems allow deleting or replacing open files, and SQLite then keeps
 * writing to the unlinked ones.
 */
export class OpenFiles {
  readonly #identities: ReadonlyMap<string, string | null>;

  constructor(folder: string) {
    this.#identities = new Map(removableIn(folder).map((each) => [each, identityOf(each)]));
  }

  /** Whether the paths still refer to the same files. */
  areThere(): boolean {
    return [...this.#identities].every(([file, identity]) => identityOf(file) === identity);
  }
}

/** Windows does not allow deleting open files. */
function removableIn(folder: string): readonly string[] {
  const names = [DATABASE_FILE, `${DATABASE_FILE}-wal`];
  return process.platform === 'win32' ? [] : names.map((name) => join(folder, name));
}

/** Device and inode; null if the file is missing. */
function identityOf(file: string): string | null {
  try {
    const { dev, ino } = statSync(file, { bigint: true });
    return `${dev}:${ino}`;
  } catch {
    // Deleted, or the drive is gone.
    return null;
  }
}

export function filesGoneError(folder: string): PeerError {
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
