/** Search and jumps in the selected conversation. A jump goes to wherever its message stands: this view, another topic, or a thread. */
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { LockstepBridge } from '../../../shared/ipc/requests.ts';
import type { MessageId, Seq } from '../../../shared/model.ts';
import { passesFilter, type RowIndex } from '../../../shared/view/row.ts';
import type { ChatActions, RowAddress } from '../chat-actions.ts';
import type { DialogState } from '../chat-state.ts';
import type { PlaceActions } from '../composer/place-switcher.ts';
import { ignoreFailure } from '../requests.ts';
import type { StateStore } from '../state-store.ts';
import { placeArgsOf } from './conversation.ts';
import { hasLoadedSeq, messageById, rowIndexOf } from './references.ts';

/** A final or a pending message. */
type Target = Omit<RowAddress, 'seq'> & { readonly seq: Seq | null };

/** `stop` ends the subscription to clicks on notifications. */
export function createNavigation(bridge: LockstepBridge, store: StateStore, places: PlaceActions) {
  const selected = (): GroupRef | null => store.getState().app.selected;
  let latestJump = 0;

  /** Supersedes the jumps that are under way. The function tells whether a newer jump or another group has superseded this one. */
  function beginJump(group: GroupRef): () => boolean {
    latestJump += 1;
    const generation = latestJump;
    return () => generation !== latestJump || group !== selected();
  }

  function scrollToRow(rowIndex: RowIndex, keepsReturnPosition: boolean): void {
    store.setFields({ scrollRequest: { kind: 'row', rowIndex, keepsReturnPosition } });
  }

  /** Resolves once the conversation on screen has its rows. */
  function whenLoaded(): Promise<void> {
    return store.waitFor(({ destination }) => destination === null);
  }

  /** Leaves the view on screen unless the row is known to be in it. A muted topic's row is shown in that topic, any other among all topics. */
  async function goTo(target: Target, keepsReturnPosition: boolean): Promise<void> {
    const group = selected();
    if (group === null) return;
    const isSuperseded = beginJump(group);
    const { id, seq, staysInThread, threadRoot, topic } = target;
    if (staysInThread && threadRoot)
      return goToAnswer(bridge, store, { ...target, group, thread: threadRoot }, isSuperseded);
    if (staysInThread) return;
    const { conversation, topicUnread } = store.getState();
    const isLoaded = seq !== null && hasLoadedSeq(conversation, seq);
    const wanted = topic !== undefined && topic in topicUnread.muted ? topic : null;
    if (!isLoaded && conversation.topic !== topic && (conversation.topic ?? null) !== wanted)
      void places.selectTopic({ topic: wanted });
    if (store.getState().destination !== null) await whenLoaded();
    const row =
      id === undefined && seq !== null && !isLoaded && (await bridge.findRow({ group, seq }));
    if (isSuperseded()) return;
    if (row) return goTo(row, keepsReturnPosition);
    const shown = store.getState().conversation;
    const rowIndex =
      seq === null
        ? rowIndexOf(shown, id ?? '')
        : Math.min(
            await bridge.findRowIndex({ group, seq, ...placeArgsOf(shown) }),
            store.getState().conversation.rowCount,
          );
    if (rowIndex !== null && !isSuperseded()) scrollToRow(rowIndex, keepsReturnPosition);
  }

  /** The place must be chosen in the tap, so it is the view of all topics, unless the message is among the rows on screen. */
  async function openMessage(
    group: GroupRef,
    messageId: MessageId,
    dialog?: DialogState,
  ): Promise<void> {
    const isSuperseded = beginJump(group);
    const loaded = (): RowIndex | null => rowIndexOf(store.getState().conversation, messageId);
    if (group !== selected() || loaded() === null) void places.selectTopic({ group, topic: null });
    await whenLoaded();
    if (isSuperseded()) return;
    if (dialog !== undefined) store.setFields({ dialog });
    const rowIndex = loaded();
    if (rowIndex !== null) return scrollToRow(rowIndex, false);
    const message = await findMessage(bridge, store, group, messageId);
    if (message !== undefined && !isSuperseded()) await goTo(message, false);
  }

  /** The main process has selected the view of all topics, and the reducer jumps to a message that stands there. */
  async function followNotification(group: GroupRef, messageId: MessageId): Promise<void> {
    const isSuperseded = beginJump(group);
    await store.waitFor(({ app, conversation, destination }) =>
      app.selected === group ? destination === null && conversation.topic === undefined : false,
    );
    const message = await findMessage(bridge, store, group, messageId);
    const { muted = [] } = store.getState().conversation;
    if (message && !passesFilter({ muted }, message) && !isSuperseded()) await goTo(message, false);
  }

  const stop = bridge.subscribe((event) => {
    if (event.kind === 'notification-clicked')
      ignoreFailure(followNotification(event.group, event.payload));
  });

  const actions = {
    openMessage: (...args) => ignoreFailure(openMessage(...args)),
    goTo: (row, keepsReturnPosition = false) => ignoreFailure(goTo(row, keepsReturnPosition)),
    goToMessage: (id, keepsReturnPosition = false) => {
      const message = messageById(store.getState(), id);
      if (message) ignoreFailure(goTo(message, keepsReturnPosition));
    },
    goBack: () => {
      latestJump += 1;
      store.setFields({ scrollRequest: { kind: 'back' } });
    },
    ...createPanelActions(store),
  } satisfies Partial<ChatActions>;
  return { actions, stop };
}

/** The search and a thread share the room beside the conversation. */
function createPanelActions(store: StateStore) {
  return {
    openSearch: (query = null) =>
      store.setFields({
        dialog: null,
        threadRoot: null,
        searchRequest: { query },
        highlightedQuery: query ?? '',
      }),
    openThread: (threadRoot) =>
      store.setFields({
        threadRoot,
        threadScrollRequest: null,
        ...(threadRoot !== null && { searchRequest: null, highlightedQuery: '' }),
      }),
    endSearch: () => store.setFields({ searchRequest: null, highlightedQuery: '' }),
    highlightMatches: (query) => store.setFields({ highlightedQuery: query }),
  } satisfies Partial<ChatActions>;
}

async function findMessage(
  bridge: LockstepBridge,
  store: StateStore,
  group: GroupRef,
  id: MessageId,
): Promise<Target | undefined> {
  return (
    messageById(store.getState(), id) ?? (await bridge.findMessages({ group, messages: [id] }))[0]
  );
}

/** A thread opens only once the row is known, because its end would count as read once it is shown. A pending answer is near the end. */
async function goToAnswer(
  bridge: LockstepBridge,
  store: StateStore,
  {
    group,
    id = '',
    seq,
    thread,
  }: Target & { readonly group: GroupRef; readonly thread: MessageId },
  isSuperseded: () => boolean,
): Promise<void> {
  if (seq === null) {
    store.setFields({ threadRoot: thread });
    await store.waitFor((state) => state.thread !== null || state.threadRoot !== thread);
  }
  const shown = store.getState().thread;
  const rowIndex =
    seq === null
      ? shown && rowIndexOf(shown, id)
      : await bridge.findRowIndex({ group, seq, thread });
  if (rowIndex === null || isSuperseded()) return;
  const threadScrollRequest = { kind: 'row', rowIndex, keepsReturnPosition: false } as const;
  store.setFields({ threadRoot: thread, threadScrollRequest });
}
