/** Hooks of the message list: window focus, typing, the current day, and screen reader announcements. */
import { useCallback, useEffect, useRef, useState, useSyncExternalStore } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { concealSpoilers } from '../../../shared/markup/spoilers.ts';
import { truncateToLength } from '../../../shared/markup/truncate.ts';
import type { PersonKey } from '../../../shared/model.ts';
import { useListener } from '../../hooks/use-listener.ts';
import { type ConversationState, finalRowAt } from '../../store/conversation/conversation.ts';
import { totalRowCount } from '../../store/conversation/rows.ts';
import { authorName, knownAuthorName } from '../../store/selectors.ts';
import { useChat } from '../../store/store-context.tsx';
import { dayOf } from '../../text/dates.ts';

export function useFocused(): boolean {
  return useSyncExternalStore(subscribeFocus, isFocused);
}

function isFocused(): boolean {
  return document.visibilityState === 'visible' && document.hasFocus();
}

function subscribeFocus(onChange: () => void): () => void {
  window.addEventListener('focus', onChange);
  window.addEventListener('blur', onChange);
  document.addEventListener('visibilitychange', onChange);
  return () => {
    window.removeEventListener('focus', onChange);
    window.removeEventListener('blur', onChange);
    document.removeEventListener('visibilitychange', onChange);
  };
}

/** The user counts as typing for this long after a key. */
const TYPING_MS = 5_000;

/** Returns a stable function that reports whether the user is typing a message. It reports false once sending has emptied the input. */
export function useIsTyping(): () => boolean {
  const typed = useRef<{ readonly field: HTMLTextAreaElement; readonly at: number }>(null);
  useListener(document, 'input', ({ target }) => {
    if (target instanceof HTMLTextAreaElement)
      typed.current = { field: target, at: performance.now() };
  });
  return useCallback(() => {
    const { current } = typed;
    return (
      current !== null && current.field.value !== '' && performance.now() - current.at < TYPING_MS
    );
  }, []);
}

/**
 * Polling interval for the current day, milliseconds. A timer set for midnight would pause during system sleep and miss
 * changes of the clock or time zone.
 */
const DAY_POLL_MS = 10_000;

/** Start of the current local day. Re-renders when the day or the time zone changes. */
export function useToday(): number {
  return useSyncExternalStore(subscribeClock, today);
}

function today(): number {
  return dayOf(Date.now());
}

function subscribeClock(onChange: () => void): () => void {
  const timer = setInterval(onChange, DAY_POLL_MS);
  return () => clearInterval(timer);
}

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
  const awaitingNames = useRef<readonly Line[]>([]);
  useEffect(() => {
    const before = announced.current;
    announced.current = conversation;
    // Don't announce the initial load.
    if (totalRowCount(before) === 0) return;
    const added = before === conversation ? [] : newsOf(before, conversation);
    const byOthers = added.filter(({ author }) => author !== selfPerson);
    const news = byOthers.length > 0 ? byOthers : awaitingNames.current;
    const lacksName = news.some(({ author }) => knownAuthorName(status, author) === null);
    awaitingNames.current = lacksName ? news : [];
    if (news.length > ANNOUNCED_MAX) {
      setText(t.conversation.news(news.length));
    } else if (news.length > 0) {
      setText(
        news
          .map(
            (one) =>
              `${authorName(status, one.author)}: ${truncateToLength(concealSpoilers(one.text), ANNOUNCED_LENGTH)}`,
          )
          .join('. '),
      );
    }
  }, [conversation, selfPerson, status]);
  return text;
}

/** Messages that are in `now` but not in `before`. */
function newsOf(before: ConversationState, now: ConversationState): readonly Line[] {
  const wasPending = new Set(before.pending.map(({ id }) => id));
  const news: Line[] = now.foldedPending.rows.flatMap((row) =>
    row.kind === 'text' && !wasPending.has(row.id) ? [row] : [],
  );
  for (let rowIndex = now.rowCount; rowIndex > before.rowCount; rowIndex -= 1) {
    const row = finalRowAt(now, rowIndex);
    if (row?.kind === 'text' && !wasPending.has(row.id)) news.unshift(row);
  }
  return news;
}

interface Line {
  readonly author: PersonKey;
  readonly text: string;
}
