/** Looks up referenced messages among the pending ones, the loaded rows, and those fetched individually. Pure. */
import type { DraftTarget, MessageVersion } from '../../../shared/ipc/contract.ts';
import type { MessageId, Seq } from '../../../shared/model.ts';
import { isVoice } from '../../../shared/files/attachment.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { mayWriteIn } from '../../../shared/topic-rights.ts';
import { isShown } from '../../../shared/view/concealment.ts';
import type { RowIndex, Row } from '../../../shared/view/row.ts';
import { textWithResult } from '../../../shared/i18n/row-text.ts';
import type { ChatState, DialogState, ForwardedMessage } from '../chat-state.ts';
import { selectBlocks, isOwnMessage, senderName } from '../selectors.ts';
import type { ConversationState, RowPage } from './conversation.ts';
import {
  isText,
  type ShownMessage,
  rowAt,
  shownPending,
  totalRowCount,
  withPendingChanges,
  type ShownRow,
  type ShownText,
} from './rows.ts';
import { authorName, canSendToGroup, isAdmin, isSelfPerson } from '../selectors.ts';
import { withoutSpoilerMarks } from '../../../shared/markup/spoilers.ts';
import { withLabels } from '../../../shared/mentions.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';

/** Maximum number of rows to scan backwards for a last message. */
const SCAN_ROWS_MAX = 1_000;

/** Index of each page's rows by id. Safe to cache, because pages are immutable. */
const rowsByIdCache = new WeakMap<RowPage, ReadonlyMap<MessageId, Row>>();

function rowsByIdIn(page: RowPage): ReadonlyMap<MessageId, Row> {
  const cached = rowsByIdCache.get(page);
  if (cached !== undefined) return cached;
  const index = new Map(page.flatMap((row) => (row === undefined ? [] : [[row.id, row] as const])));
  rowsByIdCache.set(page, index);
  return index;
}

/** The final row with this id, if it is loaded. */
export function loadedRow({ pages }: ConversationState, id: MessageId): Row | undefined {
  for (const page of pages.values()) {
    const row = rowsByIdIn(page).get(id);
    if (row !== undefined) return row;
  }
  return undefined;
}

export function hasLoadedSeq({ pages }: ConversationState, seq: Seq): boolean {
  return [...pages.values()].some((page) => page.some((row) => row?.seq === seq));
}

type Lists = Pick<ChatState, 'conversation' | 'thread'>;

/** The list that has a message among its rows: the conversation, unless only the open thread has. */
export function listWith({ conversation, thread }: Lists, id: MessageId): ConversationState {
  const isOnlyInThread =
    thread !== null && rowIndexOf(thread, id) !== null && rowIndexOf(conversation, id) === null;
  return isOnlyInThread ? thread : conversation;
}

/** A message by its id; null if this peer lacks it, undefined if it has not been fetched yet. */
export function messageById(
  { conversation, referencedRows, thread }: Lists & Pick<ChatState, 'referencedRows'>,
  id: MessageId,
): ShownMessage | null | undefined {
  const pending = pendingIndexOf(conversation, id);
  if (pending !== null) return messageOf(rowAt(conversation, pending));
  const elsewhere = conversation.pendingElsewhere.get(id);
  if (elsewhere !== undefined) return shownPending(elsewhere);
  const row =
    loadedRow(conversation, id) ?? (thread && loadedRow(thread, id)) ?? referencedRows.get(id);
  if (row !== undefined && row !== null) return messageOf(withPendingChanges(conversation, row));
  return expiredPending(conversation, id) ?? row;
}

/** A message that has disappeared before it became final has no row anywhere. */
function expiredPending({ pending }: ConversationState, id: MessageId): ShownMessage | undefined {
  const message = pending.find((one) => one.id === id);
  if (message?.payload.kind !== 'erased') return undefined;
  return { ...shownPending({ ...message, ...message.payload }), content: message.payload };
}

/** The position of a loaded or pending message; null for others. */
export function rowIndexOf(conversation: ConversationState, id: MessageId): RowIndex | null {
  return pendingIndexOf(conversation, id) ?? loadedRow(conversation, id)?.rowIndex ?? null;
}

/** The position of a pending message; null for others. */
export function pendingIndexOf(conversation: ConversationState, id: MessageId): RowIndex | null {
  const at = conversation.foldedPending.rows.findIndex((row) => row.id === id);
  return at === -1 ? null : conversation.rowCount + at + 1;
}

