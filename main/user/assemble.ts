/** The composition root of a user's groups, for the desktop app and for a browser's worker. */
import { DraftManager } from '../groups/draft-manager/draft-manager.ts';
import { GroupManager, type GroupManagerDeps } from '../groups/group-manager.ts';
import { Labels } from './people/labels.ts';
import { UserServices, type UserServicesDeps } from './user-services.ts';

/** What all windows share. */
export interface AssembledGroups {
  readonly manager: GroupManager;
  readonly drafts: DraftManager;
  readonly user: UserServices;
}

export function assembleGroups(
  deps: Omit<GroupManagerDeps, 'labels'> & Omit<UserServicesDeps, 'drafts' | 'labels' | 'manager'>,
): AssembledGroups {
  // A merge happens while a status is being built.
  const onMerged = (): void =>
    queueMicrotask(() => manager.list().forEach((session) => session.refreshStatus()));
  const labels = new Labels({ ...deps, onMerged });
  const manager = new GroupManager({ ...deps, labels });
  const drafts = new DraftManager({ manager, settingsStore: deps.settingsStore });
  const user = new UserServices({ ...deps, drafts, labels, manager });
  manager.subscribe(user);
  drafts.subscribe(user);
  return { manager, drafts, user };
}
