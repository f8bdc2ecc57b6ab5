/**
 * Feeds IPC events into the store, and builds its actions. It decides when to request a snapshot or a page of
 * rows; reducer.ts interprets the events. Closing the store ends all subscriptions.
 */
import type { StoreApi } from 'zustand/vanilla';
import { shallow } from 'zustand/vanilla/shallow';
import type { AppView, GroupRef, GroupSnapshot, RendererEvent } from '../../shared/ipc/contract.ts';
import type { Args, LockstepBridge } from '../../shared/ipc/requests.ts';
import type { MessageId, Seq } from '../../shared/model.ts';
import type { RowIndex } from '../../shared/view/row.ts';
import type { ChatActions } from './chat-actions.ts';
import type { ChatState } from './chat-state.ts';
import { createComposerActions } from './composer-actions.ts';
import {
  finalRowAt,
  isPageComplete,
  PAGE_SIZE,
  pageOf,
  topicFilterOf,
  VIEWPORT_SLACK,
} from './conversation/conversation.ts';
import { createForwarding } from './conversation/forwarding.ts';
import { messageById, pendingIndexOf, rowIndexOf } from './conversation/references.ts';
import { createSelectionActions } from './conversation/selection.ts';
import { createDraftSaver } from './draft-saver.ts';
import { createAttachmentActions } from './files/attachment-actions.ts';
import { type DraftAttachmentActions, DraftAttachments } from './files/draft-attachments.ts';
import { SendOrder } from './files/send-order.ts';
import { type OpenJournal, openJournal } from './open-journal.ts';
import { reportReadMark, reportReadUpTo } from './read-mark.ts';
import { type ChatEvent, INITIAL_STATE } from './reducer.ts';
import { createIpcRequests, describeFailure, type IpcRequests } from './requests.ts';
import { createCommandRunner } from './ui-commands.ts';
import { createStateStore, type StateStore } from './state-store.ts';

/** Maximum number of referenced messages that one `findMessages` request looks up. */
const LOOKUP_BATCH_MAX = 100;

export interface ChatStore {
  readonly store: StoreApi<ChatState>;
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
  const sendOrder = new SendOrder(store);
  const { getSnapshot, journal } = openJournal(bridge, store, sendOrder);
  const feed = createFeed(bridge, store, getSnapshot);
  const loader = createPageLoader(bridge, store);
  const requests = createIpcRequests(journal.ask, () => store.getState().app.selected);
  const stopReadReports = reportReadMark(requests, store);
  const draft = createDraftSaver(journal, store);
  const files = new DraftAttachments(requests, store, sendOrder);
  const fileActions: DraftAttachmentActions = files;
  const actions: Omit<ChatActions, 'run'> = {
    ...requests,
    ...createActions(requests, store),
    forwardMessage: createForwarding(requests, store),
    ...createNavigation(bridge, store),
    ...createSelectionActions(store),
    ...fileActions,
    ...createAttachmentActions(requests, store),
    ensureMessageLoaded: createMessageLoader(bridge, store),
    ...createComposerActions(requests, journal, store, {
      sendOrder,
      saveDraftTarget: draft.saveDraftTarget,
    }),
    scheduleDraftSave: draft.save,
    showRange: loader.showRange,
    retry: feed.refresh,
  };
  const run = createCommandRunner(store, actions);
  const stopCommands = bridge.subscribe(({ kind, payload }) => {
    if (kind === 'command-chosen') run(payload);
  });
  feed.refresh();
  const stopFiles = files.start();
  return {
    store,
    actions: { ...actions, run },
    close: () => {
      feed.close();
      draft.close();
      loader.close();
      stopFiles();
      stopReadReports();
      stopCommands();
    },
  };
}

/** The actions that also change the store's state. */
function createActions(requests: IpcRequests, store: StateStore) {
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
      const verifiedKeys = await requests.confirmSafetyNumber(args);
      if (verifiedKeys !== null) store.setFields({ verifiedKeys });
      return verifiedKeys;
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
      if (settings === store.getState().app.settings) return;
      store.apply({ kind: 'settings-chosen', settings });
      void requests.saveSettings(settings).then(() => store.apply({ kind: 'settings-saved' }));
    },
    dismissListNotice: () => store.setFields({ listNotice: null }),
    setGroupListSearch: (change) =>
      store.setFields({ groupListSearch: { ...store.getState().groupListSearch, ...change } }),
    setViewingEnd: (isViewingEnd) => store.apply({ kind: 'attention-changed', isViewingEnd }),
    readUpTo: async (rowIndex) => {
      const unread = await reportReadUpTo(requests, store, rowIndex);
      if (unread !== null) store.apply({ kind: 'partly-read', unread });
    },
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

