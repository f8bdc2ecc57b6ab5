/** A message's checkbox in selection mode. It replaces the author's avatar. */
import { t } from '../../../shared/i18n/texts.ts';
import { messageSummaryOf } from '../../../shared/i18n/row-text.ts';
import type { ShownText } from '../../store/conversation/rows.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { messagePreviewOf } from '../../text/preview.ts';
import './selection-checkbox.css';

export function SelectionCheckbox(props: {
  readonly message: ShownText;
  /** The message's author and time. */
  readonly written: string;
  /** The last message: the keyboard's focus enters the list here from the selection bar. */
  readonly isLast: boolean;
}) {
  const { id, content } = props.message;
  const { toggleSelected } = useActions();
  const isChosen = useChat(({ selection }) => selection?.messages.has(id) === true);
  return (
    <input
      type="checkbox"
      className="selection-checkbox"
      aria-label={t.selection.message(props.written, messagePreviewOf(messageSummaryOf(content)))}
      checked={isChosen}
      tabIndex={props.isLast ? 0 : -1}
      onChange={({ nativeEvent }) => toggleSelected(id, isWithShift(nativeEvent))}
    />
  );
}

/** Browsers turn a press of Space into a click with the same modifier keys. */
function isWithShift(event: Event): boolean {
  return event instanceof MouseEvent && event.shiftKey;
}
