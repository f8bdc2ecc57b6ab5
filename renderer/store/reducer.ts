/**
 * The reducer: (state, event) → state, for all IPC events and the few local ones (snapshot loaded, page loaded,
 * attention changed). It is the only place where the state changes. Pure: no IPC and no clock.
 */
import { assertNever } from '../../shared/util/assert.ts';
import { DESKTOP_CAPABILITIES } from '../../shared/ipc/capabilities.ts';
import {
  type AppView,
  DEFAULT_SETTINGS,
  type GroupCard,
  type GroupEvent,
  type GroupPhase,
  type GroupRef,
  type GroupSnapshot,
  NOBODY_NEARBY,
  type RowsUpdate,
  type Settings,
  type TopicsUpdate,
} from '../../shared/ipc/contract.ts';
import type { MessageId } from '../../shared/model.ts';
import { byIndex, patched } from '../../shared/util/patch.ts';
import { pendingOrderOf } from '../../shared/view/pending-order.ts';
import type { RowIndex, Row } from '../../shared/view/row.ts';
import {
  applyAttention,
  applyReadElsewhere,
  attentionAfterPending,
  attentionAfterRows,
  attentionAt,
  attentionWithout,
  clearDivider,
  INITIAL_ATTENTION,
  keptAttention,
  withVisit,
} from './attention.ts';
import type { ChatState, ListName, MessageSelection } from './chat-state.ts';
import {
  conversationFromSnapshot,
  type ConversationState,
  EMPTY_CONVERSATION,
  withRowsUpdate,
  withOrder,
  withPendingMessages,
  withPage,
  withUnfitRoots,
} from './conversation/conversation.ts';
import { recallPlace, recentPlacesWith, reconciled } from './conversation/recent-places.ts';
import { loadedRow, listWith, rowIndexOf } from './conversation/references.ts';
import { threadAfter, withThreadFollowing } from './conversation/threads.ts';
import { withDividerPlaced } from './conversation/unread-divider.ts';
import { type Place, placeIn, placeKey } from './composer/place.ts';
import type { FileState, PeerStatus } from '../../shared/status/peer.ts';
import type { PendingMessage } from '../../shared/view/pending-message.ts';

/** All IPC events and the renderer's own. */
export type ChatEvent =
  | GroupEvent
  | { readonly kind: 'app-changed'; readonly payload: AppView }
  // The remaining events arise in the renderer.
  | {
      readonly kind: 'snapshot-loaded';
      readonly app: AppView;
      /** The selected group's snapshot; null if no group is selected. */
      readonly snapshot: GroupSnapshot | null;
      /** The snapshot's drafts may have a text that was sent, or lack one that has returned. */
      readonly hasStaleDrafts?: boolean;
    }
  /** Null stands for the start screen. */
  | { readonly kind: 'place-chosen'; readonly place: Place | null }
  /** The chat with the chosen person has this ref. */
  | { readonly kind: 'chat-made'; readonly app: AppView; readonly group: GroupRef }
  | { readonly kind: 'snapshot-failed'; readonly message: string }
  | {
      readonly kind: 'rows-loaded';
      readonly list: ListName;
      readonly page?: number;
      readonly rows: readonly Row[];
    }
  | { readonly kind: 'viewport-moved'; readonly list: ListName; readonly rowIndex: RowIndex }
  | { readonly kind: 'selection-changed'; readonly selection: MessageSelection | null }
  | {
      readonly kind: 'referenced-loaded';
      readonly requestedIds: readonly MessageId[];
      readonly rows: readonly Row[];
    }
  | { readonly kind: 'attention-changed'; readonly isViewingEnd: boolean }
  | { readonly kind: 'partly-read'; readonly unread: number }
  | { readonly kind: 'visibility-changed'; readonly isVisible: boolean; readonly now: number }
  | { readonly kind: 'settings-chosen'; readonly settings: Settings }
  | { readonly kind: 'settings-saved' }
  | { readonly kind: 'mute-chosen'; readonly group: GroupRef; readonly mute: Mute }
  | ({ readonly kind: 'fields-set' } & PlainFields);

