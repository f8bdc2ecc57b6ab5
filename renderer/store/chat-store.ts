/**
 * Connects the store to a bridge, and builds its actions. feed.ts handles snapshots and events.
 * Closing the store ends all subscriptions.
 */
import type { StoreApi } from 'zustand/vanilla';
import { shallow } from 'zustand/vanilla/shallow';
import type { AppView, GroupSnapshot } from '../../shared/ipc/contract.ts';
import type { LockstepBridge } from '../../shared/ipc/requests.ts';
import type { MessageId } from '../../shared/model.ts';
import type { ChatActions } from './chat-actions.ts';
import type { ChatState } from './chat-state.ts';
import { createComposerActions } from './composer/composer-actions.ts';
import { createForwarding } from './conversation/forwarding.ts';
import { createNavigation } from './conversation/navigation.ts';
import { createPageLoader } from './conversation/page-loader.ts';
import { messageById } from './conversation/references.ts';
import { createSelectionActions } from './conversation/selection.ts';
import { Drafts, type DraftsState } from './composer/drafts.ts';
import { createFeed } from './feed.ts';
import { createAttachmentActions } from './files/attachment-actions.ts';
import { type DraftAttachmentActions, DraftAttachments } from './files/draft-attachments.ts';
import { SendOrder } from './files/send-order.ts';
import { openJournal } from './open-journal.ts';
import { PlaceSwitcher } from './composer/place-switcher.ts';
import { ReadReporter } from './read-mark.ts';
import { INITIAL_STATE } from './reducer.ts';
import { createIpcRequests, ignoreFailure, type IpcRequests } from './requests.ts';
import { createCommandRunner } from './ui-commands.ts';
import { createStateStore, type StateStore } from './state-store.ts';

/** Maximum number of referenced messages that one `findMessages` request looks up. */
const LOOKUP_BATCH_MAX = 100;

export interface ChatStore {
  readonly store: StoreApi<ChatState>;
  readonly drafts: StoreApi<DraftsState>;
  readonly actions: ChatActions;
  readonly close: () => void;
}

/** Connects a new store to a bridge and requests the first snapshot. `cached` is shown until that arrives. */
export function createChatStore(
  bridge: LockstepBridge,
  cached: { readonly app: Partial<AppView>; readonly snapshot: GroupSnapshot } | null = null,
): ChatStore {
  const store = createStateStore();
  if (cached !== null) {
    store.apply({
      ...cached,
      kind: 'snapshot-loaded',
      app: { ...INITIAL_STATE.app, ...cached.app },
    });
    store.setFields({ isCached: true });
  }
  const sendOrder = new SendOrder(store, (place, text) => drafts.restore(place, text));
  const { getSnapshot, journal } = openJournal(bridge, store, sendOrder);
  const feed = createFeed(bridge, store, getSnapshot);
  const loader = createPageLoader(bridge, store, 'conversation');
  const threadLoader = createPageLoader(bridge, store, 'thread');
  const requests = createIpcRequests(journal.ask, () => store.getState().app.selected);
  const reading = new ReadReporter(requests, store);
  const stopReadReports = reading.start();
  const drafts: Drafts = new Drafts(journal, store);
  const stopDrafts = drafts.start();
  const files = new DraftAttachments({ drafts, journal, order: sendOrder, requests, store });
  const switcher = new PlaceSwitcher({ bridge, drafts, feed, files, journal, requests, store });
  const navigation = createNavigation(bridge, store, switcher.actions);
  const fileActions: DraftAttachmentActions = files;
  const actions: Omit<ChatActions, 'run'> = {
    ...requests,
    ...createActions(requests, store, reading),
    ...createForwarding(requests, journal, store),
    ...switcher.actions,
    ...navigation.actions,
    ...createSelectionActions(store),
    ...fileActions,
    ...createAttachmentActions(requests, store),
    ensureMessageLoaded: createMessageLoader(bridge, store),
    ...createComposerActions({
      drafts,
      files,
      journal,
      reading,
      requests,
      sendOrder,
      store,
      switcher,
    }),
    showRange: loader.showRange,
    showThreadRange: threadLoader.showRange,
    retry: feed.refresh,
  };
  // A pending answer stays in its thread only if its root is here.
  const stopRootLookups = store.subscribe((state, before) => {
    const { pendingElsewhere } = state.conversation;
    if (pendingElsewhere === before.conversation.pendingElsewhere) return;
    for (const { threadRoot } of pendingElsewhere.values())
      if (threadRoot && messageById(state, threadRoot) === undefined)
        actions.ensureMessageLoaded(threadRoot);
  });
  const run = createCommandRunner(store, actions);
  const stopCommands = bridge.subscribe(({ kind, payload }) => {
    if (kind === 'command-chosen') run(payload);
  });
  feed.refresh();
  const stopFiles = files.start();
  return {
    store,
    drafts: drafts.store,
    actions: { ...actions, run },
    close: () => {
      feed.close();
      stopDrafts();
      loader.close();
      threadLoader.close();
      stopFiles();
      stopReadReports();
      stopCommands();
      navigation.stop();
      stopRootLookups();
    },
  };
}

