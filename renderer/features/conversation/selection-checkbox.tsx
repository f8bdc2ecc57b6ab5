/** The checkbox of a message while somebody chooses messages. It stands in the place of the author's face. */
import { t } from '../../../shared/i18n/texts.ts';
import { lineOf } from '../../../shared/view/row-text.ts';
import type { TextRow } from '../../store/conversation/rows.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { previewOf } from '../../text/preview.ts';
import './selection-checkbox.css';

export function ChoiceBox(props: {
  readonly message: TextRow;
  /** Who wrote the message, and when. */
  readonly written: string;
  /** From the bar below, the keyboard comes here first. */
  readonly isLast: boolean;
}) {
  const { id, said } = props.message;
  const { choose } = useActions();
  const isChosen = useChat(({ choice }) => choice?.messages.has(id) === true);
  return (
    <input
      type="checkbox"
      className="choice-box"
      aria-label={t.choice.message(props.written, previewOf(lineOf(said)))}
      checked={isChosen}
      tabIndex={props.isLast ? 0 : -1}
      onChange={({ nativeEvent }) => choose(id, isWithShift(nativeEvent))}
    />
  );
}

/** Browsers make a click of each press of the space bar, with the same keys held. */
function isWithShift(event: Event): boolean {
  return event instanceof MouseEvent && event.shiftKey;
}