/** Search and navigation actions for the selected conversation. */
function createNavigation(bridge: LockstepBridge, store: StateStore) {
  const selected = (): GroupRef | null => store.getState().app.selected;
  let latestJump = 0;

  function scrollToRow(rowIndex: RowIndex, keepsReturnPosition: boolean): void {
    store.setFields({ scrollRequest: { kind: 'row', rowIndex, keepsReturnPosition } });
  }

  /** Clears the topic filter, and resolves once that has taken effect. */
  async function clearTopicFilter(group: GroupRef): Promise<void> {
    await bridge.selectTopic({ group, topic: null });
    await store.waitFor(
      ({ app, conversation }) => app.selected !== group || conversation.topic === undefined,
    );
  }

  async function goTo(seq: Seq, keepsReturnPosition: boolean): Promise<void> {
    const group = selected();
    if (group === null) return;
    latestJump += 1;
    const generation = latestJump;
    const { topic } = store.getState().conversation;
    if (topic !== undefined && !(await isInTopic(bridge, { group, seq, topic })))
      await clearTopicFilter(group);
    const rowIndex = await bridge.findRowIndex({
      group,
      seq,
      ...topicFilterOf(store.getState().conversation),
    });
    // Drop the result if a newer jump or another group has superseded it.
    if (generation !== latestJump || group !== selected()) return;
    scrollToRow(Math.min(rowIndex, store.getState().conversation.rowCount), keepsReturnPosition);
  }

  /** Selects the group, and leaves its topic if necessary. */
  async function openMessage(group: GroupRef, messageId: MessageId): Promise<void> {
    latestJump += 1;
    const generation = latestJump;
    const isSuperseded = (): boolean => generation !== latestJump;
    await bridge.selectGroup({ group });
    await store.waitFor(
      ({ app }) =>
        app.selected === group || isSuperseded() || !app.groups.some(({ ref }) => ref === group),
    );
    if (isSuperseded() || selected() !== group) return;
    const loaded = (): RowIndex | null => rowIndexOf(store.getState().conversation, messageId);
    if (loaded() === null && store.getState().conversation.topic !== undefined)
      await clearTopicFilter(group);
    const rowIndex =
      loaded() ??
      (await bridge.findMessages({ group, messages: [messageId] }))[0]?.rowIndex ??
      null;
    if (rowIndex !== null && !isSuperseded() && group === selected()) scrollToRow(rowIndex, false);
  }

  return {
    openMessage: (group, message) => ignoreFailure(openMessage(group, message)),
    goTo: (seq, keepsReturnPosition = false) => ignoreFailure(goTo(seq, keepsReturnPosition)),
    goToMessage: (message, keepsReturnPosition = false) => {
      const pendingIndex = pendingIndexOf(store.getState().conversation, message);
      const seq = messageById(store.getState(), message)?.seq;
      if (typeof seq === 'number') ignoreFailure(goTo(seq, keepsReturnPosition));
      if (pendingIndex === null) return;
      latestJump += 1;
      scrollToRow(pendingIndex, keepsReturnPosition);
    },
    goBack: () => {
      latestJump += 1;
      store.setFields({ scrollRequest: { kind: 'back' } });
    },
    openSearch: (query = null) =>
      store.setFields({
        dialog: null,
        threadRoot: null,
        searchRequest: { query },
        highlightedQuery: query ?? '',
      }),
    openThread: (threadRoot) =>
      store.setFields({ threadRoot, searchRequest: null, highlightedQuery: '' }),
    endSearch: () => store.setFields({ searchRequest: null, highlightedQuery: '' }),
    highlightMatches: (query) => store.setFields({ highlightedQuery: query }),
  } satisfies Partial<ChatActions>;
}

