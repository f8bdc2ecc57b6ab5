/** The groups of a machine with one window, and no app around them. */
import { NOBODY_NEARBY } from '../../../../shared/ipc/contract.ts';
import { createLogger } from '../../../platform/logger.ts';
import type { SettingsStore } from '../settings-store.ts';
import { GroupManager, type GroupManagerOptions } from '../group-manager.ts';
import type { Node, OpenNode } from '../open-group.ts';
import { SuspendablePeer } from '../suspendable-peer.ts';
import { WindowSession, type WindowSessionOptions } from '../window/window-session.ts';
import { localViews } from './local-views.ts';

const nothing = (): void => undefined;
const later = async (): Promise<void> => undefined;

/** What the test has something to say about; nothing comes of the rest. */
type Given = Partial<GroupManagerOptions & WindowSessionOptions>;

export function atHome(
  open: OpenNode<Node>,
  groups: SettingsStore,
  given: Given = {},
): { readonly home: GroupManager; readonly viewer: WindowSession } {
  const home = new GroupManager({
    openNode: new SuspendablePeer(open).openNode,
    views: localViews,
    groups,
    site: null,
    log: createLogger({ level: 'silent' }),
    forgetInvite: later,
    announcer: { correct: nothing, hear: nothing, letIn: nothing, seen: nothing, turned: nothing },
    ...given,
  });
  return { home, viewer: lookAt(home, groups, given) };
}

/** A window on these groups. */
export function lookAt(
  home: GroupManager,
  groups: SettingsStore,
  given: Partial<WindowSessionOptions> = {},
): WindowSession {
  const asking = { answer: nothing, ask: later, giveUp: nothing, search: nothing };
  const neighbours = { ...asking, hide: nothing, show: later };
  return new WindowSession({
    home,
    groups,
    neighbours: { ...neighbours, view: () => NOBODY_NEARBY },
    region: 'en-GB',
    version: '0.0.0',
    update: () => null,
    prefill: {},
    statusPolls: { add: () => nothing },
    send: nothing,
    ...given,
  });
}
