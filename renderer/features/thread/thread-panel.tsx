/** A message with its direct and indirect replies, and a field to answer it. */
import { X } from 'lucide-react';
import { type KeyboardEvent, memo, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { MessageId, PersonKey } from '../../../shared/model.ts';
import { useLanguage } from '../../hooks/use-language.ts';
import { useToday } from '../../hooks/use-today.ts';
import { SINGLE_TILE } from '../../store/conversation/albums.ts';
import { isText, type ShownMessage } from '../../store/conversation/rows.ts';
import { canSendToGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { isClosedToUser, shownTopic } from '../../store/topics.ts';
import { Button } from '../../ui/button.tsx';
import { ErrorBoundary } from '../../ui/error-boundary.tsx';
import { IconButton } from '../../ui/icon-button.tsx';
import { useReturnFocus } from '../../ui/return-focus.ts';
import { useBackGesture } from '../../ui/touch/back-stack.ts';
import { ConversationRow, RowErrorFallback } from '../conversation/conversation-row.tsx';
import { useMessage } from '../message-text/quote.tsx';
import { MessagePopups } from '../message/message-popups.tsx';
import { ThreadComposer } from './thread-composer.tsx';
import { useMountedReplies } from './use-mounted-replies.ts';
import { useReplies } from './use-replies.ts';
import './thread-panel.css';

/** Within this distance from its end the list follows new replies, px. */
const END_DISTANCE = 48;

export function ThreadPanel(props: {
  readonly root: MessageId;
  readonly selfPerson: PersonKey;
  /** The panel covers the conversation, for lack of room beside it. */
  readonly isCovering: boolean;
}) {
  const { isCovering, root, selfPerson } = props;
  const { openThread } = useActions();
  const close = (): void => openThread(null);
  const message = useMessage(root);
  const { replies, showEarlier } = useReplies(root);
  const canAnswer = useChat(
    (state) => canSendToGroup(state.status) && !isClosedToUser(state.status, shownTopic(state)),
  );
  const panel = useRef<HTMLElement>(null);
  const list = useRef<HTMLDivElement>(null);
  const followsEnd = useRef(false);
  const language = useLanguage();
  const messages = message ? [message, ...replies] : replies;
  const { above, below, mounted, onScroll } = useMountedReplies(list, messages);
  useReturnFocus();
  useBackGesture(true, close);
  useCloseForConversation(isCovering);
  useEffect(() => {
    if (panel.current?.contains(document.activeElement) === false) panel.current.focus();
  }, []);
  useLayoutEffect(() => {
    if (followsEnd.current && list.current) list.current.scrollTop = list.current.scrollHeight;
  }, [above, replies]);

  function onKeyDown({ defaultPrevented, key, target }: KeyboardEvent): void {
    const isInPopup = target instanceof Element && target.closest('dialog, .menu') !== null;
    if (key === 'Escape' && !defaultPrevented && !isInPopup) close();
  }

  return (
    <aside
      ref={panel}
      className="thread"
      aria-label={t.thread.title}
      data-covering={isCovering}
      data-transient
      tabIndex={-1}
      onKeyDown={onKeyDown}
    >
      <header className="thread-head">
        <h2>{t.thread.title}</h2>
        <IconButton Icon={X} label={t.thread.close} onClick={close} />
      </header>
      <div
        ref={list}
        className="thread-list"
        onScroll={({ currentTarget: { clientHeight, scrollHeight, scrollTop } }) => {
          followsEnd.current = scrollHeight - scrollTop - clientHeight < END_DISTANCE;
          onScroll(scrollTop);
        }}
      >
        <MessagePopups key={language}>
          <div className="thread-spacer" style={{ height: above }} />
          {mounted.map((row, index) => (
            <div
              key={row.id}
              className="list-slot"
              data-id={row.id}
              data-root={row.id === root}
              data-answers-root={isText(row) && row.content.replyTo === root}
            >
              <ThreadRow row={row} selfPerson={selfPerson} isLast={index === mounted.length - 1} />
              {row.id === root && showEarlier !== null && (
                <Button look="link" className="thread-earlier" onClick={showEarlier}>
                  {t.thread.earlier}
                </Button>
              )}
            </div>
          ))}
          <div className="thread-spacer" style={{ height: below }} />
        </MessagePopups>
      </div>
      {canAnswer && (
        <ThreadComposer
          root={root}
          onSend={() => {
            followsEnd.current = true;
          }}
        />
      )}
    </aside>
  );
}

/** Closes a covering panel when an action on one of its messages continues in the conversation: a reply, an edit, a selection or a jump. */
function useCloseForConversation(isCovering: boolean): void {
  const { openThread } = useActions();
  const draftTarget = useChat((state) => state.draftTarget);
  const scrollRequest = useChat((state) => state.scrollRequest);
  const selection = useChat((state) => state.selection);
  const before = useRef<readonly unknown[]>([draftTarget, scrollRequest, selection]);
  useEffect(() => {
    const now = [draftTarget, scrollRequest, selection];
    const hasBegun = now.some((value, at) => value !== null && value !== before.current[at]);
    before.current = now;
    if (isCovering && hasBegun) openThread(null);
  }, [draftTarget, isCovering, openThread, scrollRequest, selection]);
}

/** A row of the conversation without its neighbours. A thread has no day dividers, so a message of an earlier day names its date. */
const ThreadRow = memo(function ThreadRow(props: {
  readonly row: ShownMessage;
  readonly selfPerson: PersonKey;
  readonly isLast: boolean;
}) {
  const today = useToday();
  const [unfolded, setUnfolded] = useState(false);
  return (
    <ErrorBoundary fallback={<RowErrorFallback seq={props.row.seq} />}>
      <ConversationRow
        {...props}
        rowIndex={0}
        above={null}
        joinedAbove={undefined}
        joinedBelow={undefined}
        callsAbove={undefined}
        callsBelow={undefined}
        collapsedJoins={null}
        calendarTime={props.row.writtenAt}
        newestAbove={today}
        today={today}
        isBelowHistoryGap={false}
        protocolEventsAfter={null}
        isBelowTrailingProtocol={false}
        tile={SINGLE_TILE}
        hasUnreadDivider={false}
        showsProtocol={false}
        unfolded={unfolded}
        onToggle={() => setUnfolded(!unfolded)}
      />
    </ErrorBoundary>
  );
});