/** The fields that actions assign directly, because no other field follows from them. */
export type PlainFields = Partial<Pick<ChatState, PlainField>>;

type PlainField =
  | 'comparisons'
  | 'scrollRequest'
  | 'dialog'
  | 'discardedRecording'
  | 'groupListSearch'
  | 'groupProposal'
  | 'highlightedQuery'
  | 'isCached'
  | 'warning'
  | 'draftAttachments'
  | 'heldTexts'
  | 'searchRequest'
  | 'threadRoot'
  | 'threadScrollRequest'
  | 'recentPlaces'
  | 'listNotice';

/** The values of the selected group's fields while no group is selected. */
const NO_GROUP = {
  isCached: false,
  status: null,
  topicUnread: { unread: {}, mentioned: {}, muted: {} },
  conversation: EMPTY_CONVERSATION,
  presence: { typing: [], readReceipts: {}, lastSeen: {}, traceSubscribers: [] },
  deliveries: [],
  comparisons: [],
  bookmarks: new Set<MessageId>(),
  reminders: {},
  attention: INITIAL_ATTENTION,
  lastSent: null,
  destination: null,
  storedDrafts: null,
  selection: null,
  referencedRows: new Map<MessageId, Row | null>(),
  files: new Map<string, FileState>(),
  scrollRequest: null,
  searchRequest: null,
  threadRoot: null,
  thread: null,
  threadScrollRequest: null,
  highlightedQuery: '',
  listNotice: null,
  warning: null,
} as const satisfies Partial<ChatState>;

export const INITIAL_STATE: ChatState = {
  ...NO_GROUP,
  draftAttachments: [],
  heldTexts: [],
  recentPlaces: [],
  windowKey: '',
  discardedRecording: null,
  unsavedSettingsCount: 0,
  groupListSearch: { query: '', isFocusRequested: false },
  groupProposal: null,
  dialog: null,
  app: {
    groups: [],
    selected: null,
    settings: DEFAULT_SETTINGS,
    region: 'en-GB',
    capabilities: DESKTOP_CAPABILITIES,
    start: {
      proposed: { id: null, name: '', host: '', port: 0 },
      inviteLink: '',
      isFromClipboard: false,
      error: null,
      version: '',
    },
    nearby: NOBODY_NEARBY,
    update: null,
  },
  phase: { kind: 'loading' },
};

export function applyEvent(state: ChatState, event: ChatEvent): ChatState {
  return withThreadFollowing(state, stateAfter(state, event));
}

function stateAfter(state: ChatState, event: ChatEvent): ChatState {
  switch (event.kind) {
    case 'app-changed':
      return { ...state, app: appAfter(state, event.payload) };
    case 'phase-changed':
      return applyPhase(state, event.payload);
    case 'status-changed':
      return applyStatus(state, event.payload);
    case 'topics-changed':
      return applyTopics(state, event.payload);
    case 'presence-changed':
      return { ...state, presence: event.payload };
    case 'deliveries-changed':
      return { ...state, deliveries: event.payload };
    case 'message-durable':
      return applyDurable(state, event.payload);
    case 'message-pending':
      return applyPendingMessages(state, event.payload);
    case 'rows-changed':
      return applyRows(state, event.payload);
    case 'file-changed':
      return { ...state, files: new Map(state.files).set(event.payload.digest, event.payload) };
    case 'error-reported':
      return { ...state, warning: event.payload };
    case 'read-elsewhere':
      return applyReadElsewhere(state, event.payload);
    case 'list-notice':
      return { ...state, listNotice: event.payload };
    case 'bookmarks-changed':
      return { ...state, bookmarks: new Set(event.payload) };
    case 'reminders-changed':
      return { ...state, reminders: event.payload };
    case 'notification-clicked':
      return applyJumpToMessage(state, event.payload);
    case 'fields-set': {
      const { kind: _, ...fields } = event;
      return { ...state, ...fields };
    }
    case 'place-chosen':
      return applyPlace(state, event.place);
    case 'chat-made': {
      const known = { ...state, app: appAfter(state, { ...event.app, selected: null }) };
      return { ...applyPlace(known, placeIn(known, event.group)), windowKey: state.windowKey };
    }
    case 'snapshot-loaded':
      return applySnapshot(state, event);
    case 'snapshot-failed':
      return { ...state, phase: { kind: 'unreachable', message: event.message } };
    case 'rows-loaded':
      return withList(state, event.list, (shown) => withPage(shown, event.page, event.rows));
    case 'viewport-moved':
      return withList(state, event.list, (shown) => ({ ...shown, viewport: event.rowIndex }));
    case 'selection-changed':
      return applySelection(state, event.selection);
    case 'referenced-loaded':
      return applyReferenced(state, event);
    case 'attention-changed':
      return applyAttention(state, event.isViewingEnd);
    case 'partly-read':
      return event.unread < state.attention.unreadCount
        ? { ...state, attention: { ...state.attention, unreadCount: event.unread } }
        : state;
    case 'visibility-changed':
      return { ...state, attention: withVisit(state.attention, event) };
    case 'settings-chosen':
      return applySettings(state, event.settings);
    case 'mute-chosen':
      return applyMute(state, event.group, event.mute);
    case 'settings-saved':
      return { ...state, unsavedSettingsCount: state.unsavedSettingsCount - 1 };
    default:
      return assertNever(event, 'event');
  }
}

