/** Data roots of the app, without peers. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { openSettingsStore } from '../../groups/settings/settings-store.ts';
import { BLOB_FOLDER } from '../../peer/files/file-sharing.ts';
import { LogDatabase } from '../../peer/storage/database.ts';
import { createLogger } from '../../platform/logger.ts';

export const WORDS = 'lake fish boat summer tent moon';
export const logger = createLogger({ level: 'silent' });

/** Adds a group with an empty log, a draft and these blobs. Its title is its ref. */
export function addGroup(
  root: string,
  ref: string,
  origin: string,
  blobs: readonly Uint8Array[],
): void {
  const data = listGroup(root, ref, origin);
  const opened = LogDatabase.open(data);
  if (!opened.ok) throw new Error(opened.error.message);
  opened.value.close();
  const folder = join(data, BLOB_FOLDER);
  mkdirSync(folder);
  for (const [index, blob] of blobs.entries()) writeFileSync(join(folder, `${index}`), blob);
}

/** Adds a group to the settings alone, and returns its folder. */
export function listGroup(root: string, ref: string, origin: string): string {
  const store = openSettingsStore(root, logger);
  store.saveDraft(ref, `draft in ${ref}`);
  store.saveGroup({
    ...{ ref, origin, title: ref, id: 1, name: 'Ada', host: '127.0.0.1', port: 6001 },
    ...{ openedAt: 1, activeAt: 1, joinedAt: 1, readTo: null, notificationLevel: null },
    ...{ people: {}, verifiedKeys: [], diverged: false },
  });
  return store.folderOf(ref);
}
