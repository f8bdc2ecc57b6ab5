/** Announces new messages to screen readers. */
import { useEffect, useRef, useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { type ReadText, readerTextOf } from '../../../shared/i18n/event-text.ts';
import { messageSummaryOf } from '../../../shared/i18n/row-text.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { plainOwnText } from '../../../shared/markup/plain-text.ts';
import { beginningOf } from '../../../shared/markup/spoilers.ts';
import type { PersonKey } from '../../../shared/model.ts';
import type { Text } from '../../../shared/record/contents.ts';
import { rowAfter } from '../../../shared/view/changes.ts';
import { type Blocks, isShown } from '../../../shared/view/concealment.ts';
import { type ConversationState, finalRowAt } from '../../store/conversation/conversation.ts';
import { totalRowCount } from '../../store/conversation/rows.ts';
import { knownAuthorName, selectBlocks, senderName } from '../../store/selectors.ts';
import { useChat } from '../../store/store-context.tsx';
import { isWrittenBy } from '../../../shared/sender.ts';

/** Larger batches of new messages are announced as a count. */
const ANNOUNCED_MAX = 3;

/** Longest part of a message that is announced, UTF-16 units. */
const ANNOUNCED_LENGTH = 300;

/** A live region is emptied after this long. Its text repeats a row, so a reader who went through the page would meet it twice. */
const ANNOUNCED_FOR_MS = 7_000;

interface Announcement {
  readonly text: string;
  /** Tells equal texts apart, as the React key of their node: a live region is read only when its DOM changes. */
  readonly serial: number;
}

/**
 * Live region text for new messages from other members; initially empty. A message is announced when it first appears, final or not. A new
 * member's message can arrive before their name, so the text is recomputed on each status change until all names are known.
 */
export function useAnnouncement(selfPerson: PersonKey): Announcement {
  const conversation = useChat((state) => state.conversation);
  const status = useChat((state) => state.status);
  const blocks = useChat(useShallow(selectBlocks));
  const [announcement, setAnnouncement] = useState<Announcement>({ text: '', serial: 0 });
  const announced = useRef(conversation);
  const awaitingNames = useRef<readonly AnnouncedMessage[]>([]);
  useEffect(() => {
    const before = announced.current;
    announced.current = conversation;
    // Don't announce the initial load.
    if (totalRowCount(before) === 0) return;
    const added = before === conversation ? [] : messagesAddedSince(before, conversation, blocks);
    const byOthers = added.filter((message) => !isWrittenBy(message, selfPerson));
    const messages = byOthers.length > 0 ? byOthers : awaitingNames.current;
    const lacksName = messages.some(({ author }) => knownAuthorName(status, author) === null);
    awaitingNames.current = lacksName ? messages : [];
    const describe = (message: AnnouncedMessage): string =>
      `${senderName(status, message)}: ${spokenContentOf(message)}`;
    const news = personalNewsSince(before, conversation, selfPerson);
    const isNews = byOthers.length + news.length > 0;
    if (messages.length > ANNOUNCED_MAX) news.push(t.conversation.news(messages.length));
    else news.push(...messages.map(describe));
    if (news.length === 0) return;
    const text = news.join('. ');
    setAnnouncement((last) =>
      isNews || text !== last.text ? { text, serial: last.serial + 1 } : last,
    );
  }, [blocks, conversation, selfPerson, status]);
  useEffect(() => {
    if (announcement.text === '') return undefined;
    const timer = setTimeout(() => {
      awaitingNames.current = [];
      setAnnouncement((last) => (last === announcement ? { ...last, text: '' } : last));
    }, ANNOUNCED_FOR_MS);
    return () => clearTimeout(timer);
  }, [announcement]);
  return announcement;
}

/** What a sighted user sees of a message: its attachment, and its own words without markup. */
function spokenContentOf(message: AnnouncedMessage): string {
  const [{ file }, text] = [message, readerTextOf(message)];
  const attachment = file === undefined ? '' : messageSummaryOf({ file, text: '' });
  const words = plainOwnText(beginningOf(text, ANNOUNCED_LENGTH)).trim();
  return [attachment, words].filter((part) => part !== '').join(', ');
}

/** The messages that are in `after` but not in `before`, as they are shown. */
function messagesAddedSince(
  before: ConversationState,
  after: ConversationState,
  blocks: Blocks,
): readonly AnnouncedMessage[] {
  const wasPending = new Set(before.pending.map(({ id }) => id));
  const messages: AnnouncedMessage[] = after.foldedPending.rows.flatMap((row) =>
    row.kind === 'text' && isShown(row, blocks) && !wasPending.has(row.id) ? [row] : [],
  );
  for (let rowIndex = after.rowCount; rowIndex > before.rowCount; rowIndex -= 1) {
    const final = finalRowAt(after, rowIndex);
    const row = final && rowAfter(final, after.foldedPending.changes.get(final.id) ?? []);
    if (row?.kind === 'text' && isShown(row, blocks) && !wasPending.has(row.id))
      messages.unshift(row);
  }
  return messages;
}

/** The new lines that address the user, such as “The seat is yours now”. */
function personalNewsSince(
  before: ConversationState,
  after: ConversationState,
  selfPerson: PersonKey,
): string[] {
  const news: string[] = [];
  for (let rowIndex = before.rowCount + 1; rowIndex <= after.rowCount; rowIndex += 1) {
    const row = finalRowAt(after, rowIndex);
    if ((row?.kind === 'seat-notice' || row?.kind === 'appointment') && row.who === selfPerson)
      news.push(t.rows.personal[row.kind]);
  }
  return news;
}

interface AnnouncedMessage extends Pick<Text, 'file' | 'program'>, ReadText {
  readonly author: PersonKey;
}