function withList(
  state: ChatState,
  list: ListName,
  change: (shown: ConversationState) => ConversationState,
): ChatState {
  const shown = state[list];
  return shown === null ? state : { ...state, [list]: change(shown) };
}

/** Jumps to a message if it is loaded. Otherwise the group opens at the first unread message, as usual. */
function applyJumpToMessage(state: ChatState, messageId: MessageId): ChatState {
  const rowIndex = rowIndexOf(state.conversation, messageId);
  if (rowIndex === null) return state;
  return { ...state, scrollRequest: { kind: 'row', rowIndex, keepsReturnPosition: false } };
}

/** Applies settings optimistically, before the main process has persisted them. */
function applySettings(state: ChatState, settings: Settings): ChatState {
  const unsavedSettingsCount = state.unsavedSettingsCount + 1;
  return { ...state, app: { ...state.app, settings }, unsavedSettingsCount };
}

type Mute = Pick<GroupCard, 'notificationLevel' | 'mutedUntil'>;

function applyMute(
  state: ChatState,
  group: GroupRef,
  { notificationLevel, mutedUntil }: Mute,
): ChatState {
  const { app } = state;
  const groups = app.groups.map((card) =>
    card.ref === group ? { ...card, notificationLevel, mutedUntil } : card,
  );
  return { ...state, app: { ...app, groups } };
}

/** Caches the selected messages, so that they survive the eviction of their pages. */
function applySelection(state: ChatState, selection: MessageSelection | null): ChatState {
  const referencedRows = new Map(state.referencedRows);
  for (const id of selection?.messages ?? []) {
    const row = loadedRow(listWith(state, id), id);
    if (row !== undefined) referencedRows.set(id, row);
  }
  return { ...state, selection, referencedRows };
}

/** Caches the results of a lookup of referenced messages, including misses. */
function applyReferenced(
  state: ChatState,
  { requestedIds, rows }: Extract<ChatEvent, { readonly kind: 'referenced-loaded' }>,
): ChatState {
  const referencedRows = new Map(state.referencedRows);
  for (const id of requestedIds) referencedRows.set(id, null);
  for (const row of rows) referencedRows.set(row.id, row);
  return {
    ...state,
    referencedRows,
    conversation: withUnfitRoots(state.conversation, referencedRows),
  };
}

/**
 * Structural sharing: IPC always delivers new objects, so unchanged parts are replaced with the old ones to avoid
 * re-rendering. Unsaved settings are preserved.
 */
