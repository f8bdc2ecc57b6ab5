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
} from '../../shared/ipc/contract.ts';
import { usesMailbox } from '../../shared/mailbox/availability.ts';
import { isLive, type MessageId, type PersonKey, type Seq } from '../../shared/model.ts';
import { selfMemberOf, personKeyOf } from '../../shared/persons.ts';
import type { PendingMessageRow } from '../../shared/view/changes.ts';
import { pendingOrderOf } from '../../shared/view/pending-order.ts';
import type { RowIndex, Row } from '../../shared/view/row.ts';
import type { AttentionState, ChatState, LocalPhase, MessageSelection } from './chat-state.ts';
import {
  conversationFromSnapshot,
  EMPTY_CONVERSATION,
  withRowsUpdate,
  withOrder,
  withPendingMessages,
  withRows,
  withViewport,
} from './conversation/conversation.ts';
import { loadedRow, rowIndexOf } from './conversation/references.ts';
import { withDividerPlaced } from './conversation/unread-divider.ts';
import { isAlone, isSelfPerson, selectedGroup } from './selectors.ts';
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
    }
  | { readonly kind: 'snapshot-failed'; readonly message: string }
  | { readonly kind: 'rows-loaded'; readonly rows: readonly Row[] }
  | { readonly kind: 'viewport-moved'; readonly rowIndex: RowIndex }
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
  | 'draftTarget'
  | 'verifiedKeys'
  | 'scrollRequest'
  | 'dialog'
  | 'discardedRecording'
  | 'textToAppend'
  | 'groupListSearch'
  | 'highlightedQuery'
  | 'isCached'
  | 'warning'
  | 'draftAttachments'
  | 'searchRequest'
  | 'listNotice';

const INITIAL_ATTENTION: AttentionState = {
  isViewingEnd: false,
  lastSeenRow: 0,
  dividerIndex: null,
  dividerMessage: null,
  isDividerStale: false,
  cameAt: null,
  leftAt: null,
  hasMissedMessages: false,
  isFirstVisit: false,
  unreadCount: 0,
};

const NO_MESSAGE_IDS: ReadonlySet<MessageId> = new Set();

/** The values of the selected group's fields while no group is selected. */
const NO_GROUP = {
  isCached: false,
  status: null,
  conversation: EMPTY_CONVERSATION,
  presence: { typing: [], readTo: {}, lastSeen: {}, traceSubscribers: [] },
  deliveries: [],
  verifiedKeys: [],
  bookmarks: NO_MESSAGE_IDS,
  attention: INITIAL_ATTENTION,
  writtenWhileAlone: NO_MESSAGE_IDS,
  lastSent: null,
  draft: '',
  textToAppend: '',
  draftTarget: null,
  selection: null,
  referencedRows: new Map<MessageId, Row | null>(),
  files: new Map<string, FileState>(),
  scrollRequest: null,
  searchRequest: null,
  highlightedQuery: '',
  listNotice: null,
  warning: null,
} as const satisfies Partial<ChatState>;

