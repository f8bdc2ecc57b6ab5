/** A thread's first message, with its answers. */
import { memo, type RefObject, useCallback, useLayoutEffect, useRef, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { MessageId, PersonKey } from '../../../shared/model.ts';
import { useLanguage } from '../../hooks/use-language.ts';
import { useListener } from '../../hooks/use-listener.ts';
import { useToday } from '../../hooks/use-today.ts';
import { SINGLE_TILE } from '../../store/conversation/albums.ts';
import { isText, type ShownMessage } from '../../store/conversation/rows.ts';
import { useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { ErrorBoundary } from '../../ui/error-boundary.tsx';
import { ConversationRow, RowErrorFallback } from '../conversation/conversation-row.tsx';
import { useMessage } from '../message-text/quote.tsx';
import { MessagePopups } from '../message/message-popups.tsx';
import { useMountedReplies } from './use-mounted-replies.ts';
import { useReplies } from './use-replies.ts';
import { useThreadReading } from './use-thread-reading.ts';

/** Within this distance from its end the list follows new replies, px. */
const END_DISTANCE = 48;

export function ThreadReplies(props: {
  readonly root: MessageId;
  readonly selfPerson: PersonKey;
  /** Another screen hides the thread. */
  readonly isCovered: boolean;
  /** Whether the list scrolls to its end when it changes. */
  readonly followsEndRef: RefObject<boolean>;
}) {
  const { followsEndRef, isCovered, root, selfPerson } = props;
  const message = useMessage(root);
  const sought = useChat((state) => state.soughtAnswer);
  const { replies, showEarlier } = useReplies(root, sought?.seq ?? null);
  const list = useRef<HTMLDivElement>(null);
  const language = useLanguage();
  const messages = message ? [message, ...replies] : replies;
  const { above, below, mountAt, mounted, onScroll } = useMountedReplies(
    list,
    messages,
    followsEndRef.current,
  );
  const lastTop = useRef(0);
  /** The sought answer stays centred until the user acts, because the rows around it may yet mount or resize. */
  const followsSought = useRef(false);
  const release = (): void => {
    followsSought.current = false;
  };
  useListener(document, 'wheel', release);
  useListener(document, 'pointerdown', release);
  useListener(document, 'keydown', release);
  useLayoutEffect(() => {
    const scroller = list.current;
    if (scroller === null) return undefined;
    const follow = (): void => {
      if (followsEndRef.current) scroller.scrollTop = scroller.scrollHeight;
      else if (followsSought.current) centreSought(scroller);
    };
    follow();
    // A file's preview makes its row grow later.
    const observer = new ResizeObserver(follow);
    for (const slot of scroller.querySelectorAll('.list-slot')) observer.observe(slot);
    return () => observer.disconnect();
  }, [above, followsEndRef, mounted.length, replies]);
  const soughtAt = messages.findIndex(({ id }) => id === sought?.id);
  const isSoughtMounted = mounted.some(({ id }) => id === sought?.id);
  const reached = useRef<typeof sought>(null);
  useLayoutEffect(() => {
    if (soughtAt === -1 || reached.current === sought) return;
    followsEndRef.current = false;
    if (!isSoughtMounted) return mountAt(soughtAt);
    reached.current = sought;
    followsSought.current = true;
    centreSought(list.current);
  }, [followsEndRef, isSoughtMounted, mountAt, sought, soughtAt]);
  useThreadReading(list, root, replies, isCovered);
  return (
    <div
      ref={list}
      className="thread-list"
      onScroll={({ currentTarget: { clientHeight, scrollHeight, scrollTop } }) => {
        const isAtEnd = scrollHeight - scrollTop - clientHeight < END_DISTANCE;
        if (isAtEnd && !followsSought.current) followsEndRef.current = true;
        else if (scrollTop < lastTop.current) followsEndRef.current = false;
        lastTop.current = scrollTop;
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
            data-sought={row.id === sought?.id || undefined}
            data-answers-root={isText(row) && (row.content.replyTo ?? row.content.thread) === root}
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
  );
}

function centreSought(list: HTMLElement | null): void {
  list?.querySelector('[data-sought]')?.scrollIntoView({ block: 'center' });
}

/** A row of the conversation without its neighbours. A thread has no day dividers, so a message of an earlier day names its date. */
const ThreadRow = memo(function ThreadRow(props: {
  readonly row: ShownMessage;
  readonly selfPerson: PersonKey;
  readonly isLast: boolean;
}) {
  const today = useToday();
  // A selection finds its messages in the store.
  useMessage(props.row.id);
  const [unfolded, setUnfolded] = useState(false);
  const toggle = useCallback(() => setUnfolded((before) => !before), []);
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
        onToggle={toggle}
      />
    </ErrorBoundary>
  );
});
