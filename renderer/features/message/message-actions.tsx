/** Quick action buttons of the hovered or focused message. */
import { CornerUpLeft, Ellipsis, MessagesSquare, SmilePlus } from 'lucide-react';
import { useLayoutEffect } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { ShownText } from '../../store/conversation/rows.ts';
import { canSendToGroup } from '../../store/selectors.ts';
import { useActions, useChat, usePlace } from '../../store/store-context.tsx';
import { isInClosedTopic } from '../../store/topics.ts';
import { IconButton } from '../../ui/icon-button.tsx';
import { useMessagePopups } from './message-popups.tsx';
import './message-actions.css';

export function MessageActions({ message }: { readonly message: ShownText }) {
  const { openThread, setDraftTarget } = useActions();
  const place = usePlace();
  const { closeAnchoredTo, open } = useMessagePopups();
  const canRespond = useChat(({ status }) => canSendToGroup(status));
  const isClosed = useChat(isInClosedTopic);
  const { id } = message;
  // A popup anchored to a button would jump to the window's corner when the row unmounts, so close it before paint.
  useLayoutEffect(() => () => closeAnchoredTo(id), [closeAnchoredTo, id]);
  return (
    <div className="row-actions" role="group" aria-label={t.message.actions}>
      {canRespond && (
        <>
          <IconButton
            Icon={SmilePlus}
            size={16}
            label={t.message.react}
            aria-haspopup="dialog"
            onClick={({ currentTarget }) => open({ kind: 'emoji', message, anchor: currentTarget })}
          />
          {!isClosed && (
            <IconButton
              Icon={CornerUpLeft}
              size={16}
              label={t.message.reply}
              onClick={() => setDraftTarget(place, { kind: 'reply', message: message.id })}
            />
          )}
          {!isClosed && place.thread === undefined && (
            <IconButton
              Icon={MessagesSquare}
              size={16}
              label={t.thread.start}
              onClick={() => openThread(message.threadRoot ?? id)}
            />
          )}
        </>
      )}
      <IconButton
        Icon={Ellipsis}
        size={16}
        label={t.message.moreActions}
        title={t.message.moreActions}
        aria-haspopup="menu"
        onClick={({ currentTarget }) => open({ kind: 'menu', message, anchor: currentTarget })}
      />
    </div>
  );
}