/** The actions that also change the store's state. */
function createActions(requests: IpcRequests, store: StateStore, reading: ReadReporter) {
  return {
    pinMessage: async (args) => {
      const outcome = await requests.pinMessage(args);
      if (!outcome.ok) store.apply({ kind: 'error-reported', payload: outcome.error });
      return outcome;
    },
    ensureFileState: (message) =>
      void requests.getFile({ message }).then((file) => {
        if (file !== null) store.apply({ kind: 'file-changed', payload: file });
      }),
    confirmSafetyNumber: async (args) => {
      const comparisons = await requests.confirmSafetyNumber(args);
      if (comparisons !== null) store.setFields({ comparisons });
      return comparisons;
    },
    setNotificationLevel: (args) => {
      const group = args.group ?? store.getState().app.selected;
      if (group !== null) store.apply({ kind: 'mute-chosen', group, mute: args });
      return requests.setNotificationLevel(args);
    },
    markUnread: (args) => {
      const { app, attention } = store.getState();
      // The renderer keeps the selected group's unread count itself. Reset it as if the user had scrolled to the bottom.
      if (!args.isOn && (args.group ?? app.selected) === app.selected && !attention.isViewingEnd) {
        store.apply({ kind: 'attention-changed', isViewingEnd: true });
        store.apply({ kind: 'attention-changed', isViewingEnd: false });
      }
      return requests.markUnread(args);
    },
    chooseSettings: (settings) => {
      const before = store.getState().app.settings;
      if (settings === before) return;
      const chosen = (Object.keys(settings) as (keyof typeof settings)[]).filter(
        (name) => settings[name] !== before[name],
      );
      store.apply({ kind: 'settings-chosen', settings });
      void requests
        .saveSettings({ ...settings, chosen })
        .then(() => store.apply({ kind: 'settings-saved' }));
    },
    dismissListNotice: () => store.setFields({ listNotice: null }),
    setGroupListSearch: (change) =>
      store.setFields({ groupListSearch: { ...store.getState().groupListSearch, ...change } }),
    setViewingEnd: (isViewingEnd) => store.apply({ kind: 'attention-changed', isViewingEnd }),
    trackScreen: (range, isScrolling) => reading.trackScreen(range, isScrolling),
    readUpTo: (rowIndex) => reading.reportUpTo(rowIndex),
    readInThread: (seen) => reading.reportInThread(seen),
    setConversationVisible: (isVisible) =>
      store.apply({ kind: 'visibility-changed', isVisible, now: Date.now() }),
    openDialog: (dialog) => {
      // A repeated command keeps the object, by which the open dialog will close itself.
      if (!shallow(dialog, store.getState().dialog)) store.setFields({ dialog });
    },
    proposeGroup: (groupProposal) => store.setFields({ groupProposal }),
    closeDialog: (dialog) => {
      if (store.getState().dialog === dialog) store.setFields({ dialog: null });
    },
    showWarning: store.showWarning,
    dismissWarning: () => store.setFields({ warning: null }),
  } satisfies Partial<ChatActions>;
}

/** Loads messages that other messages refer to, such as the original of a reply. */
function createMessageLoader(
  bridge: LockstepBridge,
  store: StateStore,
): ChatActions['ensureMessageLoaded'] {
  const queuedIds = new Set<MessageId>();

  /** Looks up the messages that one render needs in as few requests as possible. */
  async function load(): Promise<void> {
    const group = store.getState().app.selected;
    const messages = [...queuedIds].slice(0, LOOKUP_BATCH_MAX);
    for (const message of messages) queuedIds.delete(message);
    if (queuedIds.size > 0) ignoreFailure(load());
    if (group === null) return;
    const rows = await bridge.findMessages({ group, messages });
    if (store.getState().app.selected === group)
      store.apply({ kind: 'referenced-loaded', requestedIds: messages, rows });
  }

  return (message) => {
    if (queuedIds.size === 0) queueMicrotask(() => ignoreFailure(load()));
    queuedIds.add(message);
  };
}
