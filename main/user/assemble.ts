/** The composition root of a user's groups, for the desktop app and for a browser's worker. */
import { DraftManager } from '../groups/draft-manager/draft-manager.ts';
import { GroupManager, type GroupManagerDeps } from '../groups/group-manager.ts';
import { UserServices, type UserServicesDeps } from './user-services.ts';

/** What all windows share. */
export interface AssembledGroups {
  readonly manager: GroupManager;
  readonly drafts: DraftManager;
  readonly user: UserServices;
}

export function assembleGroups(
  deps: GroupManagerDeps & Omit<UserServicesDeps, 'drafts' | 'manager'>,
): AssembledGroups {
  const manager = new GroupManager(deps);
  const drafts = new DraftManager({ manager, settingsStore: deps.settingsStore });
  const user = new UserServices({ ...deps, drafts, manager });
  manager.subscribe(user);
  drafts.subscribe(user);
  return { manager, drafts, user };
}
