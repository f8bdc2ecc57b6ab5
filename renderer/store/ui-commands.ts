/** Runs the commands of menus, shortcuts and the palette (shared/ui-commands.ts). */
import { createStore } from 'zustand/vanilla';
import {
  type AppView,
  type GroupRef,
  type Settings,
  TEXT_SIZES,
} from '../../shared/ipc/contract.ts';
import type { Args } from '../../shared/ipc/requests.ts';
import { isCurrentMember } from '../../shared/model.ts';
import { personsOf, selfMemberOf } from '../../shared/persons.ts';
import { isHostCommand, type UiCommand } from '../../shared/ui-commands.ts';
import type { ChatActions } from './chat-actions.ts';
import type { ChatState } from './chat-state.ts';
import { newestMessage } from './conversation/references.ts';
import { hasReachSetting, isMailboxAvailable } from './reach.ts';
import {
  canSendToGroup,
  hasReducedNotifications,
  listedMembersOf,
  otherGroups,
  removerName,
  selectedGroup,
  titleUnreadCount,
} from './selectors.ts';
import { adjacentTopic, isClosedToUser, nextUnreadTopic, shownTopic, topicsIn } from './topics.ts';
import type { TopicId } from '../../shared/model.ts';
import type { NotificationLevel } from '../../shared/mute.ts';
import type { StateStore } from './state-store.ts';

/** Carries the command `call` to the calls' feature, which starts it within the same tap, or asks first. */
export const callRequests = createStore<Args<'startCall'>>(() => ({ group: '', mustExist: false }));

export function isCommandEnabled(state: ChatState, command: UiCommand): boolean {
  const { app, phase } = state;
  // A command that follows a switch at once is meant for the new group.
  const isOpen = phase.kind === 'open' || (phase.kind === 'switching' && app.selected !== null);
  if (isHostCommand(command)) return app.capabilities.host === 'desktop';
  switch (command) {
    case 'call':
      return app.selected !== null && canCall(state);
    case 'disappear':
    case 'status':
      return isOpen && state.status !== null;
    case 'inspector':
      return isOpen && app.capabilities.inspects;
    case 'lab':
      return app.capabilities.inspects;
    case 'reach':
    case 'safety-number':
      return isOpen && isOfferedToMember(state, command);
    case 'block': {
      const group = selectedGroup(app);
      return group?.phase === 'open' && group.isDirect === true && group.closing !== 'blocked';
    }
    case 'search':
    case 'gallery':
    case 'pins':
    case 'export':
      return isOpen;
    case 'group-info':
      // A direct chat has nothing to show there, except a description.
      return (
        isOpen && (state.status?.direct === undefined || state.status.description !== undefined)
      );
    case 'larger-text':
    case 'smaller-text':
    case 'normal-text':
      return app.capabilities.setsSpellingAndZoom;
    case 'backup':
      return app.groups.length > 0;
    case 'recovery':
      return (app.recovery?.coverable.length ?? 0) > 0;
    case 'shortcuts':
      return app.capabilities.host === 'desktop';
    case 'invite':
    case 'name-group':
      return isCommandEnabled(state, 'name-self') && state.status?.direct === undefined;
    case 'name-self':
      return isOpen && removerName(state.status) === null;
    case 'import':
    case 'poll':
    case 'event':
    case 'task':
    case 'list':
    case 'queue':
      return (
        isOpen && canSendToGroup(state.status) && !isClosedToUser(state.status, shownTopic(state))
      );
    case 'topic':
      return isOpen && canSendToGroup(state.status);
    case 'topics':
      return topicsIn(state).length > 0;
    case 'diagnostics':
      return app.capabilities.listens && (isOpen || phase.kind === 'joining');
    case 'forward':
      return newestMessage(state) !== null && otherGroups(state).length > 0;
    case 'select-messages':
      return isOpen && newestMessage(state) !== null && state.selection === null;
    case 'mute':
    case 'leave-group':
      return app.selected !== null;
    case 'mark-unread':
    case 'pin-group':
    case 'archive-group':
      return app.selected !== null && phase.kind !== 'joining';
    case 'search-all':
    case 'bookmarks':
    case 'mentions':
      return app.groups.length > 0;
    case 'next-group':
    case 'previous-group':
      return (
        topicsIn(state).length > 0 ||
        app.groups.some(({ isArchived, ref }) => ref !== app.selected && isArchived !== true)
      );
    case 'next-unread':
      return nextUnreadTopic(state, true) !== undefined || nextUnread(state) !== null;
    default:
      return true;
  }
}

function canCall({ status }: ChatState): boolean {
  const self = selfMemberOf(status);
  if (status === null || self === null || !isCurrentMember(self)) return false;
  return (
    status.closed === undefined && personsOf(status.members).filter(isCurrentMember).length > 1
  );
}

/** A removed member has no use for the mailbox and the safety check. */
function isOfferedToMember(state: ChatState, command: 'reach' | 'safety-number'): boolean {
  const { status } = state;
  if (status === null || removerName(status) !== null) return false;
  if (command === 'reach')
    return status.mailbox !== undefined || isMailboxAvailable(state) || hasReachSetting(state);
  const { offline, online } = listedMembersOf(status);
  return online.length + offline.length > 1;
}

