/** Keeps a chat offline at the start if the user has blocked anybody, and it has never been compared with the blocks. closings.ts releases it. */
import * as v from 'valibot';
import type { ServiceDeps } from '../common/lazy-service.ts';
import { readDocument } from '../common/document-exists.ts';

export const DIRECT_FILE = 'direct.json';

const withBlocks = v.object({
  inboxes: v.record(v.string(), v.object({ blocks: v.array(v.object({ isOn: v.boolean() })) })),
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
  const { inboxes = {} } = readDocument(settingsStore, DIRECT_FILE, withBlocks) ?? {};
  if (!Object.values(inboxes).some(({ blocks }) => blocks.some(({ isOn }) => isOn))) return false;
  for (const { closing } of unchecked) closing.isHeld = true;
  return true;
}
