/** Common reactions, and a button that opens the full picker. */
import { Plus } from 'lucide-react';
import { type KeyboardEvent, lazy, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { useMounted } from '../../hooks/use-mounted.ts';
import { IconButton } from '../../ui/icon-button.tsx';
import { OnDemand } from '../../ui/on-demand.tsx';
import { isTyping } from '../../hooks/use-shortcuts.ts';
import { firstEmoji } from './best-match.ts';
import { loadEmojis } from './emoji-data.ts';
import './reactions.css';

export const QUICK_REACTIONS = ['👍', '❤️', '😂', '🎉', '😮', '😢', '🙏'];

/** Loaded lazily: the picker and its data take half a megabyte. */
const EmojiPicker = lazy(async () => {
  const { EmojiPicker: picker } = await import('./emoji-picker.tsx');
  return { default: picker };
});

export function QuickReactions(props: {
  /** Shows the full picker at once. */
  readonly startsOpen?: boolean;
  readonly onChoose: (emoji: string) => void;
}) {
  const { onChoose, startsOpen = false } = props;
  const [showsPicker, setShowsPicker] = useState(startsOpen);
  const [query, setQuery] = useState('');
  const mounted = useMounted();

  async function chooseTyped(): Promise<void> {
    setQuery('');
    setShowsPicker(false);
    const first = firstEmoji(query, (await loadEmojis()).emojis);
    if (first !== null && mounted.current) onChoose(first);
  }

  /** Typing starts an emoji search. Characters typed while the picker loads are buffered for it. */
  function onKeyDown(event: KeyboardEvent<HTMLElement>): void {
    const search = event.currentTarget.querySelector('input');
    if (event.key === 'Enter' && search === null && query !== '') {
      // Enter would press the quick emoji that has the focus.
      event.preventDefault();
      void chooseTyped();
    }
    if (event.target === search || !isTyping(event.nativeEvent)) return;
    if (search !== null) {
      // The character is inserted after this event.
      search.focus();
      return;
    }
    event.preventDefault();
    if (event.key.length === 1 && !event.ctrlKey && !event.metaKey) setQuery(query + event.key);
    setShowsPicker(true);
  }

  return (
    <div role="group" onKeyDown={onKeyDown}>
      <div className="reaction-quick">
        {QUICK_REACTIONS.map((emoji) => (
          <button key={emoji} type="button" onClick={() => onChoose(emoji)}>
            {emoji}
          </button>
        ))}
        <IconButton
          Icon={Plus}
          label={t.emoji.all}
          aria-expanded={showsPicker}
          onClick={() => {
            setQuery('');
            setShowsPicker(!showsPicker);
          }}
        />
      </div>
      {showsPicker && (
        <OnDemand loading={<span className="emoji-note">{t.emoji.loading}</span>}>
          <EmojiPicker query={query} onChoose={onChoose} />
        </OnDemand>
      )}
    </div>
  );
}
