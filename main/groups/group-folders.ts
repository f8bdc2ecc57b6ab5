/**
 * Deletes a group's data folder, with its conversation and keys. When the user leaves a group, the folder is renamed
 * first, so that a crash leaves neither a listed group with partial data nor an orphaned folder.
 */
import { files } from '#platform/files';
import type { Logger } from '../util/logger.ts';

/** The suffix of folders marked for deletion, and of no others. */
const DELETION_SUFFIX = '.left';

/** Removes a folder recursively, and logs a failure. */
export async function removeFolder(folder: string, logger: Logger): Promise<void> {
  try {
    await files.removeFolder(folder);
  } catch (error) {
    logger.warn('folder-not-removed', { folder, reason: (error as Error).message });
  }
}

/**
 * Marks a folder for deletion by renaming it, so that it is removed by the next start at the latest. Returns its path.
 */
export async function markFolderForDeletion(folder: string): Promise<string> {
  const marked = `${folder}${DELETION_SUFFIX}`;
  try {
    await files.rename(folder, marked);
    return marked;
  } catch {
    // The folder is already gone, or a file in it is still open. The caller then removes it in place.
    return folder;
  }
}

/** Removes the subfolders of `folders` that are marked for deletion. */
export async function removeMarkedFolders(folders: string, logger: Logger): Promise<void> {
  const entries = await files.list(folders).catch(() => []);
  for (const { name } of entries.filter((entry) => entry.name.endsWith(DELETION_SUFFIX))) {
    await removeFolder(files.join(folders, name), logger);
  }
}
