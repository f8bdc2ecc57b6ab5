/** Tells whether a lazily loaded service has state on the disk. */
import { files } from '#platform/files';
import type { SettingsStore } from '../../groups/settings/settings-store.ts';

/** Whether a service has a file beside the groups' folders. An unreadable one counts, so that its service is loaded and reports the error. */
export function documentExists({ folder }: Pick<SettingsStore, 'folder'>, name: string): boolean {
  try {
    return files.documents.read(files.join(folder, name)) !== null;
  } catch {
    return true;
  }
}