/** Ending a timed mute restores the level that the group had before. */
function toggledMute({ app }: ChatState): NotificationLevel | null {
  const group = selectedGroup(app);
  if (group?.mutedUntil !== undefined && group.notificationLevel !== 'off')
    return group.notificationLevel;
  return hasReducedNotifications(group) ? null : 'off';
}

/** Returns a function that runs a command, or does nothing if it is disabled. */
export function createCommandRunner(
  store: StateStore,
  actions: Omit<ChatActions, 'run'>,
): (command: UiCommand) => void {
  const { chooseSettings, openDialog, openSearch, selectGroup, setNotificationLevel } = actions;

  /** Closes any dialog, which would cover the place. */
  function show(place: GroupOrTopic): void {
    openDialog(null);
    void ('group' in place ? selectGroup(place) : actions.selectTopic(place));
  }

  return (command) => {
    const state = store.getState();
    if (!isCommandEnabled(state, command)) return;
    const { selected, settings } = state.app;
    if (isHostCommand(command)) return void actions.runHostCommand({ command });
    switch (command) {
      case 'call':
        if (selected !== null) callRequests.setState({ group: selected, mustExist: false });
        return;
      case 'inspector':
        void actions.openInspector({ message: null });
        return;
      case 'lab':
        void actions.openLab();
        return;
      case 'block':
        openDialog({ kind: 'block', who: null });
        return;
      case 'topic':
      case 'topics':
        openDialog({ kind: command });
        return;
      case 'new-group':
        show({ group: null });
        return;
      case 'next-group':
        return show(adjacentPlace(state, 1));
      case 'previous-group':
        return show(adjacentPlace(state, -1));
      case 'next-unread':
        return show(nextUnreadPlace(state));
      case 'search':
        openSearch();
        return;
      case 'search-all':
        openDialog(null);
        actions.setGroupListSearch({ isFocusRequested: true });
        return;
      case 'mark-unread':
        void actions.markUnread({ isOn: true });
        return;
      case 'pin-group':
        void actions.pinGroup({ isOn: selectedGroup(state.app)?.isPinned !== true });
        return;
      case 'archive-group':
        void actions.archiveGroup({ isOn: selectedGroup(state.app)?.isArchived !== true });
        return;
      case 'mute':
        if (selected !== null) void setNotificationLevel({ notificationLevel: toggledMute(state) });
        return;
      case 'larger-text':
      case 'smaller-text':
      case 'normal-text':
        chooseSettings({ ...settings, textSize: nextTextSize(settings, command) });
        return;
      case 'forward': {
        const newest = newestMessage(state);
        if (newest !== null) void actions.forwardMessage(newest);
        return;
      }
      case 'select-messages':
        openDialog(null);
        actions.beginSelection(null);
        return;
      case 'name-group':
      case 'name-self':
      case 'export':
      case 'leave-group':
        if (selected !== null) openDialog({ kind: command, group: selected });
        return;
      // The compiler matches a union of at most 25 kinds with `DialogState`.
      case 'bookmarks':
      case 'disappear':
      case 'mentions':
      case 'profile':
        return openDialog({ kind: command });
      default:
        openDialog({ kind: command });
    }
  };
}

type GroupOrTopic = { readonly group: GroupRef | null } | { readonly topic: TopicId | null };

function adjacentPlace(state: ChatState, step: 1 | -1): GroupOrTopic {
  const topic = adjacentTopic(state, step);
  return topic === undefined ? { group: adjacentGroup(state.app, step) } : { topic };
}

/** The unread topics below come first, then the other groups, and then the topics above. */
function nextUnreadPlace(state: ChatState): GroupOrTopic {
  const group = nextUnread(state);
  const topic = nextUnreadTopic(state, group === null);
  return topic === undefined ? { group } : { topic };
}

/** The next or previous group outside the archive, wrapping around. */
function adjacentGroup({ groups: all, selected }: AppView, step: 1 | -1): GroupRef | null {
  const groups = all.filter(({ isArchived }) => isArchived !== true);
  const at = groups.findIndex(({ ref }) => ref === selected);
  // From the start card, next is the first group and previous is the last.
  const next = at === -1 && step === -1 ? -1 : at + step;
  return groups.at(next % groups.length)?.ref ?? null;
}

/** The next group with unread messages, wrapping around; null if there is none. */
function nextUnread(state: ChatState): GroupRef | null {
  const { groups, selected } = state.app;
  const at = groups.findIndex(({ ref }) => ref === selected);
  const others = [...groups.slice(at + 1), ...groups.slice(0, Math.max(0, at))];
  const next = others.find((group) => titleUnreadCount(state, group) > 0);
  return next?.ref ?? null;
}

function nextTextSize(
  { textSize }: Settings,
  command: 'larger-text' | 'smaller-text' | 'normal-text',
): Settings['textSize'] {
  if (command === 'normal-text') return 100;
  const at = TEXT_SIZES.indexOf(textSize);
  return TEXT_SIZES[command === 'larger-text' ? at + 1 : at - 1] ?? textSize;
}