/** Whether the entry at `seq` has a row in the topic. */
async function isInTopic(
  bridge: LockstepBridge,
  position: Required<Args<'findRowIndex'>>,
): Promise<boolean> {
  const { group, seq, topic } = position;
  const [row] = await bridge.loadRows({
    group,
    topic,
    from: await bridge.findRowIndex(position),
    limit: 1,
  });
  return row?.seq === seq;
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

/** The events that change the store's state. */
type StateEvent = Exclude<RendererEvent, { readonly kind: 'command-chosen' }>;

/**
 * Feeds IPC events into the store. While a snapshot is in flight, events are buffered and applied after it: the
 * snapshot may already include them, but they are idempotent. A group switch takes effect together with its snapshot,
 * so that no empty conversation is shown in between.
 */
function createFeed(
  bridge: LockstepBridge,
  store: StateStore,
  getSnapshot: OpenJournal['getSnapshot'],
): { readonly refresh: () => void; readonly close: () => void } {
  let buffered: StateEvent[] | null = null;
  let latestGeneration = 0;
  let closed = false;

  function handleEvent(event: StateEvent): void {
    if (closed) return;
    if (buffered !== null) {
      buffered.push(event);
      return;
    }
    const { app, conversation } = store.getState();
    if (event.kind === 'app-changed') {
      if (event.payload.selected === app.selected) store.apply(event);
      else refresh();
      return;
    }
    // Ignore late events of a group that is no longer selected.
    if (event.group !== app.selected) return;
    if (
      event.kind === 'rows-changed' &&
      event.payload.rowGeneration !== conversation.rowGeneration
    ) {
      // The rows were renumbered: the old row indexes are invalid, and the snapshot has the new ones.
      if (event.payload.rowGeneration > conversation.rowGeneration) refresh();
      return;
    }
    const hasOpened = event.kind === 'phase-changed' && event.payload.kind === 'open';
    store.apply(event);
    // Changes from before the group was reported open reach the renderer only through a new snapshot.
    if (hasOpened) refresh();
  }

  function refresh(): void {
    latestGeneration += 1;
    const generation = latestGeneration;
    buffered ??= [];
    const settle = (outcome: ChatEvent): void => {
      if (closed || generation !== latestGeneration) return;
      store.apply(outcome);
      const events = buffered ?? [];
      buffered = null;
      for (const event of events) handleEvent(event);
    };
    loadSnapshot(bridge, getSnapshot).then(settle, (error: unknown) =>
      settle({ kind: 'snapshot-failed', message: describeFailure(error) }),
    );
  }

  const unsubscribe = bridge.subscribe((event) => {
    if (event.kind !== 'command-chosen') handleEvent(event);
  });
  return {
    refresh,
    close: () => {
      closed = true;
      unsubscribe();
    },
  };
}

/** Requests the app state and the selected group's snapshot. */
async function loadSnapshot(
  bridge: LockstepBridge,
  getSnapshot: OpenJournal['getSnapshot'],
): Promise<ChatEvent> {
  const app = await bridge.getApp({});
  const snapshot = app.selected === null ? null : await getSnapshot(app, app.selected);
  return { kind: 'snapshot-loaded', app, snapshot };
}

/** The pages near the viewport, for one row generation of one group. */
interface PageRange {
  readonly group: GroupRef;
  readonly rowGeneration: number;
  readonly first: number;
  readonly last: number;
  /** Pages with a request in flight. */
  readonly loadingPages: Set<number>;
}

/**
 * Pagination: keeps the pages near the viewport complete by requesting missing rows whenever the conversation changes. This
 * recovers from a failed request, from rows that the main process had not read yet, and from a snapshot that lacked
 * them.
 */
function createPageLoader(
  bridge: LockstepBridge,
  store: StateStore,
): { readonly showRange: ChatActions['showRange']; readonly close: () => void } {
  let range: PageRange | null = null;

  function isShown({ group, rowGeneration }: PageRange): boolean {
    const { app, conversation } = store.getState();
    return app.selected === group && conversation.rowGeneration === rowGeneration;
  }

  function showRange(from: RowIndex, to: RowIndex): void {
    const first = pageOf(Math.max(1, from));
    const last = pageOf(Math.max(1, to));
    const { app, conversation } = store.getState();
    const { rowGeneration, viewport } = conversation;
    const group = app.selected;
    if (group === null) return;
    const loadingPages = range !== null && isShown(range) ? range.loadingPages : new Set<number>();
    range = { group, rowGeneration, first, last, loadingPages };
    if (Math.abs(pageOf(Math.max(1, viewport)) - first) > VIEWPORT_SLACK) {
      store.apply({ kind: 'viewport-moved', rowIndex: Math.max(1, from) });
    }
    loadMissingPages();
  }

  function loadMissingPages(): void {
    if (range === null || !isShown(range)) return;
    const { conversation } = store.getState();
    for (let page = range.first; page <= range.last; page += 1) {
      if (range.loadingPages.has(page) || isPageComplete(conversation, page)) continue;
      if (page * PAGE_SIZE < conversation.rowCount) ignoreFailure(load(range, page));
    }
  }

  async function load(requestedRange: PageRange, page: number): Promise<void> {
    const { loadingPages, group } = requestedRange;
    loadingPages.add(page);
    try {
      const from = page * PAGE_SIZE + 1;
      const rows = await bridge.loadRows({
        group,
        from,
        limit: PAGE_SIZE,
        ...topicFilterOf(store.getState().conversation),
      });
      if (!isShown(requestedRange)) return;
      const { conversation } = store.getState();
      // Apply only new rows. If known rows counted as a change, a page that the main process cannot complete would be
      // requested forever.
      const missing = rows.filter(
        ({ rowIndex }) => finalRowAt(conversation, rowIndex) === undefined,
      );
      store.apply({ kind: 'rows-loaded', rows: missing });
    } finally {
      loadingPages.delete(page);
    }
  }

  const close = store.subscribe(({ conversation }, before) => {
    if (conversation !== before.conversation) loadMissingPages();
  });
  return { showRange, close };
}

/** For requests whose failure does not affect the UI. */
function ignoreFailure(answer: Promise<unknown>): void {
  answer.catch(() => {
    // The main process logs its own failures, and the renderer has nothing to do or show.
  });
}
