/** Detects that the database's files were deleted or replaced while they are open. */
import { statSync } from 'node:fs';
import { join } from 'node:path';
import type { PeerError } from '../../../shared/model.ts';
import { DATABASE_FILE } from '../../peer/storage/file-names.ts';

/**
 * Remembers the inodes of an open database, and returns a check that fails once its paths refer to other files. Most systems
 * allow deleting or replacing open files, and SQLite then keeps writing to the unlinked ones. Windows does not allow it.
 */
export function watchDataFiles(folder: string): () => PeerError | null {
  if (process.platform === 'win32') return () => null;
  const files = [DATABASE_FILE, `${DATABASE_FILE}-wal`].map((name) => join(folder, name));
  const identities = files.map(identityOf);
  return () =>
    files.every((file, i) => identityOf(file) === identities[i]) ? null : filesGoneError(folder);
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

function filesGoneError(folder: string): PeerError {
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
