/** Keeps a chat offline at the start if the user has blocked anybody, and it has never been compared with the blocks. closings.ts releases it. */
import type { ServiceDeps } from '../common/lazy-service.ts';
import { hasWarnedOf } from '../../groups/store/losses.ts';

/** Returns whether any chat is held. */
export function holdChats({
  manager,
  settingsStore,
}: Pick<ServiceDeps, 'manager' | 'settingsStore'>): boolean {
  const unchecked = manager
    .list()
    .filter(({ settings }) => settings?.colours !== undefined && settings.blocked === undefined);
  if (unchecked.length === 0) return false;
  const hasBlocks = settingsStore.synced.all('block').some(({ value }) => value);
  if (!hasBlocks && !hasWarnedOf(settingsStore.store, 'synced')) return false;
  for (const { closing } of unchecked) closing.isHeld = true;
  return true;
}
