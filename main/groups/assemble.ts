/** The composition root of a user's groups, for the desktop app and for a browser's worker. */
import { GroupManager, type GroupManagerDeps } from './group-manager.ts';
import { UserServices, type UserServicesDeps } from './user-services.ts';

export function assembleGroups(deps: GroupManagerDeps & Omit<UserServicesDeps, 'manager'>): {
  readonly manager: GroupManager;
  readonly user: UserServices;
} {
  const manager = new GroupManager(deps);
  const user = new UserServices({ ...deps, manager });
  manager.subscribe(user);
  return { manager, user };
}