/** The nearest picture or video among the loaded rows, above the message (`step` -1) or below it (1); null if there is none nearby. */
export function adjacentPicture(
  state: Lists & Pick<ChatState, 'app'>,
  id: MessageId,
  step: -1 | 1,
): MessageId | null {
  const blocks = selectBlocks(state);
  const conversation = listWith(state, id);
  const from = rowIndexOf(conversation, id);
  if (from === null) return null;
  const last = totalRowCount(conversation);
  for (let distance = 1; distance <= SCAN_ROWS_MAX; distance += 1) {
    const rowIndex = from + distance * step;
    if (rowIndex < 1 || rowIndex > last) return null;
    const row = rowAt(conversation, rowIndex);
    if (!isText(row) || !isShown(row, blocks)) continue;
    if (/^(?:picture|video)$/.test(row.content.file?.media ?? '')) return row.id;
  }
  return null;
}

/** The voice message directly above another one; null if that row is something else. */
export function voiceAbove(lists: Lists, id: MessageId): MessageId | null {
  const conversation = listWith(lists, id);
  const rowIndex = rowIndexOf(conversation, id) ?? 1;
  const row = rowIndex > 1 ? rowAt(conversation, rowIndex - 1) : null;
  if (row === null || !isText(row) || row.content.file === undefined) return null;
  return isVoice(row.content.file) ? row.id : null;
}

function messageOf(row: ShownRow): ShownMessage | null {
  return row.kind === 'message' ? row : null;
}

/** A closed list's question cannot be edited, since members have answered it as it is. */
export function isEditable(status: PeerStatus | null, message: ShownText): boolean {
  const topic = status?.topics?.find(({ id }) => id === message.topic);
  return (
    isChangeable(status, message) &&
    isOwnMessage(status, message) &&
    message.content.list?.isClosed !== true &&
    mayWriteIn(topic, 'rewording', isAdmin(status))
  );
}

/** Whether the user may edit and delete a message. */
export function isChangeable(status: PeerStatus | null, { author, content }: ShownText): boolean {
  return canSendToGroup(status) && isSelfPerson(status, author) && content.mayBeForged !== true;
}

/** Whether the user may delete a message: its author and admins may. */
export function isDeletable(status: PeerStatus | null, message: ShownText): boolean {
  return isChangeable(status, message) || isHideable(status, message);
}

/** Whether the user may hide a message: an admin may, unless it is their own. */
export function isHideable(status: PeerStatus | null, message: ShownText): boolean {
  return canSendToGroup(status) && isAdmin(status) && !isChangeable(status, message);
}

/** The composer target for editing a message, prefilled with its text. */
export function editTargetFor(status: PeerStatus | null, { id, content }: ShownText): DraftTarget {
  const text = withLabels(content, status?.members ?? []);
  return { kind: 'edit', message: id, text, typed: withoutSpoilerMarks(text) };
}

/** The last message that can be forwarded; null if there is none near the end. */
export function newestMessage({ conversation }: ChatState): ShownText | null {
  return lastMessage(conversation, () => true);
}

export function forwardDialogFor(
  messages: readonly ShownText[],
  status: PeerStatus | null,
): DialogState {
  return { kind: 'forward', messages: messages.map((message) => forwardedOf(message, status)) };
}

/**
 * Another member's text is forwarded as a quote whose first line names the author, so apps without support for
 * forwarding display it too.
 */
function forwardedOf(row: ShownText, status: PeerStatus | null): ForwardedMessage {
  const { id, content } = row;
  const { file, linkPreview } = content;
  const text = textWithResult(content, (who) => authorName(status, who));
  const isOwn = isOwnMessage(status, row) || text === '';
  const quote = `${t.forwarding.wrote(senderName(status, row))}\n${text}`;
  return {
    text: isOwn ? text : `> ${quote.replaceAll('\n', '\n> ')}`,
    file: file === undefined ? null : id,
    linkPreview: linkPreview ?? null,
    expiresAt: row.expiresAt,
  };
}

/** The last validly signed text message near the end that satisfies `isWanted`. */
export function lastMessage(
  conversation: ConversationState,
  isWanted: (message: ShownText) => boolean,
): ShownText | null {
  const last = totalRowCount(conversation);
  for (let rowIndex = last; rowIndex > Math.max(0, last - SCAN_ROWS_MAX); rowIndex -= 1) {
    const row = rowAt(conversation, rowIndex);
    if (isText(row) && row.content.mayBeForged !== true && isWanted(row)) return row;
  }
  return null;
}

/** A message's edit history: the versions in `final`, followed by pending edits. */
export function versionsOf(
  { pending }: ConversationState,
  { author, id }: ShownMessage,
  final: readonly MessageVersion[],
): readonly MessageVersion[] {
  const texts = pending.flatMap(
    ({ author: by, id: pendingId, payload, writtenAt }): MessageVersion[] => {
      const isEdit = payload.kind === 'edit' && payload.message === id && by === author;
      return isEdit || (payload.kind === 'text' && pendingId === id)
        ? [{ text: payload.text, sentAt: writtenAt }]
        : [];
    },
  );
  return [...final, ...texts];
}
