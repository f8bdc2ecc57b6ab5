/** Finishes what somebody types (completions.ts). The arrows choose, Enter and Tab take it, Escape takes none. */
import { useEffect, useState } from 'react';
import type { KeyboardEvent, RefObject } from 'react';
import { begunIn, completionsFor } from './completions.ts';
import type { Completion, NamedEmoji } from './completions.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { loadEmojis } from '../emoji/emoji-data.ts';
import { putText } from '../../ui/insert-text.ts';

const NOTHING: readonly Completion[] = [];

/** No line of the list is chosen. */
const NONE = -1;

export function useCompletion(field: RefObject<HTMLTextAreaElement | null>, text: string) {
  const { run } = useActions();
  const [cursor, setCursor] = useState(0);
  /** What the arrows have chosen; null before that. */
  const [at, setAt] = useState<number | null>(null);
  /** The sign for which nothing more is offered. */
  const [done, setDone] = useState<number | null>(null);
  const begun = begunIn(text.slice(0, cursor));
  const isOpen = begun !== null && begun.from !== done;
  // They take a moment to load, and whoever types fast presses Enter before that.
  const emojis = useEmojis(text.slice(0, cursor).endsWith(':') || begun?.kind === 'emoji');
  // Everything may matter for what is offered, and nothing while nothing is.
  const state = useChat((now) => (isOpen ? now : null));
  const offered = isOpen && state !== null ? completionsFor(state, begun, emojis) : NOTHING;
  const [first] = offered;
  const isMeant = first?.kind !== 'emoji' || first.isMeant;
  const chosen = Math.min(at ?? (isMeant ? 0 : NONE), offered.length - 1);

  function choose(completion: Completion): void {
    if (begun === null) return;
    const { from } = begun;
    if (completion.kind === 'command') {
      putText(field.current, { from: 0, to: cursor, text: '' });
      run(completion.command);
      return;
    }
    const isName = completion.kind === 'name';
    // A blank behind the cursor is replaced by the one behind the name.
    const to = isName && text[cursor] === ' ' ? cursor + 1 : cursor;
    putText(field.current, { from, to, text: isName ? `@${completion.name} ` : completion.emoji });
    setDone(from);
  }

  /** True if the key was meant for the list. */
  function takeKey(event: KeyboardEvent): boolean {
    const option = offered[Math.max(chosen, 0)];
    if (option === undefined || event.nativeEvent.isComposing) return false;
    // In other chats the second colon ends the name of an emoji.
    const isEnd = event.key === ':' && option.kind === 'emoji';
    if (event.shiftKey && !isEnd) return false;
    if (event.key === 'Enter' && chosen === NONE) return false;
    if (event.key === 'ArrowDown') setAt((chosen + 1) % offered.length);
    else if (event.key === 'ArrowUp') setAt((chosen > 0 ? chosen : offered.length) - 1);
    else if (event.key === 'Enter' || event.key === 'Tab' || isEnd) choose(option);
    else if (event.key === 'Escape') setDone(begun?.from ?? null);
    else return false;
    event.preventDefault();
    return true;
  }

  return {
    ...{ offered, chosen, choose, takeKey },
    /** The cursor has moved, or the text is another one. */
    look: (now: number): void => {
      setCursor(now);
      setAt(null);
      if (now <= (done ?? -1)) setDone(null);
    },
  };
}

/** All emoji, once they are wanted. */
function useEmojis(areWanted: boolean): readonly NamedEmoji[] {
  const [emojis, setEmojis] = useState<readonly NamedEmoji[]>([]);
  useEffect(() => {
    if (areWanted) void loadEmojis().then((data) => setEmojis(data.emojis));
  }, [areWanted]);
  return emojis;
}
