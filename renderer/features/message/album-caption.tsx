/** In touch mode an album's caption is below its last picture, though it belongs to the first one's message. */
import type { DOMAttributes } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { ShownText } from '../../store/conversation/rows.ts';
import { MessageText } from '../message-text/message-text.tsx';
import { useMessageTouch } from './message-touch.tsx';

/** Gestures on the caption act on the captioned message, not on the row in which it is rendered. */
export function AlbumCaption(props: {
  readonly message: ShownText;
  readonly isSelecting: boolean;
  readonly unfolded: boolean;
  readonly onToggle: () => void;
}) {
  const { isEdited, mentions, text } = props.message.content;
  const { gestures, openSheet } = useMessageTouch(props.isSelecting ? null : props.message);
  const handlers: DOMAttributes<HTMLElement> = gestures;
  return (
    <div
      className="album-caption"
      {...handlers}
      onPointerDown={(event) => {
        event.stopPropagation();
        handlers.onPointerDown?.(event);
      }}
      onContextMenu={(event) => {
        event.preventDefault();
        event.stopPropagation();
        openSheet?.();
      }}
    >
      <MessageText
        text={text}
        mentions={mentions}
        unfolded={props.unfolded}
        onToggle={props.onToggle}
      />
      {isEdited && <span className="row-edited">{t.message.edited}</span>}
    </div>
  );
}
