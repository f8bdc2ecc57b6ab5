/** A thread's first message with its answers, in the conversation's list. */
import { useEffect, useEffectEvent, useState } from 'react';
import type { MessageId, PersonKey } from '../../../shared/model.ts';
import type { RowIndex } from '../../../shared/view/row.ts';
import { useLanguage } from '../../hooks/use-language.ts';
import type { ScrollRequest } from '../../store/chat-state.ts';
import type { ConversationState } from '../../store/conversation/conversation.ts';
import { rowIndexOf } from '../../store/conversation/references.ts';
import { totalRowCount } from '../../store/conversation/rows.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { type ListSource, useList } from '../conversation/use-list.ts';
import { VirtualRows } from '../conversation/virtual-rows.tsx';
import { MessagePopups } from '../message/message-popups.tsx';
import { useThreadReading } from './use-thread-reading.ts';
import { useThreadRows } from './use-thread-rows.ts';

interface ThreadProps extends Pick<ListSource, 'lastSent'> {
  readonly root: MessageId;
  readonly selfPerson: PersonKey;
  /** Another screen hides the thread. */
  readonly isCovered: boolean;
}

const NO_ROWS = <div className="thread-list" />;

export function ThreadReplies(props: ThreadProps) {
  const { conversation, showRange } = useThreadRows(props.root);
  if (conversation === null || totalRowCount(conversation) === 0) return NO_ROWS;
  return <LoadedThread {...{ ...props, conversation, showRange }} />;
}

type LoadedProps = ThreadProps & Pick<ListSource, 'conversation' | 'showRange'>;

/** A thread that is opened for an answer waits for that row, because its end would count as read once it is shown. */
function LoadedThread(props: LoadedProps) {
  const request = useSoughtRow(props.root, props.conversation);
  // The language changes row heights, so it remounts the list.
  const language = useLanguage();
  return request === undefined ? NO_ROWS : <ThreadList key={language} {...{ ...props, request }} />;
}

function ThreadList(props: LoadedProps & Pick<ListSource, 'request'>) {
  const { conversation, isCovered, request, root, selfPerson } = props;
  const opensAt = request?.kind === 'row' ? request.rowIndex : undefined;
  const list = useList({ ...props, missed: null, opensAt });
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

/** The request to scroll to the answer of the last jump; null without one. Undefined until the row of a first jump is known. */
function useSoughtRow(root: MessageId, conversation: ConversationState) {
  const { getThread } = useActions();
  const sought = useChat((state) => state.soughtAnswer);
  const [request, setRequest] = useState<ScrollRequest | null | undefined>(sought && undefined);
  const loadedIndexOf = useEffectEvent((id: MessageId) => rowIndexOf(conversation, id));
  useEffect(() => {
    if (sought === null) return undefined;
    let isCurrent = true;
    const jump = (rowIndex: RowIndex | undefined): void => {
      if (isCurrent)
        setRequest(
          rowIndex === undefined ? null : { kind: 'row', rowIndex, keepsReturnPosition: false },
        );
    };
    const loaded = loadedIndexOf(sought.id);
    if (loaded !== null || sought.seq === null) jump(loaded ?? undefined);
    else
      void getThread({ message: root, seq: sought.seq, limit: 1 }).then(({ rows }) =>
        jump(rows[0]?.rowIndex),
      );
    return () => {
      isCurrent = false;
    };
  }, [getThread, root, sought]);
  return sought && request;
}
