/** A message's reply count, which opens its thread. */
import { MessagesSquare } from 'lucide-react';
import { t } from '../../../shared/i18n/texts.ts';
import type { ShownMessage } from '../../store/conversation/rows.ts';
import { replyCountOf } from '../../store/conversation/threads.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import './replies-button.css';

export function RepliesButton(props: {
  readonly message: ShownMessage;
  readonly isTabbable: boolean;
  /** A picture in an album has room only for the number. */
  readonly isTile?: boolean;
}) {
  const { isTabbable, isTile = false, message } = props;
  const { openThread } = useActions();
  const count = useChat(({ conversation }) => replyCountOf(conversation, message));
  if (count <= 0) return null;
  return (
    <button
      type="button"
      className="replies-button"
      aria-label={isTile ? t.thread.replies(count) : undefined}
      tabIndex={isTabbable ? 0 : -1}
      onClick={() => openThread(message.id)}
    >
      <MessagesSquare size={14} aria-hidden />
      {isTile ? count : t.thread.replies(count)}
    </button>
  );
}
