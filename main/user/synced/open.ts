/** The devices' service and the other services load apart, in either order, and share one table. */
import { lazyFor } from '../../../shared/util/lazy.ts';
import type { SettingsStore } from '../../groups/settings/settings-store.ts';
import { rowsOfOldTables } from './old-formats.ts';
import { SyncedValues } from './synced-values.ts';

export const syncedValuesOf = lazyFor((settingsStore: SettingsStore): SyncedValues => {
  const synced = new SyncedValues(settingsStore);
  synced.merge(rowsOfOldTables(settingsStore));
  return synced;
});
