/** Decides which groups are damaged or missing. A backup leaves them out, and a restore replaces no others. */
import type { GroupRef } from '../../shared/ipc/contract.ts';
import type { GroupManager } from '../groups/group-manager.ts';

/** Goes by the verdict of each group's peer, which the user sees too. So it first starts those that have not run yet. */
export async function damagedGroups(
  manager: Pick<GroupManager, 'list'>,
): Promise<readonly GroupRef[]> {
  await Promise.all(manager.list().map(({ opener }) => opener.whenStarted()));
  return manager.list().flatMap(({ phase, ref }) => {
    const error = phase.kind === 'ended' ? phase.error : null;
    return error?.code === 'CORRUPT' || error?.isGone === true ? ref : [];
  });
}
