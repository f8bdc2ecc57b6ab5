/**
 * Autocompletion state of the composer (see completions.ts). Arrow keys select, Enter and Tab accept, Escape dismisses.
 */
import { useEffect, useState } from 'react';
import type { KeyboardEvent, RefObject } from 'react';
import { type Completion, completionQueryIn, completionsFor } from './completions.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { counterpartOf, terminalCommandIn } from '../../store/composer/typed-commands.ts';
import type { NamedEmoji } from '../emoji/best-match.ts';
import { loadEmojis } from '../emoji/emoji-data.ts';
import { replaceInputText } from '../../ui/text-area.tsx';

/** No suggestion is selected. */
const NONE = -1;

export function useCompletion(field: RefObject<HTMLTextAreaElement | null>, text: string) {
  const { run } = useActions();
  const [cursor, setCursor] = useState(0);
  /** Index selected with the arrow keys; null until one is pressed. */
  const [arrowIndex, setArrowIndex] = useState<number | null>(null);
  /** Position of the trigger character whose suggestions were dismissed or accepted. */
  const [closedAt, setClosedAt] = useState<number | null>(null);
  const query = completionQueryIn(text.slice(0, cursor));
  const isOpen = query !== null && query.from !== closedAt;
  // Start loading the emoji data at the colon: a fast typist would otherwise press Enter before it arrives.
  const emojis = useEmojis(text.slice(0, cursor).endsWith(':') || query?.kind === 'emoji');
  // Suggestions may depend on any state, so subscribe to all of it, but only while the list is open.
  const state = useChat((chat) => (isOpen ? chat : null));
  const suggestions = isOpen && state !== null ? completionsFor(state, query, emojis) : [];
  const [first] = suggestions;
  const isPreselected = first === undefined || isAcceptedByEnter(first, text);
  const selectedIndex = Math.min(arrowIndex ?? (isPreselected ? 0 : NONE), suggestions.length - 1);

  function choose(completion: Completion): void {
    if (query === null) return;
    const { from } = query;
    if (completion.kind === 'command') {
      replaceInputText(field.current, { from: 0, to: cursor, text: '' });
      run(completion.command);
      return;
    }
    const isName = completion.kind === 'name';
    // The inserted name ends with a space, so replace a space after the cursor.
    const to = isName && text[cursor] === ' ' ? cursor + 1 : cursor;
    replaceInputText(field.current, {
      from,
      to,
      text: isName ? `@${completion.name} ` : completion.emoji,
    });
    setClosedAt(from);
  }

  /** Returns true if the suggestion list consumed the key. */
  function handleKey(event: KeyboardEvent): boolean {
    const option = suggestions[Math.max(selectedIndex, 0)];
    if (option === undefined) return false;
    // As in other chat apps, a closing colon completes an emoji shortcode.
    const isClosingColon = event.key === ':' && option.kind === 'emoji';
    if (event.shiftKey && !isClosingColon) return false;
    if (event.key === 'Enter' && selectedIndex === NONE) return false;
    if (event.key === 'ArrowDown') setArrowIndex((selectedIndex + 1) % suggestions.length);
    else if (event.key === 'ArrowUp')
      setArrowIndex((selectedIndex > 0 ? selectedIndex : suggestions.length) - 1);
    else if (event.key === 'Enter' || event.key === 'Tab' || isClosingColon) choose(option);
    else if (event.key === 'Escape') setClosedAt(query?.from ?? null);
    else return false;
    event.preventDefault();
    return true;
  }

  return {
    suggestions,
    selectedIndex,
    choose,
    handleKey,
    /** Call when the cursor or the text changes. */
    onCursorChange: (position: number): void => {
      setCursor(position);
      setArrowIndex(null);
      if (position <= (closedAt ?? -1)) setClosedAt(null);
    },
  };
}

/** Enter never turns a terminal's command into a window's that only has a similar label, like `/pin` into pinning the group. */
function isAcceptedByEnter(completion: Completion, text: string): boolean {
  if (completion.kind !== 'command') return completion.kind === 'name' || completion.isPreselected;
  return terminalCommandIn(text) === null || counterpartOf(text) === completion.command;
}

function useEmojis(areWanted: boolean): readonly NamedEmoji[] {
  const [emojis, setEmojis] = useState<readonly NamedEmoji[]>([]);
  useEffect(() => {
    if (areWanted) void loadEmojis().then((data) => setEmojis(data.emojis));
  }, [areWanted]);
  return emojis;
}
