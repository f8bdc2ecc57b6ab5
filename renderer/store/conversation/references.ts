/**
 * Messages that others refer to, wherever they are: among those that wait, among the loaded rows, or so far up that the
 * page has asked for them alone. Pure.
 */
import type { Aim, Version } from '../../../shared/ipc/contract.ts';
import type { MessageId, NodeStatus } from '../../../shared/model.ts';
import { isVoice } from '../../../shared/record/attachment.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { Place, Row } from '../../../shared/view/row.ts';
import { textWithResult } from '../../../shared/view/row-text.ts';
import type { ChatState, Dialog, Forwarded } from '../chat-state.ts';
import type { Conversation, Page } from './conversation.ts';
import {
  isText,
  type MessageRow,
  rowAt,
  rowCount,
  rowShown,
  type ShownRow,
  type TextRow,
} from './rows.ts';
import { authorIn, canSpeak, isAdmin, isSelf } from '../selectors.ts';

/** Rows in which a last message is looked for. */
const LOOKED_BACK = 1_000;

/** Rows of a page by their ids. Pages are replaced, never changed. */
const idsOfPages = new WeakMap<Page, ReadonlyMap<MessageId, Row>>();

function idsIn(page: Page): ReadonlyMap<MessageId, Row> {
  const known = idsOfPages.get(page);
  if (known !== undefined) return known;
  const made = new Map(page.flatMap((row) => (row === undefined ? [] : [[row.id, row] as const])));
  idsOfPages.set(page, made);
  return made;
}

/** The final row with this id, if it is loaded. */
export function loadedRow({ pages }: Conversation, id: MessageId): Row | undefined {
  for (const page of pages.values()) {
    const row = idsIn(page).get(id);
    if (row !== undefined) return row;
  }
  return undefined;
}

/** A message by its id; null if it is not here, undefined as long as the page does not know. */
export function messageWith(
  { conversation, far }: Pick<ChatState, 'conversation' | 'far'>,
  id: MessageId,
): MessageRow | null | undefined {
  const { onTop, places } = conversation;
  const waiting = onTop.rows.findIndex((row) => row.id === id);
  if (waiting !== -1) return messageOf(rowAt(conversation, places + waiting + 1));
  const row = loadedRow(conversation, id) ?? far.get(id);
  return row === undefined || row === null ? row : messageOf(rowShown(conversation, row));
}

/** The place of a message that is loaded, or waits; null for others. */
export function placeOf(conversation: Conversation, id: MessageId): Place | null {
  const { onTop, places } = conversation;
  const waiting = onTop.rows.findIndex((row) => row.id === id);
  if (waiting !== -1) return places + waiting + 1;
  return loadedRow(conversation, id)?.place ?? null;
}

/** The next picture or video among the loaded rows above a message, or with 1 below it; null if there is none near. */
export function pictureBeside(
  { conversation }: Pick<ChatState, 'conversation'>,
  id: MessageId,
  step: -1 | 1,
): MessageId | null {
  const from = placeOf(conversation, id);
  if (from === null) return null;
  const last = rowCount(conversation);
  for (let away = 1; away <= LOOKED_BACK; away += 1) {
    const place = from + away * step;
    if (place < 1 || place > last) return null;
    const row = rowAt(conversation, place);
    if (isText(row) && /^(?:picture|video)$/.test(row.said.file?.media ?? '')) return row.id;
  }
  return null;
}

/** The voice message directly above another one; null if something else stands there. */
export function voiceAbove(
  { conversation }: Pick<ChatState, 'conversation'>,
  id: MessageId,
): MessageId | null {
  const place = placeOf(conversation, id) ?? 1;
  const row = place > 1 ? rowAt(conversation, place - 1) : null;
  if (row === null || !isText(row) || row.said.file === undefined) return null;
  return isVoice(row.said.file) ? row.id : null;
}

function messageOf(row: ShownRow): MessageRow | null {
  return row.kind === 'message' ? row : null;
}

/** The last message of one's own that can be edited; null if there is none near the end. */
export function lastOwn({ conversation, status }: ChatState): TextRow | null {
  return lastMessage(conversation, (message) => isEditable(status, message));
}

/** The question of a closed list stays as people have answered it. */
export function isEditable(status: NodeStatus | null, message: TextRow): boolean {
  return isChangeable(status, message) && message.said.list?.isClosed !== true;
}

/** Whether a message is this user's to change and to delete. */
export function isChangeable(status: NodeStatus | null, { author, said }: TextRow): boolean {
  return canSpeak(status) && isSelf(status, author) && said.isUnsigned !== true;
}

/** Whether this user can hide a message: admins can hide what others have said, and delete what they have said themselves. */
export function isHideable(status: NodeStatus | null, message: TextRow): boolean {
  return canSpeak(status) && isAdmin(status) && !isChangeable(status, message);
}

/** To write another text for a message, beginning with the one that it has. */
export function editOf({ id, said: { text } }: TextRow): Aim {
  return { kind: 'edit', message: id, text, typed: text };
}

/** The last message that can be forwarded; null if there is none near the end. */
export function newestMessage({ conversation }: ChatState): TextRow | null {
  return lastMessage(conversation, () => true);
}

/** To say messages in another group, too. */
export function forwardOf(messages: readonly TextRow[], status: NodeStatus | null): Dialog {
  return { kind: 'forward', messages: messages.map((message) => forwardedOf(message, status)) };
}

/**
 * Somebody else's words are a quote in the other group, and its first line names them. So apps that know nothing of
 * forwarding show it, too.
 */
function forwardedOf({ author, id, said }: TextRow, status: NodeStatus | null): Forwarded {
  const { file, linkPreview } = said;
  const text = textWithResult(said, (who) => authorIn(status, who));
  const isOwn = isSelf(status, author) || text === '';
  const quote = `${t.forwarding.wrote(authorIn(status, author))}\n${text}`;
  return {
    text: isOwn ? text : `> ${quote.replaceAll('\n', '\n> ')}`,
    file: file === undefined ? null : id,
    linkPreview: linkPreview ?? null,
  };
}

function lastMessage(
  conversation: Conversation,
  isWanted: (message: TextRow) => boolean,
): TextRow | null {
  const last = rowCount(conversation);
  for (let place = last; place > Math.max(0, last - LOOKED_BACK); place -= 1) {
    const row = rowAt(conversation, place);
    if (isText(row) && row.said.isUnsigned !== true && isWanted(row)) return row;
  }
  return null;
}

/** Every text that a message had, those that wait among them; `final` has the others. */
export function versionsOf(
  { waiting }: Conversation,
  { author, id }: MessageRow,
  final: readonly Version[],
): readonly Version[] {
  const texts = waiting.flatMap(({ author: by, id: own, said, sentAt }): Version[] => {
    const isEdit = said.kind === 'edit' && said.message === id && by === author;
    return isEdit || (said.kind === 'text' && own === id) ? [{ text: said.text, sentAt }] : [];
  });
  return [...final, ...texts];
}
