/** A thread's first message with its answers, in the conversation's list. */
import type { MessageId, PersonKey } from '../../../shared/model.ts';
import { useLanguage } from '../../hooks/use-language.ts';
import { totalRowCount } from '../../store/conversation/rows.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { type ListSource, useList } from '../conversation/use-list.ts';
import { VirtualRows } from '../conversation/virtual-rows.tsx';
import { MessagePopups } from '../message/message-popups.tsx';
import { useThreadReading } from './use-thread-reading.ts';

interface ThreadProps extends Pick<ListSource, 'lastSent'> {
  readonly root: MessageId;
  readonly selfPerson: PersonKey;
  /** Another screen hides the thread. */
  readonly isCovered: boolean;
}

export function ThreadReplies(props: ThreadProps) {
  const thread = useChat((state) => state.thread);
  // The language changes row heights, so it remounts the list.
  const language = useLanguage();
  if (thread === null || totalRowCount(thread) === 0) return <div className="thread-list" />;
  return <ThreadList key={language} {...props} conversation={thread} />;
}

function ThreadList(props: ThreadProps & Pick<ListSource, 'conversation'>) {
  const { conversation, isCovered, root, selfPerson } = props;
  const { showThreadRange: showRange } = useActions();
  const request = useChat((state) => state.threadScrollRequest);
  const opensAt = request?.kind === 'row' ? request.rowIndex : undefined;
  const list = useList({ ...props, missed: null, opensAt, request, showRange });
  const lastSeen = list.atEnd ? totalRowCount(conversation) : list.lastSeen;
  useThreadReading(root, conversation, isCovered ? null : lastSeen);
  return (
    <div ref={list.scroller} className="thread-list">
      <MessagePopups>
        <VirtualRows {...{ conversation, list, selfPerson }} dividerIndex={null} isStill={false} />
      </MessagePopups>
    </div>
  );
}
