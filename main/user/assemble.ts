/** The composition root of a user's groups, for the desktop app and for a browser's worker. */
import { DraftManager } from '../groups/draft-manager/draft-manager.ts';
import { ReminderClock } from '../groups/overview/reminder-clock.ts';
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
  let isRefreshDue = false;
  const refresh = (): void => {
    isRefreshDue = false;
    for (const session of manager.list()) session.refreshStatus();
  };
  // A merge happens while a status is being built, and one status may bring many.
  const onMerged = (): void => {
    if (!isRefreshDue) queueMicrotask(refresh);
    isRefreshDue = true;
  };
  const onPartnerKnown = (chat: string): void =>
    queueMicrotask(() => manager.membershipsIn(chat).forEach((one) => one.refreshStatus()));
  const labels = new Labels({ ...deps, onMerged, onPartnerKnown });
  const manager = new GroupManager({ ...deps, labels });
  const drafts = new DraftManager({ manager, settingsStore: deps.settingsStore });
  const user = new UserServices({ ...deps, drafts, labels, manager });
  manager.subscribe(user);
  manager.subscribe(new ReminderClock(manager, deps.notifier));
  drafts.subscribe(user);
  return { manager, drafts, user };
}
