/** The parts of a message that exist only in touch mode. */
import { CornerUpLeft, Ellipsis } from 'lucide-react';
import type { CSSProperties, ReactNode } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { ShownText } from '../../store/conversation/rows.ts';
import { canSendToGroup } from '../../store/selectors.ts';
import { useActions, useChat, usePlace } from '../../store/store-context.tsx';
import { isInClosedTopic } from '../../store/topics.ts';
import { SHEET_ANCHOR, useMessagePopups } from './message-popups.tsx';
import { useRowGestures } from './use-row-gestures.ts';

/** A long press opens the message's menu as a bottom sheet, and a swipe replies. Both are off for a null message. */
export function useMessageTouch(message: ShownText | null) {
  const { setDraftTarget } = useActions();
  const place = usePlace();
  const { open } = useMessagePopups();
  const canRespond = useChat(
    (state) => message !== null && canSendToGroup(state.status) && !isInClosedTopic(state),
  );
  const openSheet = message && (() => open({ kind: 'menu', message, anchor: SHEET_ANCHOR }));
  const reply = message && (() => setDraftTarget(place, { kind: 'reply', message: message.id }));
  const { isSwiped, ...gestures } = useRowGestures(openSheet, canRespond ? reply : null);
  return { isSwiped, openSheet, gestures: message === null ? {} : gestures };
}

/** A message bubble. The author's name is shown in `colour`, the colour of their avatar. */
export function Bubble(props: {
  readonly colour: number;
  readonly head: ReactNode;
  readonly children: ReactNode;
}) {
  // An element that sets a custom property shares no computed styles with its like, nor do its descendants.
  const style = props.head ? { '--face': `var(--face-${props.colour})` } : undefined;
  return (
    <div className="bubble" style={style as CSSProperties | undefined}>
      {props.head}
      <div className="bubble-line">{props.children}</div>
    </div>
  );
}

/**
 * The icon that a swipe reveals, and the button that replaces the long press for screen readers and keyboards.
 * The icons are rendered only while they can be seen: they would be half of a row's elements.
 */
export function TouchActions(props: {
  readonly isActive: boolean;
  readonly isSwiped: boolean;
  readonly onOpen: () => void;
}) {
  return (
    <>
      {props.isSwiped && <CornerUpLeft className="swipe-sign" size={22} aria-hidden />}
      <button
        type="button"
        className="icon-button row-more"
        aria-label={t.message.moreActions}
        aria-haspopup="menu"
        tabIndex={props.isActive ? 0 : -1}
        onClick={props.onOpen}
      >
        {props.isActive && <Ellipsis size={16} aria-hidden />}
      </button>
    </>
  );
}
