/** What the conversation asks of the page: focus, the day, and words for screen readers. */
import { useEffect, useRef, useState, useSyncExternalStore } from 'react';
import type { PersonKey } from '../../../shared/model.ts';
import { fitLength } from '../../../shared/markup/truncate.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { finalRowAt } from '../../store/conversation/conversation.ts';
import type { Conversation } from '../../store/conversation/conversation.ts';
import { authorIn } from '../../store/selectors.ts';
import { useChat } from '../../store/store-context.tsx';
import { dayOf } from '../../text/dates.ts';

/** Whether this window is the one that somebody works in. */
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

/**
 * The day is looked up this often, milliseconds. A timer for midnight would stand still while the computer sleeps, and
 * know nothing of a clock or a time zone that was set.
 */
const DAY_LOOK_MS = 10_000;

/** Start of the present local day; renders again when it is another one, or begins at another time. */
export function useToday(): number {
  return useSyncExternalStore(subscribeDay, today);
}

function today(): number {
  return dayOf(Date.now());
}

function subscribeDay(onChange: () => void): () => void {
  const timer = setInterval(onChange, DAY_LOOK_MS);
  return () => clearInterval(timer);
}

/** More new messages at once than this are announced as a number. */
const ANNOUNCED_MAX = 3;

/** Longest part of a message that is announced, UTF-16 units. */
const ANNOUNCED_LENGTH = 300;

/**
 * What a screen reader says about new messages of others; empty at first. A message is new when it appears,
 * final or not.
 */
export function useAnnouncement(self: PersonKey): string {
  const conversation = useChat((state) => state.conversation);
  const status = useChat((state) => state.status);
  const [text, setText] = useState('');
  const said = useRef(conversation);
  useEffect(() => {
    const before = said.current;
    said.current = conversation;
    // The first filling of the list is no news.
    if (before.places === 0 || before === conversation) return;
    const news = newsOf(before, conversation).filter(({ author }) => author !== self);
    if (news.length > ANNOUNCED_MAX) {
      setText(t.conversation.news(news.length));
    } else if (news.length > 0) {
      setText(
        news
          .map((one) => `${authorIn(status, one.author)}: ${fitLength(one.text, ANNOUNCED_LENGTH)}`)
          .join('. '),
      );
    }
  }, [conversation, self, status]);
  return text;
}

/** Messages that a conversation has and had not before. */
function newsOf(before: Conversation, now: Conversation): readonly Line[] {
  const stood = new Set(before.waiting.map(({ id }) => id));
  const news: Line[] = now.onTop.rows.flatMap((row) =>
    row.kind === 'text' && !stood.has(row.id) ? [row] : [],
  );
  for (let place = now.places; place > before.places; place -= 1) {
    const row = finalRowAt(now, place);
    if (row?.kind === 'text' && !stood.has(row.id)) news.unshift(row);
  }
  return news;
}

interface Line {
  readonly author: PersonKey;
  readonly text: string;
}
