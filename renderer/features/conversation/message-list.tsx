/**
 * The message list. It opens where the user left it, else at the end or at the first *missed* message, one that arrived while the user
 * was not looking. It auto-scrolls while the user is at the end, but never past missed messages; otherwise it keeps its scroll position
 * when rows arrive above or below. Only the rows near the viewport are mounted (use-list.ts).
 */
import { ArrowDown } from 'lucide-react';
import { useEffect, useState, type KeyboardEvent, type MouseEvent } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { PersonKey } from '../../../shared/model.ts';
import { totalRowCount } from '../../store/conversation/rows.ts';
import { isAlone } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { MessagePopups } from '../message/message-popups.tsx';
import { useSearchHighlights } from '../search/use-highlights.ts';
import { useAnnouncement } from './use-announcement.ts';
import { EmptyConversation, InviteBar } from './empty-conversation.tsx';
import { useHistoryGapText } from './history-gap-line.tsx';
import { useCopying } from './use-copying.ts';
import { type List, useList } from './use-list.ts';
import { useReadProgress } from './use-read-progress.ts';
import { VirtualRows } from './virtual-rows.tsx';
import './message-list.css';
import { useFocused } from '../../hooks/use-focused.ts';

interface MessageListProps {
  readonly selfPerson: PersonKey;
  /** Another screen hides the list. */
  readonly isCovered: boolean;
}

/**
 * The list and its overlays. The list remounts when its rows are renumbered, which invalidates all its state. It also remounts when the
 * first rows arrive, so that it opens at their end.
 */
export function MessageList(props: MessageListProps) {
  const listId = useChat((state) => state.conversation.listId);
  const isEmpty = useChat((state) => totalRowCount(state.conversation) === 0);
  return <VirtualMessageList key={`${listId} ${isEmpty}`} {...props} />;
}

function VirtualMessageList(props: MessageListProps) {
  const conversation = useChat((state) => state.conversation);
  const { dividerIndex, hasMissedMessages, unreadCount } = useChat((state) => state.attention);
  const request = useChat((state) => state.scrollRequest);
  const lastSent = useChat((state) => state.lastSent);
  const { setViewingEnd, setConversationVisible, showRange, trackScreen } = useActions();
  const focused = useFocused() && !props.isCovered;
  const [hasOpened, setOpened] = useState(false);
  const missed = hasMissedMessages ? dividerIndex : null;
  const list = useList({ conversation, lastSent, missed, request, showRange, trackScreen });
  useSearchHighlights(list.scroller);
  useCopying(list.scroller, conversation);
  const announcement = useAnnouncement(props.selfPerson);
  const isOpening = totalRowCount(conversation) === 0;

  useEffect(() => setConversationVisible(focused), [focused, setConversationVisible]);

  const { atEnd, controller, isMoving, range } = list;
  const isStill = hasOpened && !isMoving;
  useEffect(() => {
    // With missed messages, check the actual scroll position too: those that just arrived may extend beyond the viewport.
    const showsEnd = atEnd && (!hasMissedMessages || controller.current?.showsEnd() === true);
    if (!isMoving) setViewingEnd(focused && showsEnd);
  }, [atEnd, controller, focused, isMoving, hasMissedMessages, range, setViewingEnd]);
  useReadProgress(focused ? list.lastSeen : null);
  useEffect(() => {
    if (!isOpening) setOpened(true);
  }, [isOpening]);

  function onKeyDown(event: KeyboardEvent): void {
    if (event.target !== event.currentTarget) return;
    if (event.key !== 'Home' && event.key !== 'End') return;
    event.preventDefault();
    controller.current?.jump({ kind: event.key === 'Home' ? 'start' : 'end' });
  }

  return (
    <section className="conversation" aria-label={t.conversation.area}>
      {!isOpening && <InviteBar conversation={conversation} />}
      {/* Rows mount and unmount while scrolling, so the list is no live region; new messages are announced below. */}
      <div
        ref={list.scroller}
        className="list"
        role="log"
        aria-label={t.conversation.title}
        aria-live="off"
        // A scroll area must be focusable to be scrolled by keyboard.
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
        tabIndex={0}
        // Enables the style sheet's entry animation for reactions that mount from now on.
        data-still={isStill}
        onKeyDown={onKeyDown}
      >
        <MessagePopups>
          <VirtualRows
            list={list}
            conversation={conversation}
            selfPerson={props.selfPerson}
            dividerIndex={dividerIndex}
            isStill={isStill}
          />
        </MessagePopups>
        {!isOpening && <EmptyConversation conversation={conversation} />}
      </div>
      {isOpening && (
        <p className="list-loading" role="status">
          {conversation.topic === undefined ? <MissingHistory /> : t.topics.empty}
        </p>
      )}
      {!list.atEnd && <JumpToLatest list={list} unreadCount={unreadCount} />}
      <div className="sr-only" aria-live="polite" role="status">
        <span key={announcement.serial}>{announcement.text}</span>
      </div>
    </section>
  );
}

function MissingHistory() {
  const words = useHistoryGapText();
  const isWaiting = useChat(({ status }) => status !== null && isAlone(status));
  return isWaiting ? words : t.conversation.earlierLoading(0);
}

function JumpToLatest(props: { readonly list: List; readonly unreadCount: number }) {
  const { list, unreadCount } = props;
  function jump({ currentTarget }: MouseEvent): void {
    // Move the keyboard focus to the list, because this button unmounts once the list is at its end.
    if (document.activeElement === currentTarget)
      list.scroller.current?.focus({ preventScroll: true });
    list.controller.current?.jump({ kind: 'end' });
  }
  return (
    <button type="button" className="button list-jump" onClick={jump}>
      <ArrowDown size={16} aria-hidden />
      {t.conversation.toLatest}
      {unreadCount > 0 && <span className="list-jump-count">{t.groups.unread(unreadCount)}</span>}
    </button>
  );
}
