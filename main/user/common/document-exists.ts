/** Looks at a lazily loaded service's state on the disk, without loading the service. */
import { files } from '#platform/files';
import * as v from 'valibot';
import type { SettingsStore } from '../../groups/settings/settings-store.ts';

/** Whether a service has a file beside the groups' folders. An unreadable one counts, so that its service is loaded and reports the error. */
export function documentExists({ folder }: Pick<SettingsStore, 'folder'>, name: string): boolean {
  try {
    return files.documents.read(files.join(folder, name)) !== null;
  } catch {
    return true;
  }
}

/** Null if the file is missing or damaged. Its service reports the damage. */
export function readDocument<Data>(
  { folder }: Pick<SettingsStore, 'folder'>,
  name: string,
  schema: v.GenericSchema<unknown, Data>,
): Data | null {
  try {
    return v.parse(schema, JSON.parse(files.documents.read(files.join(folder, name)) ?? ''));
  } catch {
    return null;
  }
}
