/** Announces new messages to screen readers. */
import { useEffect, useRef, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { concealSpoilers } from '../../../shared/markup/spoilers.ts';
import { truncateToLength } from '../../../shared/markup/truncate.ts';
import type { PersonKey } from '../../../shared/model.ts';
import { type ConversationState, finalRowAt } from '../../store/conversation/conversation.ts';
import { totalRowCount } from '../../store/conversation/rows.ts';
import { authorName, knownAuthorName } from '../../store/selectors.ts';
import { useChat } from '../../store/store-context.tsx';

/** Larger batches of new messages are announced as a count. */
const ANNOUNCED_MAX = 3;

/** Longest part of a message that is announced, UTF-16 units. */
const ANNOUNCED_LENGTH = 300;

/**
 * Live region text for new messages from other members; initially empty. A message is announced when it first appears, final or not. A new
 * member's message can arrive before their name, so the text is recomputed on each status change until all names are known.
 */
export function useAnnouncement(selfPerson: PersonKey): string {
  const conversation = useChat((state) => state.conversation);
  const status = useChat((state) => state.status);
  const [text, setText] = useState('');
  const announced = useRef(conversation);
  const awaitingNames = useRef<readonly AnnouncedMessage[]>([]);
  useEffect(() => {
    const before = announced.current;
    announced.current = conversation;
    // Don't announce the initial load.
    if (totalRowCount(before) === 0) return;
    const added = before === conversation ? [] : messagesAddedSince(before, conversation);
    const byOthers = added.filter(({ author }) => author !== selfPerson);
    const messages = byOthers.length > 0 ? byOthers : awaitingNames.current;
    const lacksName = messages.some(({ author }) => knownAuthorName(status, author) === null);
    awaitingNames.current = lacksName ? messages : [];
    const describe = (message: AnnouncedMessage): string =>
      `${authorName(status, message.author)}: ${truncateToLength(concealSpoilers(message.text), ANNOUNCED_LENGTH)}`;
    const news = personalNewsSince(before, conversation, selfPerson);
    if (messages.length > ANNOUNCED_MAX) news.push(t.conversation.news(messages.length));
    else news.push(...messages.map(describe));
    if (news.length > 0) setText(news.join('. '));
  }, [conversation, selfPerson, status]);
  return text;
}

/** Messages that are in `after` but not in `before`. */
function messagesAddedSince(
  before: ConversationState,
  after: ConversationState,
): readonly AnnouncedMessage[] {
  const wasPending = new Set(before.pending.map(({ id }) => id));
  const messages: AnnouncedMessage[] = after.foldedPending.rows.flatMap((row) =>
    row.kind === 'text' && !wasPending.has(row.id) ? [row] : [],
  );
  for (let rowIndex = after.rowCount; rowIndex > before.rowCount; rowIndex -= 1) {
    const row = finalRowAt(after, rowIndex);
    if (row?.kind === 'text' && !wasPending.has(row.id)) messages.unshift(row);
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

interface AnnouncedMessage {
  readonly author: PersonKey;
  readonly text: string;
}
