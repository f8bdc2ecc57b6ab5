/** What the user has seen of the open conversation: the unread count, the divider, and whether messages were missed. Part of the reducer. */
import { isMissedCall } from '../../shared/calls/call-summary.ts';
import type { GroupPhase, GroupSnapshot, RowsUpdate } from '../../shared/ipc/contract.ts';
import { usesMailbox } from '../../shared/mailbox/availability.ts';
import { isLive, type MessageId, type PersonKey, type Seq } from '../../shared/model.ts';
import { selfMemberOf, personKeyOf } from '../../shared/persons.ts';
import { pendingCallsIn, type PendingMessageRow } from '../../shared/view/fold-pending.ts';
import type { PendingMessage } from '../../shared/view/pending-message.ts';
import type { RowIndex } from '../../shared/view/row.ts';
import type { AttentionState, ChatState, LocalPhase } from './chat-state.ts';
import { withDividerPlaced } from './conversation/unread-divider.ts';
import { isAlone, selectedGroup } from './selectors.ts';
import { isWrittenBy } from '../../shared/sender.ts';
import { indexWithout } from './conversation/conversation.ts';

export const INITIAL_ATTENTION: AttentionState = {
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

/** The read state for a snapshot. */
export function attentionAt(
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
  const calls = pendingCallsIn(foldedPending).filter(({ id }) => ids.has(id));
  const attention = {
    ...opening,
    lastSeenRow: first === null ? rowCount : first - 1,
    dividerIndex: first,
    dividerMessage: first === null ? (pending[0]?.id ?? null) : null,
    hasMissedMessages: first !== null || pending.length > 0,
    unreadCount: count + pending.length + calls.length,
  };
  return withDividerPlaced(attention, conversation);
}

/**
 * The read state that is kept when the same group's snapshot is loaded again. The unread divider is kept if the snapshot has nothing
 * unread, since the rows below the divider may have been marked as read meanwhile. A cached screen marks nothing, so its
 * divider is then outdated.
 */
export function keptAttention(
  { attention, conversation, isCached }: ChatState,
  snapshot: GroupSnapshot,
): Partial<AttentionState> {
  const { cameAt, dividerIndex, dividerMessage, isDividerStale, leftAt, isViewingEnd } = attention;
  const isAllRead = snapshot.unread?.count === 0 && snapshot.unread.pending === undefined;
  const keepsDivider =
    isAllRead && !isCached && snapshot.conversation.rowGeneration === conversation.rowGeneration;
  return {
    cameAt,
    leftAt,
    isViewingEnd,
    ...(keepsDivider && { dividerIndex, dividerMessage, isDividerStale }),
  };
}

export function withVisit(
  attention: AttentionState,
  { isVisible, now }: { readonly isVisible: boolean; readonly now: number },
): AttentionState {
  if (isVisible) return { ...attention, cameAt: attention.cameAt ?? now };
  if (attention.cameAt === null) return attention;
  const isDividerStale = attention.unreadCount === 0 && !attention.hasMissedMessages;
  return { ...attention, cameAt: null, leftAt: now, isDividerStale };
}

/** The read state once `messages` have arrived. `conversation` has them already, and `state` does not. */
export function attentionAfterPending(
  state: ChatState,
  conversation: ChatState['conversation'],
  messages: readonly PendingMessage[],
): AttentionState {
  const selfPerson = selfPersonIn(state.phase);
  const read = messages.filter(({ isRead }) => isRead === true);
  const seenIds = new Set([...state.conversation.pending, ...read].map(({ id }) => id));
  const isNew = (row: Omit<PendingMessage, 'payload'>): boolean =>
    !isWrittenBy(row, selfPerson) &&
    !seenIds.has(row.id) &&
    !wasReadAsGuest(state, row) &&
    !(row.isDetached === true && predatesAdmission(state, row));
  const arrived = conversation.foldedPending.rows.filter(isNew);
  const calls = pendingCallsIn(conversation.foldedPending).filter(isMissedCall).filter(isNew);
  let next = withArrivals(state, arrived);
  // A pending call has no row that the divider could be anchored to.
  if (calls.length > 0 && !next.isViewingEnd)
    next = { ...next, unreadCount: next.unreadCount + calls.length };
  return withDividerPlaced(next, conversation, { before: state, selfPerson, arrived });
}

function withArrivals(state: ChatState, incoming: readonly PendingMessageRow[]): AttentionState {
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

/** The read state once the `removed` rows have left the conversation of `state`. The divider stays above the first unread row that is left. */
export function attentionWithout(
  removed: RowsUpdate['removed'],
  { attention, conversation }: ChatState,
): AttentionState {
  if (removed === undefined) return attention;
  const { foldedPending, rowCount } = conversation;
  const total = rowCount - removed.length + foldedPending.rows.length;
  const lastSeenRow = indexWithout(removed, attention.lastSeenRow + 1) - 1;
  const divider = attention.dividerIndex && indexWithout(removed, attention.dividerIndex);
  const isDividerGone = divider !== null && divider > total;
  const unreadMax = total - lastSeenRow + pendingCallsIn(foldedPending).length;
  return {
    ...attention,
    lastSeenRow,
    dividerIndex: isDividerGone ? null : divider,
    hasMissedMessages: attention.hasMissedMessages && !isDividerGone,
    unreadCount: Math.min(attention.unreadCount, Math.max(0, unreadMax)),
  };
}

/** The read state after `update`. `conversation` has its rows already, and `state` does not. */
export function attentionAfterRows(
  state: ChatState,
  conversation: ChatState['conversation'],
  update: RowsUpdate,
): AttentionState {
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
  return withDividerPlaced(next, conversation, dividerChange);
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
  { isShifted, unreadAfterSeq = 0, rows, skipped, topic }: RowsUpdate,
  selfPerson: PersonKey | null,
  { rowCount, seq: last }: ChatState['conversation'],
): Incoming[] {
  const incoming = rows
    .filter((row) => row.kind === 'text' || row.kind === 'unknown' || isMissedCall(row))
    .filter((row) => !isWrittenBy(row, selfPerson))
    .map(({ id, rowIndex, writtenAt, seq }): Incoming => ({
      id,
      rowIndex,
      writtenAt,
      seq,
      count: 1,
    }));
  // The first seq of the skipped batch is unknown, so use a lower bound: the one after the previous last seq. Outside a topic view
  // the batch contains no read messages, so it also starts after `unreadAfterSeq`.
  const start = Math.max(last, topic === undefined ? unreadAfterSeq : 0) + 1;
  if (skipped !== null)
    incoming.unshift({ ...skipped, id: null, rowIndex: skipped.first, seq: start });
  // Moving a message shifts old rows past the previous end, so compare sequence numbers instead.
  return incoming.filter(
    ({ rowIndex, seq }) =>
      seq > unreadAfterSeq && (isShifted === true ? seq > last : rowIndex > rowCount),
  );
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

function selfPersonIn(phase: GroupPhase | LocalPhase): PersonKey | null {
  return phase.kind === 'open' ? personKeyOf(phase) : null;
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
  { isDetached, writtenAt }: Pick<PendingMessage, 'isDetached' | 'writtenAt'>,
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

/** Viewing the end resets the unread count. The divider stays until messages arrive while the user is not looking. */
export function applyAttention(state: ChatState, isViewingEnd: boolean): ChatState {
  const { attention, conversation } = state;
  if (isViewingEnd === attention.isViewingEnd && !(isViewingEnd && attention.hasMissedMessages))
    return state;
  const allSeen = { lastSeenRow: conversation.rowCount, hasMissedMessages: false, unreadCount: 0 };
  return { ...state, attention: { ...attention, ...(isViewingEnd && allSeen), isViewingEnd } };
}

/** Lowers the unread count after the user has read messages on another device. */
export function applyReadElsewhere(state: ChatState, unread: number): ChatState {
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
export function clearDivider(state: ChatState): ChatState {
  const { dividerIndex, hasMissedMessages } = state.attention;
  if (dividerIndex === null || hasMissedMessages || isCatchingUp(state)) return state;
  return { ...state, attention: { ...state.attention, dividerIndex: null, dividerMessage: null } };
}

/** Whether other peers have final messages that this peer still lacks. */
function isCatchingUp({ conversation, status }: ChatState): boolean {
  const others = status?.peers.filter(isLive) ?? [];
  return others.some(({ commit }) => commit > conversation.seq);
}
