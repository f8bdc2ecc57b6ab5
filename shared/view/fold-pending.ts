/** Folds pending messages on top of the final rows, as `fold.ts` does for final entries. Pure. */
import { type MessageId, type PeerKey, type PersonKey, personKeyFrom } from '../model.ts';
import type { PayloadOfKind } from '../record/payload.ts';
import {
  changesIn,
  contentAfterChanges,
  hiderAfter,
  type MessageChange,
  rowAfter,
  topicAfter,
} from './changes.ts';
import { announcedChangeOf } from './events.ts';
import type { PendingMessage } from './pending-message.ts';
import type { MessageRowContent, Row, ThreadPlace } from './row.ts';

/** The messages that pending records hide, and the admin who hid each. */
export type PendingHidings = ReadonlyMap<MessageId, PersonKey>;

/** Finds the messages that pending records hide. An admin's deletion does, until it is final. Pass them in display order, without those of non-admins. */
export function pendingHidingsOf(messages: readonly PendingMessage[]): PendingHidings {
  const hiders = new Map<MessageId, PersonKey>();
  for (const [messageId, changes] of changesIn(messages)) {
    const deletion = changes.find((change) => change.kind === 'deletion' && change.asAdmin);
    const hider = deletion?.author ?? hiderAfter(changes);
    if (hider !== null) hiders.set(messageId, hider);
  }
  return hiders;
}

/** Hides a final row as soon as an admin's record arrives, before that record is final. */
export function rowHiddenBy(hiders: PendingHidings, row: Row): Row {
  const author = hiders.get(row.id);
  if (author === undefined) return row;
  return rowAfter(row, [{ kind: 'hiding', author, message: row.id, isHidden: true }]);
}

/** The row of a pending message. */
export type PendingMessageRow = Omit<PendingMessage, 'payload'> & ThreadPlace & MessageRowContent;

type PendingReply = PendingMessageRow & { readonly threadRoot: MessageId };

export type PendingCall = PayloadOfKind<'call'> & Omit<PendingMessage, 'payload'>;

/** Pending messages, folded for display. */
export interface FoldedPending {
  readonly rows: readonly PendingMessageRow[];
  /** The rows that are answers in a thread. A filtered view keeps them all. */
  readonly replies: readonly PendingReply[];
  /** Keyed by target message, in order. */
  readonly changes: ReadonlyMap<MessageId, readonly MessageChange[]>;
  /** People with a pending admission, keyed by the row that follows it, or by null if none does. */
  readonly pendingJoins: ReadonlyMap<MessageId | null, readonly PersonKey[]>;
  /** The lines of calls, keyed likewise. */
  readonly pendingCalls: ReadonlyMap<MessageId | null, readonly PendingCall[]>;
}

/**
 * Folds pending messages, in their current order, on top of the final rows. Texts become rows below the final ones.
 * Edits, reactions and deletions apply at once, to final and pending messages alike.
 */
export function foldPending(messages: readonly PendingMessage[]): FoldedPending {
  const changes = changesIn(messages);
  const rowSources: (readonly [PendingMessage, MessageRowContent])[] = [];
  const pendingJoins = new Map<MessageId | null, readonly PersonKey[]>();
  const admitted = new Set<PeerKey>();
  let joinedSinceLastRow: PersonKey[] = [];
  const pendingCalls = new Map<MessageId | null, readonly PendingCall[]>();
  const calls = new Set<number>();
  const schedulesByNotice = new Map<
    MessageId | null,
    PayloadOfKind<'schedule'> & Pick<Row, 'author'>
  >();
  const callsSinceLastRow: PendingCall[] = [];
  for (const message of messages) {
    const { payload } = message;
    switch (payload.kind) {
      case 'text':
      case 'erased':
      case 'unknown':
        if (payload.kind === 'erased' && payload.isExpired) break;
        rowSources.push([message, payload]);
        if (joinedSinceLastRow.length > 0) pendingJoins.set(message.id, joinedSinceLastRow);
        joinedSinceLastRow = [];
        if (callsSinceLastRow.length > 0) pendingCalls.set(message.id, callsSinceLastRow.splice(0));
        break;
      case 'call':
        if (!calls.has(payload.call)) callsSinceLastRow.push({ ...message, ...payload });
        calls.add(payload.call);
        break;
      case 'schedule':
        schedulesByNotice.set(payload.notice, { ...payload, author: message.author });
        break;
      case 'admission':
        if (payload.invite.device === undefined && !admitted.has(payload.joiner))
          joinedSinceLastRow.push(personKeyFrom(payload.joiner));
        admitted.add(payload.joiner);
        break;
      // Other pending records get no row until they are final. The roster and the directories already reflect them.
      default:
    }
  }
  if (joinedSinceLastRow.length > 0) pendingJoins.set(null, joinedSinceLastRow);
  if (callsSinceLastRow.length > 0) pendingCalls.set(null, callsSinceLastRow);
  const answers = new Map<MessageId, PendingMessageRow>();
  const rows = rowSources.map(([message, payload]) => {
    const ownChanges = changes.get(message.id);
    const known = ownChanges === undefined ? unchangedRows.get(message) : undefined;
    const plain = known ?? pendingRowOf(message, payload, ownChanges ?? []);
    if (ownChanges === undefined) unchangedRows.set(message, plain);
    const change = schedulesByNotice.get(message.id);
    const row =
      change?.author === plain.author && plain.kind === 'text' && plain.replyTo === change.message
        ? { ...plain, announces: announcedChangeOf(change) }
        : plain;
    if (row.threadRoot === undefined && row.staysInThread === undefined) return row;
    const placed = belowParent(row, answers.get(row.threadRoot ?? ''));
    answers.set(row.id, placed);
    return placed;
  });
  const replies = [...answers.values()].filter(
    (row): row is PendingReply => row.threadRoot !== undefined && row.kind !== 'erased',
  );
  return { rows, replies, changes, pendingJoins, pendingCalls };
}

/** Applies the rules of main/view/threads-index.ts to an answer whose root is a pending answer itself. */
function belowParent(row: PendingMessageRow, parent?: PendingMessageRow): PendingMessageRow {
  if (parent === undefined || row.kind !== 'text') return row;
  const { staysInThread: _, ...inConversation } = row;
  if (row.thread !== undefined) return parent.staysInThread ? inConversation : row;
  return { ...row, threadRoot: parent.threadRoot ?? parent.id };
}

/** The pending calls, in their order. */
export function pendingCallsIn({ pendingCalls }: FoldedPending): readonly PendingCall[] {
  return [...pendingCalls.values()].flat();
}

/** Memoises the rows of messages without changes: thousands may be pending, and each arrival folds them all. */
const unchangedRows = new WeakMap<PendingMessage, PendingMessageRow>();

function pendingRowOf(
  message: PendingMessage,
  content: MessageRowContent,
  changes: readonly MessageChange[],
): PendingMessageRow {
  const { payload: _, topic: __, ...others } = message;
  const threadRoot = content.kind === 'text' ? (content.thread ?? content.replyTo) : undefined;
  const isPlaced = threadRoot !== message.id && message.barredTopics === undefined;
  return {
    ...others,
    ...(threadRoot !== undefined && threadRoot !== message.id && { threadRoot }),
    ...('isThreadOnly' in content && isPlaced && { staysInThread: true }),
    ...topicAfter(message, changes),
    ...contentAfterChanges(content, message.author, changes),
  };
}
