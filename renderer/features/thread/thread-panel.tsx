/**
 * A thread: its replies, and a composer. Only the replies are loaded on demand, so that the composer is there from the tap that opens
 * the thread.
 */
import { X } from 'lucide-react';
import {
  type KeyboardEvent,
  lazy,
  type ReactNode,
  useEffect,
  useMemo,
  useRef,
  useState,
} from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { MessageId, PersonKey } from '../../../shared/model.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { draftArgsOf } from '../../store/composer/place.ts';
import { canSendToGroup } from '../../store/selectors.ts';
import { PlaceContext, useActions, useChat, useDraft } from '../../store/store-context.tsx';
import { isClosedToUser, topicById } from '../../store/topics.ts';
import { IconButton } from '../../ui/icon-button.tsx';
import { OnDemand } from '../../ui/on-demand.tsx';
import { useReturnFocus } from '../../ui/return-focus.ts';
import { useBackGesture } from '../../ui/touch/back-stack.ts';
import { Composer } from '../composer/composer.tsx';
import { useMessage } from '../message-text/quote.tsx';
import { isExpired } from '../../../shared/view/row.ts';
import { replyCountOf } from '../../store/conversation/threads.ts';
import './thread-panel.css';

const ThreadReplies = lazy(async () => ({
  default: (await import('./thread-replies.tsx')).ThreadReplies,
}));

export function ThreadPanel(props: {
  readonly group: GroupRef;
  readonly root: MessageId;
  readonly selfPerson: PersonKey;
  /** Stands below the title: what the covered header must go on saying. */
  readonly subtitle: ReactNode;
  /** The panel covers the conversation, for lack of room beside it. */
  readonly isCovering: boolean;
  /** Another screen hides the panel. */
  readonly isCovered: boolean;
}) {
  const { group, isCovered, isCovering, root, selfPerson } = props;
  // A thread belongs to the topic of its first message, from whichever view it is opened.
  const rootMessage = useMessage(root);
  const rootTopic = rootMessage?.topic;
  const topic = useChat((state) => topicById(state, rootTopic)?.id);
  const topicName = useChat((state) => topicById(state, topic)?.name);
  const isClosed = useChat((state) => isClosedToUser(state.status, topicById(state, topic)));
  const place = useMemo(() => draftArgsOf({ group, topic, thread: root }), [group, root, topic]);
  const { openThread } = useActions();
  const close = (): void => openThread(null);
  const canAnswer = useChat(({ status }) => canSendToGroup(status));
  const panel = useRef<HTMLElement>(null);
  const [lastSent, setLastSent] = useState<number | null>(null);
  useReturnFocus();
  useBackGesture(true, close);
  useCloseForConversation(isCovering);
  const hasDraft = useDraft(place, ({ text }) => text !== '');
  const hasAnswers = useChat(({ conversation }) =>
    rootMessage ? replyCountOf(conversation, rootMessage) > 0 : false,
  );
  const isGone = rootMessage && isExpired(rootMessage.content) && !hasAnswers && !hasDraft;
  useEffect(() => {
    if (isGone) openThread(null);
  }, [isGone, openThread]);
  useEffect(() => {
    if (panel.current?.contains(document.activeElement) === false) panel.current.focus();
  }, []);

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
        <div className="header-group">
          <h2 className="truncate">
            {topicName === undefined ? t.thread.title : t.thread.inTopic(sanitizeLine(topicName))}
          </h2>
          {props.subtitle}
        </div>
        <IconButton Icon={X} label={t.thread.close} onClick={close} />
      </header>
      <PlaceContext value={place}>
        <OnDemand loading={<div className="thread-list" />}>
          <ThreadReplies {...{ isCovered, lastSent, root, selfPerson }} />
        </OnDemand>
      </PlaceContext>
      {isClosed && <p className="thread-closed">{t.thread.closed}</p>}
      {canAnswer && (
        <Composer place={place} hint="" onSend={() => setLastSent((count) => (count ?? 0) + 1)} />
      )}
    </aside>
  );
}

/** Closes a covering panel when an action on one of its messages continues in the conversation: a selection or a jump. */
function useCloseForConversation(isCovering: boolean): void {
  const { openThread } = useActions();
  const scrollRequest = useChat((state) => state.scrollRequest);
  const selection = useChat((state) => state.selection);
  const before = useRef<readonly unknown[]>([scrollRequest, selection]);
  useEffect(() => {
    const now = [scrollRequest, selection];
    const hasBegun = now.some((value, at) => value !== null && value !== before.current[at]);
    before.current = now;
    if (isCovering && hasBegun) openThread(null);
  }, [isCovering, openThread, scrollRequest, selection]);
}