function appAfter({ app: before, unsavedSettingsCount }: ChatState, now: AppView): AppView {
  const cards = new Map(before.groups.map((card) => [card.ref, card]));
  const groups = now.groups.map((card) => oldIfEqual(cards.get(card.ref), card));
  const parts = Object.entries({ ...now, groups }).map(([key, incoming]) => [
    key,
    oldIfEqual(before[key as keyof AppView], incoming),
  ]);
  const app = Object.fromEntries(parts) as AppView;
  return unsavedSettingsCount > 0 ? { ...app, settings: before.settings } : app;
}

function oldIfEqual<Part>(old: Part | undefined, incoming: Part): Part {
  return old !== undefined && JSON.stringify(old) === JSON.stringify(incoming) ? old : incoming;
}

/** Reopening a group clears its state; the next snapshot fills it again. */
function applyPhase(state: ChatState, phase: GroupPhase): ChatState {
  const staysOpen =
    phase.kind === 'open' && state.phase.kind === 'open' && state.phase.origin === phase.origin;
  if (staysOpen || phase.kind === 'ended') return { ...state, phase };
  return { ...state, ...NO_GROUP, phase };
}

/** Leaves the place on screen at once. The new one is a recent place, or else empty until the next snapshot. */
function applyPlace(before: ChatState, place: Place | null): ChatState {
  const recentPlaces = recentPlacesWith(before.recentPlaces, before, before.conversation);
  const state = { ...before, recentPlaces };
  const { shownInvitation: _, ...app } = withShownTopic(state);
  const left = { ...state, ...NO_GROUP, app: { ...app, selected: null } };
  if (place === null) return { ...left, phase: { kind: 'start' } };
  const { group, person, topic } = place;
  const chosen = { destination: place, windowKey: placeKey(place) };
  if (person !== undefined) return { ...left, ...chosen, phase: { kind: 'switching' } };
  const conversation = { ...EMPTY_CONVERSATION, ...(topic !== undefined && { topic }) };
  const recalled = recallPlace(before, place);
  if (group === state.app.selected) {
    const cleared = { selection: null, scrollRequest: null, storedDrafts: null, threadRoot: null };
    const attention = { ...INITIAL_ATTENTION, cameAt: state.attention.cameAt };
    return { ...state, ...cleared, attention, conversation, ...recalled, destination: place };
  }
  if (app.direct?.invitations.some(({ chat }) => chat === group) === true)
    return { ...left, app: { ...left.app, shownInvitation: group }, phase: { kind: 'start' } };
  const isOpen = app.groups.some(({ phase, ref }) => ref === group && phase === 'open');
  return {
    ...left,
    ...chosen,
    app: { ...app, selected: group },
    conversation,
    phase: { kind: isOpen ? 'switching' : 'loading' },
    ...(isOpen && recalled),
  };
}

/** The card of the group that the user leaves names the topic on screen, even if the main process has not reported that yet. */
function withShownTopic({ app, conversation: { topic }, destination }: ChatState): AppView {
  if (destination === null) return app;
  const groups = app.groups.map((card) => {
    const { shownTopic, ...rest } = card;
    if (card.ref !== app.selected || shownTopic === topic) return card;
    return topic === undefined ? rest : { ...rest, shownTopic: topic };
  });
  return { ...app, groups };
}

