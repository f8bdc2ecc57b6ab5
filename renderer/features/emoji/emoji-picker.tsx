/** Emoji picker with categories and search. The data is bundled: the renderer makes no network request. */
import { type EmojiData, EmojiPicker as Picker } from 'frimousse';
import { type RefObject, use, useEffect, useRef } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { useListener } from '../../hooks/use-listener.ts';
import { useIsTouch } from '../../ui/touch/touch-context.ts';
import { bestEmojiMatch, firstEmoji } from './best-match.ts';
import { loadEmojis } from './emoji-data.ts';

/** Emoji per row. */
const COLUMNS = 8;

export function EmojiPicker(props: {
  /** Initial search query. */
  readonly query: string;
  readonly onChoose: (emoji: string) => void;
}) {
  const { onChoose, query } = props;
  const data = use(loadEmojis());
  const search = useRef<HTMLInputElement>(null);
  const isTouch = useIsTouch();
  useEffect(() => {
    // The keyboard would cover the emoji.
    if (!isTouch) search.current?.focus();
    search.current?.setSelectionRange(query.length, query.length);
    // oxlint-disable-next-line react/exhaustive-deps -- Once, when it opens.
  }, [isTouch]);
  useEarlyEnter(search, data, onChoose);
  return (
    <Picker.Root
      className="emoji-picker"
      columns={COLUMNS}
      resolveEmojiData={() => data}
      onEmojiSelect={({ emoji }) => {
        const best = bestEmojiMatch(search.current?.value ?? '', emoji, data.emojis);
        if (best !== null) onChoose(best);
      }}
    >
      <Picker.Search
        className="field-input"
        aria-label={t.emoji.search}
        placeholder={t.common.search}
        // Detach from the composer's form, which Enter would submit.
        form=""
        defaultValue={query}
        ref={search}
      />
      <Picker.Viewport className="emoji-list">
        <Picker.Empty className="emoji-note">{t.emoji.nothing}</Picker.Empty>
        <Picker.List
          components={{
            CategoryHeader: ({ category, ...props }) => (
              <div {...props} className="emoji-group">
                {category.label}
              </div>
            ),
            Row: (props) => (
              <div
                {...props}
                className="emoji-row"
                aria-rowindex={toOneBased(props['aria-rowindex'])}
              />
            ),
            Emoji: ({ emoji, ...props }) => (
              <button
                {...props}
                type="button"
                role="gridcell"
                aria-colindex={toOneBased(props['aria-colindex'])}
                data-active={emoji.isActive || undefined}
              >
                {emoji.emoji}
              </button>
            ),
          }}
        />
      </Picker.Viewport>
    </Picker.Root>
  );
}

/** The picker ignores Enter until its list has rendered. Meanwhile Enter picks the emoji that will be listed first. */
function useEarlyEnter(
  search: RefObject<HTMLInputElement | null>,
  data: EmojiData,
  onChoose: (emoji: string) => void,
): void {
  // The picker listens on the document, so a listener on the window runs after it.
  useListener(window, 'keydown', (event) => {
    const { defaultPrevented, key, target } = event;
    if (key !== 'Enter' || defaultPrevented || target !== search.current) return;
    event.preventDefault();
    const first = firstEmoji(search.current?.value ?? '', data.emojis);
    if (first !== null) onChoose(first);
  });
}

/** The picker counts rows and columns from 0, and screen readers from 1. */
function toOneBased(index = 0): number {
  return index + 1;
}
