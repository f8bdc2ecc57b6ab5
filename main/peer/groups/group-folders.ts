/**
 * Removing what a group has stored on this machine: its conversation and its keys. A group that is left for
 * good is set aside first, so that a crash in between leaves neither a group without its data nor data that
 * nobody knows of.
 */
import { files } from '#platform/files';
import type { Logger } from '../logger.ts';

/** The folder of a group that was left ends like this. No other one does. */
const asideEnding = '.left';

/** Removes a folder with all that is in it; the log says why if it can't. */
export async function removeFolder(folder: string, log: Logger): Promise<void> {
  try {
    await files.removeFolder(folder);
  } catch (error) {
    log.warn('folder-not-removed', { folder, reason: (error as Error).message });
  }
}

/** Renames a folder, so that it is removed at the next start at the latest. Returns the new name. */
export async function setAside(folder: string): Promise<string> {
  const aside = `${folder}${asideEnding}`;
  try {
    await files.rename(folder, aside);
    return aside;
  } catch {
    // The folder is gone already, or something in it is still open. Then it is removed where it is.
    return folder;
  }
}

/** Removes what was set aside among these folders. */
export async function removeSetAside(folders: string, log: Logger): Promise<void> {
  const entries = await files.list(folders).catch(() => []);
  for (const { name } of entries.filter((one) => one.name.endsWith(asideEnding))) {
    await removeFolder(files.join(folders, name), log);
  }
}
