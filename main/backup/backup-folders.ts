/** The folders of a data root that backups and restores use. */
import { files } from '#platform/files';

export function groupsFolderOf(root: string): string {
  return files.join(root, 'groups');
}

/** Lies beside the groups, so that no rename crosses drives. Backups skip a name with a dot. */
export function scratchFolderOf(root: string): string {
  return files.join(groupsFolderOf(root), 'backup.part');
}

/** An unpacked and checked backup. Its existence is the commit point of a restore. */
export function committedFolderOf(root: string): string {
  return files.join(groupsFolderOf(root), 'backup.restored');
}
