/** Keeps a chat offline at the start if the user has blocked anybody, and it has never been compared with the blocks. closings.ts releases it. */
import * as v from 'valibot';
import type { ServiceDeps } from '../common/lazy-service.ts';
import { peekDocument } from '../../groups/store/split-table.ts';
import { mayHaveBlocks } from '../synced/synced-table.ts';

export const DIRECT_TABLE = 'direct';

/** An old table has the blocks until the services have loaded once. */
const withBlocks = v.object({
  inboxes: v.record(
    v.string(),
    v.object({ blocks: v.optional(v.array(v.object({ isOn: v.boolean() }))) }),
  ),
});

/** Returns whether any chat is held. */
export function holdChats({
  manager,
  settingsStore,
}: Pick<ServiceDeps, 'manager' | 'settingsStore'>): boolean {
  const unchecked = manager
    .list()
    .filter(({ settings }) => settings?.colours !== undefined && settings.blocked === undefined);
  if (unchecked.length === 0) return false;
  const stored = peekDocument(settingsStore.store, DIRECT_TABLE);
  const inboxes = v.is(withBlocks, stored) ? stored.inboxes : {};
  const hasOld = Object.values(inboxes).some(({ blocks }) => blocks?.some(({ isOn }) => isOn));
  if (!hasOld && !mayHaveBlocks(settingsStore.store)) return false;
  for (const { closing } of unchecked) closing.isHeld = true;
  return true;
}