/** Replaces the group's state, since a snapshot is complete. */
function applySnapshot(
  state: ChatState,
  incoming: Extract<ChatEvent, { readonly kind: 'snapshot-loaded' }>,
): ChatState {
  const { snapshot } = incoming;
  const app = appAfter(state, incoming.app);
  const cleared = { ...state, ...NO_GROUP, app };
  // While a chat of two is being made, the main process has no group selected.
  const awaitsChat = state.destination?.person !== undefined && app.shownInvitation === undefined;
  if (snapshot === null)
    return awaitsChat ? { ...state, app } : { ...cleared, phase: { kind: 'start' } };
  const { draft, draftTarget, threadDrafts = [] } = snapshot;
  const { deliveries = [], phase, presence, status, comparisons, warning } = snapshot;
  const order = pendingOrderOf(status);
  const loaded = conversationFromSnapshot(snapshot.conversation, snapshot.pending, order);
  // Within the same group, the thread and the search keep their state.
  const isSameGroup = state.app.selected === app.selected;
  const isSamePlace = isSameGroup && state.conversation.topic === loaded.topic;
  const conversation = isSamePlace ? reconciled(state.conversation, loaded) : loaded;
  const { files, referencedRows, thread, threadRoot, threadScrollRequest } = state;
  const searchRequest = isSameGroup ? state.searchRequest : null;
  const knownDrafts = isSamePlace ? state.storedDrafts : null;
  const drafts =
    incoming.hasStaleDrafts === true ? knownDrafts : { draft, draftTarget, threadDrafts };
  return {
    ...cleared,
    conversation,
    deliveries,
    phase,
    presence,
    status,
    topicUnread: { ...NO_GROUP.topicUnread, ...snapshot.topicUnread },
    comparisons,
    warning,
    attention: {
      ...attentionAt(snapshot, conversation),
      ...(isSameGroup && keptAttention(state, snapshot)),
    },
    bookmarks: new Set(snapshot.bookmarks),
    reminders: snapshot.reminders ?? NO_GROUP.reminders,
    searchRequest,
    ...(isSamePlace && { thread, threadRoot, threadScrollRequest }),
    ...(conversation !== loaded && { files, referencedRows }),
    highlightedQuery: searchRequest === null ? '' : state.highlightedQuery,
    storedDrafts: phase.kind === 'open' || phase.kind === 'joining' ? drafts : null,
    windowKey: isSameGroup ? state.windowKey : (app.selected ?? ''),
  };
}

function applyStatus(state: ChatState, status: PeerStatus): ChatState {
  const topics = state.status?.topics;
  return {
    ...state,
    status: topics === undefined ? status : { topics, ...status },
    conversation: withOrder(state.conversation, pendingOrderOf(status)),
  };
}

function applyTopics(
  state: ChatState,
  { list, mentioned, muted, unread }: TopicsUpdate,
): ChatState {
  const { status, topicUnread } = state;
  const topics = list && Object.values(patched(byIndex(status?.topics), list));
  return {
    ...state,
    status: status && topics ? { ...status, topics } : status,
    topicUnread: {
      unread: patched(topicUnread.unread, unread),
      mentioned: patched(topicUnread.mentioned, mentioned),
      muted: patched(topicUnread.muted, muted),
    },
  };
}

function applyDurable(state: ChatState, message: PendingMessage): ChatState {
  const { id } = message;
  const conversation = withPendingMessages(state.conversation, [message]);
  return clearDivider({
    ...state,
    attention: withDividerPlaced(state.attention, conversation),
    // Sending a reaction to an older message must not scroll to the end.
    lastSent: conversation.foldedPending.rows.some((row) => row.id === id) ? id : state.lastSent,
    conversation,
  });
}

function applyPendingMessages(state: ChatState, messages: readonly PendingMessage[]): ChatState {
  const conversation = withPendingMessages(state.conversation, messages);
  const attention = attentionAfterPending(state, conversation, messages);
  return { ...state, conversation, attention };
}

function applyRows(state: ChatState, update: RowsUpdate): ChatState {
  const referencedRows = referencedAfter(state, [...update.rows, ...(update.elsewhere ?? [])]);
  const conversation = withUnfitRoots(withRowsUpdate(state.conversation, update), referencedRows);
  const before = { ...state, attention: attentionWithout(update.removed, state) };
  const attention = attentionAfterRows(before, conversation, update);
  return { ...state, conversation, attention, referencedRows, thread: threadAfter(state, update) };
}

/** Applies changed rows to `referencedRows`, and adds the selected messages that have just become final. */
function referencedAfter(
  { selection, referencedRows }: ChatState,
  rows: readonly Row[],
): ChatState['referencedRows'] {
  const isKept = ({ id }: Row): boolean =>
    referencedRows.has(id) || selection?.messages.has(id) === true;
  const changed = rows.filter(isKept);
  return changed.length === 0
    ? referencedRows
    : new Map([...referencedRows, ...changed.map((row) => [row.id, row] as const)]);
}
