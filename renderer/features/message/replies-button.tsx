/** A thread's number of answers and their authors, below its first message. It opens the thread. A thread whose replies are gone stays in reach while it has a draft. */
import { MessagesSquare, PenLine } from 'lucide-react';
import { useShallow } from 'zustand/react/shallow';
import { t } from '../../../shared/i18n/texts.ts';
import type { MessageId, PersonKey } from '../../../shared/model.ts';
import { hasUnreadAnswers, repliersOf } from '../../store/conversation/threads.ts';
import { authorName } from '../../store/selectors.ts';
import { useActions, useChat, useDraft, usePlace } from '../../store/store-context.tsx';
import { MemberAvatar } from '../group-info/avatars.tsx';
import './replies-button.css';

interface RepliesProps {
  readonly messageId: MessageId;
  readonly count: number;
  /** The authors of the newest final answers. */
  readonly repliers: readonly PersonKey[] | undefined;
  readonly isTabbable: boolean;
  /** A picture in an album has room only for the number. */
  readonly isTile: boolean;
}

export function RepliesButton(props: RepliesProps) {
  const { count, messageId } = props;
  const thread = { ...usePlace(), thread: messageId };
  const hasText = useDraft(thread, ({ text }) => text !== '');
  const hasFiles = useChat(({ draftAttachments }) =>
    draftAttachments.some((file) => file.thread === messageId),
  );
  const hasDraft = hasText || hasFiles;
  return (count > 0 || hasDraft) && <ThreadSummary {...props} hasDraft={hasDraft} />;
}

function ThreadSummary(props: RepliesProps & { readonly hasDraft: boolean }) {
  const { count, hasDraft, isTabbable, isTile, messageId: id, repliers } = props;
  const { openThread } = useActions();
  const people = useChat(
    useShallow(({ conversation }) => repliersOf(conversation, { id, repliers })),
  );
  const names = useChat(({ status }) => people.map((who) => authorName(status, who)).join(', '));
  const isUnread = useChat((state) => hasUnreadAnswers(state, id));
  return (
    <button
      type="button"
      className="replies-button"
      aria-label={isTile ? t.thread.replies(count) : undefined}
      title={names}
      tabIndex={isTabbable ? 0 : -1}
      onClick={() => openThread(id)}
    >
      {isTile || people.length === 0 ? (
        <MessagesSquare size={14} aria-hidden />
      ) : (
        <span className="replies-people" aria-hidden>
          {people.map((who) => (
            <MemberAvatar key={who} who={who} size="small" />
          ))}
        </span>
      )}
      <span>{isTile ? count : t.thread.replies(count)}</span>
      {isUnread && <span className="replies-unread"> {!isTile && t.thread.unread}</span>}
      {hasDraft && <PenLine size={12} role="img" aria-label={t.groups.draft} />}
    </button>
  );
}
