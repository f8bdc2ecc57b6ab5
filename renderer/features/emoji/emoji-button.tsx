/** The composer's emoji picker button. */
import { Popover } from '@base-ui/react/popover';
import { Smile } from 'lucide-react';
import { useRef, useState } from 'react';
import type { RefObject } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { QuickReactions } from './quick-reactions.tsx';
import { insertAtCursor } from '../../ui/insert-text.ts';

export function EmojiButton(props: {
  /** The input that receives the emoji and then the focus. */
  readonly field: RefObject<HTMLTextAreaElement | null>;
}) {
  const { field } = props;
  const [isOpen, setOpen] = useState(false);
  // Portal container: keeps the popover inside its own region of the DOM.
  const container = useRef<HTMLSpanElement>(null);
  return (
    <span ref={container} className="composer-emoji">
      <Popover.Root open={isOpen} onOpenChange={setOpen}>
        <Popover.Trigger className="icon-button" aria-label={t.emoji.title} title={t.emoji.title}>
          <Smile size={18} aria-hidden />
        </Popover.Trigger>
        <Popover.Portal container={container}>
          <Popover.Positioner
            className="menu-place"
            positionMethod="fixed"
            side="top"
            align="end"
            sideOffset={8}
          >
            <Popover.Popup
              className="menu reaction-choice"
              aria-label={t.emoji.title}
              finalFocus={field}
            >
              <QuickReactions
                onChoose={(emoji) => {
                  insertAtCursor(field.current, emoji);
                  setOpen(false);
                }}
              />
            </Popover.Popup>
          </Popover.Positioner>
        </Popover.Portal>
      </Popover.Root>
    </span>
  );
}