export const INITIAL_STATE: ChatState = {
  ...NO_GROUP,
  draftAttachments: [],
  discardedRecording: null,
  unsavedSettingsCount: 0,
  groupListSearch: { query: '', isFocusRequested: false },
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
  switch (event.kind) {
    case 'app-changed':
      return { ...state, app: appAfter(state, event.payload) };
    case 'phase-changed':
      return applyPhase(state, event.payload);
    case 'status-changed':
      return applyStatus(state, event.payload);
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
    case 'notification-clicked':
      return applyJumpToMessage(state, event.payload);
    case 'fields-set': {
      const { kind: _, ...fields } = event;
      return { ...state, ...fields };
    }
    case 'snapshot-loaded':
      return applySnapshot(state, event);
    case 'snapshot-failed':
      return { ...state, phase: { kind: 'unreachable', message: event.message } };
    case 'rows-loaded':
      return { ...state, conversation: withRows(state.conversation, event.rows) };
    case 'viewport-moved':
      return { ...state, conversation: withViewport(state.conversation, event.rowIndex) };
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

/** Jumps to a message if it is loaded. Otherwise the group opens at the first unread message, as usual. */
function applyJumpToMessage(state: ChatState, message: MessageId): ChatState {
  const rowIndex = rowIndexOf(state.conversation, message);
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
    const row = loadedRow(state.conversation, id);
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
  return { ...state, referencedRows };
}

/**
 * Structural sharing: IPC always delivers new objects, so unchanged parts are replaced with the old ones to avoid
 * re-rendering. Unsaved settings are preserved.
 */
function appAfter({ app: before, unsavedSettingsCount }: ChatState, now: AppView): AppView {
  const parts = Object.entries(now).map(([key, incoming]) => {
    const old = before[key as keyof AppView];
    return [key, JSON.stringify(old) === JSON.stringify(incoming) ? old : incoming];
  });
  const app = Object.fromEntries(parts) as AppView;
  return unsavedSettingsCount > 0 ? { ...app, settings: before.settings } : app;
}

/** Reopening a group clears its state; the next snapshot fills it again. */
function applyPhase(state: ChatState, phase: GroupPhase): ChatState {
  const staysOpen =
    phase.kind === 'open' && state.phase.kind === 'open' && state.phase.origin === phase.origin;
  if (staysOpen || phase.kind === 'ended') return { ...state, phase };
  return { ...state, ...NO_GROUP, phase };
}

function selfPersonIn(phase: GroupPhase | LocalPhase): PersonKey | null {
  return phase.kind === 'open' ? personKeyOf(phase) : null;
}

/** Replaces the group's state, since a snapshot is complete. */
function applySnapshot(
  state: ChatState,
  incoming: Extract<ChatEvent, { readonly kind: 'snapshot-loaded' }>,
): ChatState {
  const { snapshot } = incoming;
  const app = appAfter(state, incoming.app);
  const cleared = { ...state, ...NO_GROUP, app };
  if (snapshot === null) return { ...cleared, phase: { kind: 'start' } };
  const { deliveries = [], draft, phase, presence, status, verifiedKeys, warning } = snapshot;
  const order = pendingOrderOf(status);
  const conversation = conversationFromSnapshot(snapshot.conversation, snapshot.pending, order);
  // Within the same group, the composer and the search keep their state.
  const isSameGroup = state.app.selected === app.selected;
  const isSameDraft = isSameGroup && state.conversation.topic === conversation.topic;
  const searchRequest = isSameGroup ? state.searchRequest : null;
  return {
    ...cleared,
    conversation,
    deliveries,
    draft,
    phase,
    presence,
    status,
    verifiedKeys,
    warning,
    attention: {
      ...attentionAt(snapshot, conversation),
      ...(isSameGroup && keptAttention(state, snapshot)),
    },
    bookmarks: new Set(snapshot.bookmarks),
    writtenWhileAlone: writtenWhileAloneIn(snapshot),
    searchRequest,
    highlightedQuery: searchRequest === null ? '' : state.highlightedQuery,
    draftTarget: (isSameDraft ? state.draftTarget : null) ?? snapshot.draftTarget,
  };
}

function applyStatus(state: ChatState, status: PeerStatus): ChatState {
  return {
    ...state,
    status,
    conversation: withOrder(state.conversation, pendingOrderOf(status)),
    writtenWhileAlone: isAlone(status) ? state.writtenWhileAlone : NO_MESSAGE_IDS,
  };
}

/** While no other member is online, the user's pending messages count as written while alone. */
function writtenWhileAloneIn({ status, pending }: GroupSnapshot): ReadonlySet<MessageId> {
  if (status === null || !isAlone(status)) return NO_MESSAGE_IDS;
  const own = pending.filter(({ author }) => isSelfPerson(status, author));
  return new Set(own.map(({ id }) => id));
}

/** The read state for a snapshot. */
function attentionAt(
  { status, unread }: GroupSnapshot,
  conversation: ChatState['conversation'],
): AttentionState {
  const { foldedPending, rowCount } = conversation;
  if (unread === null) return { ...INITIAL_ATTENTION, lastSeenRow: rowCount, isFirstVisit: true };
  const { count, first } = unread;
  const ids = new Set(unread.pending);
  const opening = { ...INITIAL_ATTENTION, isFirstVisit: unread.isFirstVisit === true };
  const pending = foldedPending.rows.filter(
    (row) => ids.has(row.id) && !predatesAdmission({ attention: opening, status }, row),
  );
  const attention = {
    ...opening,
    lastSeenRow: first === null ? rowCount : first - 1,
    dividerIndex: first,
    dividerMessage: first === null ? (pending[0]?.id ?? null) : null,
    hasMissedMessages: first !== null || pending.length > 0,
    unreadCount: count + pending.length,
  };
  return withDividerPlaced(attention, conversation);
}

/**
 * The read state that is kept when the same group's snapshot is loaded again. The unread divider is kept if the snapshot has nothing
 * unread, since the rows below the divider may have been marked as read meanwhile.
 */
function keptAttention(
  { attention, conversation }: ChatState,
  snapshot: GroupSnapshot,
): Partial<AttentionState> {
  const { cameAt, dividerIndex, dividerMessage, isDividerStale, leftAt, isViewingEnd } = attention;
  const isAllRead = snapshot.unread?.count === 0 && snapshot.unread.pending === undefined;
  const keepsDivider =
    isAllRead && snapshot.conversation.rowGeneration === conversation.rowGeneration;
  return {
    cameAt,
    leftAt,
    isViewingEnd,
    ...(keepsDivider && { dividerIndex, dividerMessage, isDividerStale }),
  };
}

function withVisit(
  attention: AttentionState,
  { isVisible, now }: { readonly isVisible: boolean; readonly now: number },
): AttentionState {
  if (isVisible) return { ...attention, cameAt: attention.cameAt ?? now };
  if (attention.cameAt === null) return attention;
  const isDividerStale = attention.unreadCount === 0 && !attention.hasMissedMessages;
  return { ...attention, cameAt: null, leftAt: now, isDividerStale };
}

/** Incoming messages from other members: a single one, or a batch whose rows are not loaded. */
interface Incoming {
  readonly id: MessageId | null;
  readonly rowIndex: RowIndex;
  readonly seq: Seq;
  readonly count: number;
  /** Unknown for a batch. */
  readonly writtenAt?: number;
}

/** The unread messages that a change appended. */
function incomingIn(
  { isShifted, readTo = 0, rows, skipped, topic }: RowsUpdate,
  selfPerson: PersonKey | null,
  { rowCount, seq: last }: ChatState['conversation'],
): Incoming[] {
  const incoming = rows
    .filter(({ author, kind }) => (kind === 'text' || kind === 'unknown') && author !== selfPerson)
    .map(({ id, rowIndex, writtenAt, seq }): Incoming => ({
      id,
      rowIndex,
      writtenAt,
      seq,
      count: 1,
    }));
  // The first seq of the skipped batch is unknown, so use a lower bound: the one after the previous last seq. Outside a topic view
  // the batch contains no read messages, so it also starts after `readTo`.
  const start = Math.max(last, topic === undefined ? readTo : 0) + 1;
  if (skipped !== null)
    incoming.unshift({ ...skipped, id: null, rowIndex: skipped.first, seq: start });
  // Moving a message shifts old rows past the previous end, so compare sequence numbers instead.
  return incoming.filter(
    ({ rowIndex, seq }) => seq > readTo && (isShifted === true ? seq > last : rowIndex > rowCount),
  );
}

function applyDurable(state: ChatState, message: PendingMessage): ChatState {
  const { id } = message;
  const conversation = withPendingMessages(state.conversation, [message]);
  const isUnsent = state.status !== null && isAlone(state.status);
  return clearDivider({
    ...state,
    attention: withDividerPlaced(state.attention, conversation),
    writtenWhileAlone: isUnsent
      ? new Set([...state.writtenWhileAlone, id])
      : state.writtenWhileAlone,
    // Sending a reaction to an older message must not scroll to the end.
    lastSent: conversation.foldedPending.rows.some((row) => row.id === id) ? id : state.lastSent,
    conversation,
  });
}

function applyPendingMessages(state: ChatState, messages: readonly PendingMessage[]): ChatState {
  const conversation = withPendingMessages(state.conversation, messages);
  const selfPerson = selfPersonIn(state.phase);
  const read = messages.filter(({ isRead }) => isRead === true);
  const seenIds = new Set([...state.conversation.pending, ...read].map(({ id }) => id));
  const arrived = conversation.foldedPending.rows.filter(
    (row) =>
      row.author !== selfPerson &&
      !seenIds.has(row.id) &&
      !wasReadAsGuest(state, row) &&
      !(row.isDetached === true && predatesAdmission(state, row)),
  );
  const next = attentionAfterPending(state, arrived);
  const attention = withDividerPlaced(next, conversation, { before: state, selfPerson, arrived });
  return { ...state, conversation, attention };
}

function wasReadAsGuest(
  { app }: ChatState,
  { writtenAt = Infinity }: { readonly writtenAt?: number },
): boolean {
  return writtenAt <= (selectedGroup(app)?.readAsGuestUntil ?? -Infinity);
}

/** Whether a pending message that arrives during the user's first visit was written before the user's admission. */
function predatesAdmission(
  { attention, status }: Pick<ChatState, 'attention' | 'status'>,
  { isDetached, writtenAt }: PendingMessageRow,
): boolean {
  if (!attention.isFirstVisit) return false;
  const self = selfMemberOf(status);
  // Pending messages follow a final admission in the log. Detached ones have no position.
  if (self?.admissionSeq !== undefined && isDetached !== true) return false;
  return writtenAt < (self?.admittedAt ?? attention.leftAt ?? Infinity);
}

/** Without the mailbox, a message counts as missed if it was written this long before the user came to the conversation. */
const SENT_WHILE_OFFLINE_AFTER_MS = 60_000;

/** Whether a message was written while the user was away. Judged by its timestamp, because it may arrive after the user has returned. */
function isMissed({ attention: { cameAt }, status }: ChatState, writtenAt: number): boolean {
  if (status === null) return false;
  if (!usesMailbox(status)) return writtenAt < (cameAt ?? 0) - SENT_WHILE_OFFLINE_AFTER_MS;
  return writtenAt < (cameAt ?? (isAlone(status) ? Infinity : 0));
}

function attentionAfterPending(
  state: ChatState,
  incoming: readonly PendingMessageRow[],
): AttentionState {
  const { attention } = state;
  const { dividerIndex, isDividerStale, isViewingEnd, unreadCount } = attention;
  const missed = incoming.find(
    (row) => !predatesAdmission(state, row) && isMissed(state, row.writtenAt),
  );
  const hasMissedMessages = attention.hasMissedMessages || missed !== undefined;
  if (incoming[0] === undefined || (isViewingEnd && !hasMissedMessages)) return attention;
  const first = isViewingEnd ? missed : incoming[0];
  const movesDivider =
    dividerIndex === null || isDividerStale || (missed === undefined && unreadCount === 0);
  const divider = first !== undefined &&
    movesDivider && { dividerMessage: first.id, isDividerStale: false };
  return {
    ...attention,
    ...divider,
    hasMissedMessages,
    unreadCount: unreadCount + incoming.length,
  };
}

function applyRows(state: ChatState, update: RowsUpdate): ChatState {
  const conversation = withRowsUpdate(state.conversation, update);
  const { attention } = state;
  // Pending messages were already seen or counted when they appeared.
  const wasPending = new Set(state.conversation.pending.map(({ id }) => id));
  const selfPerson = selfPersonIn(state.phase);
  const joinSeq = selfMemberOf(state.status)?.joinSeq ?? Number.MAX_SAFE_INTEGER;
  const incoming = incomingIn(update, selfPerson, state.conversation).filter(
    (row) => (!attention.isFirstVisit || row.seq > joinSeq) && !wasReadAsGuest(state, row),
  );
  const unseen = incoming.filter(({ id }) => id === null || !wasPending.has(id));
  const missed = unseen.find(
    ({ writtenAt = Infinity, seq }) =>
      seq <= update.caughtUpAt || (usesMailbox(state.status) && isMissed(state, writtenAt)),
  );
  const hasMissedMessages = attention.hasMissedMessages || missed !== undefined;
  // While `isViewingEnd`, mark new rows as seen, unless messages were missed: a catch-up may deliver more than fits on screen.
  const next: AttentionState =
    attention.isViewingEnd && !hasMissedMessages
      ? { ...attention, lastSeenRow: conversation.rowCount }
      : {
          ...attention,
          hasMissedMessages,
          // If nothing is unread, the divider ignores rows that were pending, because the user saw them before they became final.
          ...dividerAfter(attention, attention.unreadCount === 0 ? unseen : incoming, missed),
          unreadCount: unseen.reduce((sum, { count }) => sum + count, attention.unreadCount),
        };
  const dividerChange = { before: state, selfPerson, final: update.rows, arrived: unseen };
  return {
    ...state,
    conversation,
    attention: withDividerPlaced(next, conversation, dividerChange),
    referencedRows: referencedAfter(state, update.rows),
  };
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

/** One unread divider precedes all missed messages. It moves to later messages only after the user has seen it. */
function dividerAfter(
  attention: AttentionState,
  incoming: readonly Incoming[],
  missed: Incoming | undefined,
): Partial<AttentionState> {
  const { dividerIndex, dividerMessage, isDividerStale, isViewingEnd, lastSeenRow, unreadCount } =
    attention;
  const first = isViewingEnd ? missed : incoming[0];
  if (first === undefined) return {};
  if (dividerIndex !== null && !isDividerStale) {
    // The divider marks a row that the user has not seen yet.
    const isUnseen = dividerMessage === null ? lastSeenRow < dividerIndex : unreadCount > 0;
    if (isUnseen || missed !== undefined) return {};
  }
  return { dividerIndex: first.rowIndex, dividerMessage: null, isDividerStale: false };
}

/** Viewing the end resets the unread count. The divider stays until messages arrive while the user is not looking. */
function applyAttention(state: ChatState, isViewingEnd: boolean): ChatState {
  const { attention, conversation } = state;
  if (isViewingEnd === attention.isViewingEnd && !(isViewingEnd && attention.hasMissedMessages))
    return state;
  const allSeen = { lastSeenRow: conversation.rowCount, hasMissedMessages: false, unreadCount: 0 };
  return { ...state, attention: { ...attention, ...(isViewingEnd && allSeen), isViewingEnd } };
}

/** Lowers the unread count after the user has read messages on another device. */
function applyReadElsewhere(state: ChatState, unread: number): ChatState {
  const { attention, conversation } = state;
  if (unread >= attention.unreadCount) return state;
  const allRead = {
    lastSeenRow: conversation.rowCount,
    dividerIndex: null,
    dividerMessage: null,
    hasMissedMessages: false,
  };
  return {
    ...state,
    attention: { ...attention, ...(unread === 0 && allRead), unreadCount: unread },
  };
}

/** Sending removes the unread divider, unless missed messages remain unseen. */
function clearDivider(state: ChatState): ChatState {
  const { dividerIndex, hasMissedMessages } = state.attention;
  if (dividerIndex === null || hasMissedMessages || isCatchingUp(state)) return state;
  return { ...state, attention: { ...state.attention, dividerIndex: null, dividerMessage: null } };
}

/** Whether other peers have final messages that this peer still lacks. */
function isCatchingUp({ conversation, status }: ChatState): boolean {
  const others = status?.peers.filter(isLive) ?? [];
  return others.some(({ commit }) => commit > conversation.seq);
}
