/** A group manager with one window controller, without Electron. */
import { DESKTOP_CAPABILITIES } from '../../../shared/ipc/capabilities.ts';
import { NOBODY_NEARBY } from '../../../shared/ipc/contract.ts';
import { err } from '../../../shared/util/result.ts';
import type { openPeer } from '../../peer/assembly/peer.ts';
import { accountName } from '../../platform/account-name.ts';
import { createLogger } from '../../platform/logger.ts';
import { GroupManager, type GroupManagerDeps } from '../group-manager.ts';
import { SuspendablePeers } from '../peer-handle/suspendable-peer.ts';
import type { SettingsStore } from '../settings/settings-store.ts';
import { Labels } from '../../user/people/labels.ts';
import { UserServices } from '../../user/user-services.ts';
import {
  WindowController,
  type WindowControllerDeps,
} from '../../user/window/window-controller.ts';
import { localViews } from './local-views.ts';
import { DraftManager } from '../draft-manager/draft-manager.ts';

const nothing = (): void => undefined;
const later = async (): Promise<void> => undefined;

/** The options that a test overrides; the rest are stubs. */
type Given = Partial<GroupManagerDeps & WindowControllerDeps>;

export function createGroupFixture(
  open: typeof openPeer,
  settingsStore: SettingsStore,
  given: Given = {},
): {
  readonly manager: GroupManager;
  readonly user: UserServices;
  readonly controller: WindowController;
} {
  const logger = createLogger({ level: 'silent' });
  const labels = new Labels({ logger, settingsStore, onMerged: nothing, onPartnerKnown: nothing });
  const manager = new GroupManager({
    labels,
    openPeerHandle: new SuspendablePeers(open).openPeerHandle,
    views: localViews,
    settingsStore,
    site: () => null,
    logger,
    forgetInvite: later,
    notifier: {
      close: nothing,
      forget: nothing,
      update: nothing,
      onMessageRemoved: nothing,
      onAdmitted: nothing,
      onAppointed: nothing,
      onRead: nothing,
      onListNotice: nothing,
    },
    ...given,
  });
  const drafts = new DraftManager({ manager, settingsStore });
  // It answers requests, but hears of nothing but the shutdown.
  const user = new UserServices({
    drafts,
    labels,
    manager,
    settingsStore,
    kind: 'computer',
    defaultName: 'Test',
    site: () => null,
    pages: null,
    logger,
    openPeerHandle: async () => err({ code: 'NOT_READY', message: 'no pairing', fatal: true }),
    capabilities: DESKTOP_CAPABILITIES,
    notifier: { knownInvitations: new Set(), onInvitations: nothing },
  });
  manager.subscribe({ beforeShutdown: () => user.beforeShutdown() });
  const controller: WindowController = openSession(manager, settingsStore, {
    drafts,
    user,
    ...given,
  });
  return { manager, user, controller };
}

/** Opens a window controller on these groups. */
export function openSession(
  manager: GroupManager,
  settingsStore: SettingsStore,
  given: Partial<WindowControllerDeps> & Pick<WindowControllerDeps, 'drafts' | 'user'>,
): WindowController {
  return new WindowController({
    manager,
    settingsStore,
    discovery: {
      view: () => NOBODY_NEARBY,
      advertiseNearby: () => null,
      setInviting: () => null,
      answerInviteRequests: () => null,
      askToJoinNearby: () => null,
      searchNearby: () => null,
    },
    region: 'en-GB',
    version: '0.0.0',
    accountName,
    update: () => null,
    prefill: {},
    send: nothing,
    ...given,
  });
}
