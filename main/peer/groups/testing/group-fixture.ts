/** The groups of a machine with one window, and no app around them. */
import { NOBODY_NEARBY } from '../../../../shared/ipc/contract.ts';
import { createLogger } from '../../../platform/logger.ts';
import type { Groups } from '../settings-store.ts';
import { Home, type HomeOptions } from '../group-manager.ts';
import type { Node, OpenNode } from '../open-group.ts';
import { Sleeper } from '../suspendable-peer.ts';
import { Viewer, type ViewerOptions } from '../window/window-session.ts';
import { localViews } from './local-views.ts';

const nothing = (): void => undefined;
const later = async (): Promise<void> => undefined;

/** What the test has something to say about; nothing comes of the rest. */
type Given = Partial<HomeOptions & ViewerOptions>;

export function atHome(
  open: OpenNode<Node>,
  groups: Groups,
  given: Given = {},
): { readonly home: Home; readonly viewer: Viewer } {
  const home = new Home({
    openNode: new Sleeper(open).openNode,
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
export function lookAt(home: Home, groups: Groups, given: Partial<ViewerOptions> = {}): Viewer {
  const asking = { answer: nothing, ask: later, giveUp: nothing, search: nothing };
  const neighbours = { ...asking, hide: nothing, show: later };
  return new Viewer({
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
