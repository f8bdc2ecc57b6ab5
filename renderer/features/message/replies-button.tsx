/** A message's reply count, which opens its thread. A thread whose replies are gone stays in reach while it has a draft. */
import { MessagesSquare, PenLine } from 'lucide-react';
import { t } from '../../../shared/i18n/texts.ts';
import type { MessageId } from '../../../shared/model.ts';
import { useActions, useChat, useDraft, usePlace } from '../../store/store-context.tsx';
import './replies-button.css';

export function RepliesButton(props: {
  readonly messageId: MessageId;
  readonly count: number;
  readonly isTabbable: boolean;
  /** A picture in an album has room only for the number. */
  readonly isTile: boolean;
}) {
  const { count, isTabbable, isTile, messageId } = props;
  const { openThread } = useActions();
  const thread = { ...usePlace(), thread: messageId };
  const hasText = useDraft(thread, ({ text }) => text !== '');
  const hasFiles = useChat(({ draftAttachments }) =>
    draftAttachments.some((file) => file.thread === messageId),
  );
  const hasDraft = hasText || hasFiles;
  if (count === 0 && !hasDraft) return null;
  return (
    <button
      type="button"
      className="replies-button"
      aria-label={isTile ? t.thread.replies(count) : undefined}
      tabIndex={isTabbable ? 0 : -1}
      onClick={() => openThread(messageId)}
    >
      <MessagesSquare size={14} aria-hidden />
      {isTile ? count : t.thread.replies(count)}
      {hasDraft && <PenLine size={12} role="img" aria-label={t.groups.draft} />}
    </button>
  );
}
