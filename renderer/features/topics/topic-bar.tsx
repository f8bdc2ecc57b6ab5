/** The topic bar above the conversation. Hidden until the group has a topic. */
import { Menu } from '@base-ui/react/menu';
import { Bell, BellOff, Settings2, Lock, LockOpen, Megaphone, PenLine, Plus } from 'lucide-react';
import { memo, type Ref, useEffect, useImperativeHandle, useRef } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { TopicId, TopicView } from '../../../shared/model.ts';
import { must } from '../../../shared/util/assert.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { TOPIC_UNREAD_MAX } from '../../../shared/view/row.ts';
import { useIncrementalList } from '../../hooks/use-incremental-list.ts';
import { useLanguage } from '../../hooks/use-language.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { canSendToGroup, isAdmin, selectedGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import {
  hasHiddenDraft,
  isInClosedTopic,
  mayManage,
  shownTopic,
  topicsIn,
} from '../../store/topics.ts';
import { IconButton } from '../../ui/icon-button.tsx';
import { MenuButton } from '../../ui/menu/menu-button.tsx';
import { MenuItem } from '../../ui/menu/menu-item.tsx';
import './topic-bar.css';

export function TopicBar() {
  const { run, selectTopic } = useActions();
  const topics = useChat(topicsIn);
  const shown = useChat(({ conversation }) => conversation.topic);
  const mayOpen = useChat(({ status }) => canSendToGroup(status));
  const groupUnread = useChat(({ app }) => selectedGroup(app)?.unread ?? 0);
  const closed = useChat(useShallow((state) => topics.filter((topic) => isPutAway(state, topic))));
  const putAway = new Set(closed);
  const { mounted, refAt } = useIncrementalList(topics.filter((topic) => !putAway.has(topic)));
  if (topics.length === 0) return null;
  const current = topics.find(({ id }) => id === shown);
  // The shown topic comes first if its own place is not mounted yet.
  const chips =
    current === undefined || mounted.includes(current) ? mounted : [current, ...mounted];
  return (
    <nav className="topics" aria-label={t.topics.title}>
      <div className="topics-row">
        <button
          type="button"
          className="topic"
          aria-current={shown === undefined}
          onClick={() => void selectTopic({ topic: null })}
        >
          {t.topics.everything}
          <DraftMark topic={null} />
          {shown !== undefined && <UnreadCount unread={groupUnread} />}
        </button>
        {chips.map((topic) => (
          <TopicButton
            key={topic.id}
            ref={refAt(mounted.indexOf(topic))}
            topic={topic}
            isShown={topic.id === shown}
          />
        ))}
      </div>
      {closed.length > 0 && (
        <MenuButton label={t.topics.closedOnes} icon={<Lock size={16} aria-hidden />}>
          <ClosedTopics topics={closed} />
        </MenuButton>
      )}
      {current !== undefined && <TopicMenu topic={current} />}
      {mayOpen && (
        <IconButton
          Icon={Plus}
          size={16}
          label={t.topics.open.title}
          onClick={() => run('topic')}
        />
      )}
    </nav>
  );
}

/** A closed topic leaves the bar for a menu, unless it needs the user's attention. */
function isPutAway(state: ChatState, { id, isClosed, isForAnnouncements }: TopicView): boolean {
  if (!isClosed || isForAnnouncements === true || id === state.conversation.topic) return false;
  return state.topicUnread.unread[id] === undefined && !hasHiddenDraft(state, id);
}

function ClosedTopics({ topics }: { readonly topics: readonly TopicView[] }) {
  const { selectTopic } = useActions();
  const { mounted, refAt } = useIncrementalList(topics);
  return mounted.map((topic, at) => (
    <Menu.Item
      key={topic.id}
      ref={refAt(at)}
      className="menu-item"
      onClick={() => void selectTopic({ topic: topic.id })}
    >
      <bdi>{sanitizeLine(topic.name)}</bdi>
    </Menu.Item>
  ));
}

/** Says who can write in the visible topic, unless everybody can. */
export function TopicNotice() {
  const isClosed = useChat(isInClosedTopic);
  const isForAnnouncements = useChat((state) => shownTopic(state)?.isForAnnouncements === true);
  const { forAdmins, forMembers } = t.topics.announcements;
  if (isClosed)
    return <p className="topic-closed">{isForAnnouncements ? forMembers : t.topics.isClosed}</p>;
  return isForAnnouncements ? <p className="field-hint topic-announcing">{forAdmins}</p> : null;
}

const TopicButton = memo(function TopicButton(props: {
  readonly ref: Ref<HTMLButtonElement> | undefined;
  readonly topic: TopicView;
  readonly isShown: boolean;
}) {
  const { isShown, ref, topic } = props;
  useLanguage();
  const { selectTopic } = useActions();
  const { isForAnnouncements = false } = topic;
  const isMuted = useChat(
    ({ topicUnread }) => !isForAnnouncements && topic.id in topicUnread.muted,
  );
  // For the visible topic, the renderer's own unread count is more current.
  const unread = useChat((state) =>
    isShown ? state.attention.unreadCount : (state.topicUnread.unread[topic.id] ?? 0),
  );
  const button = useRef<HTMLButtonElement>(null);
  useImperativeHandle(ref, () => must(button.current, 'the button is mounted'), []);
  useEffect(() => {
    if (isShown) button.current?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  }, [isShown]);
  return (
    <button
      ref={button}
      type="button"
      className="topic"
      aria-current={isShown}
      data-muted={isMuted}
      onClick={() => void selectTopic({ topic: topic.id })}
    >
      <bdi className="truncate">{sanitizeLine(topic.name)}</bdi>
      {isForAnnouncements && <Megaphone size={12} aria-label={t.topics.announcements.label} />}
      {topic.isClosed && !isForAnnouncements && <Lock size={12} aria-label={t.lists.closed} />}
      {isMuted && <BellOff size={12} aria-label={t.topics.muted} />}
      <DraftMark topic={topic.id} />
      <UnreadCount unread={unread} />
    </button>
  );
});

function DraftMark({ topic }: { readonly topic: TopicId | null }) {
  const hasDraft = useChat((state) => hasHiddenDraft(state, topic));
  return hasDraft ? <PenLine size={12} role="img" aria-label={t.groups.draft} /> : null;
}

function UnreadCount({ unread }: { readonly unread: number }) {
  if (unread === 0) return null;
  return (
    <span className="topic-count">
      {' '}
      {t.topics.unread(unread, TOPIC_UNREAD_MAX)}
      <span className="sr-only"> {t.topics.unreadAloud}</span>
    </span>
  );
}

/** Menu for the visible topic. An announcement passes a topic's mute like a mention, so none is offered for it. */
function TopicMenu(props: { readonly topic: TopicView }) {
  const { by, id: topic, isClosed, isForAnnouncements = false, name } = props.topic;
  const { closeTopic, muteTopic, openDialog, reserveForAnnouncements } = useActions();
  const isMuted = useChat(({ topicUnread }) => topic in topicUnread.muted);
  const mayChange = useChat(({ status }) => mayManage(status, by));
  const mayReserve = useChat(({ status }) => canSendToGroup(status) && isAdmin(status));
  if (isForAnnouncements && !mayChange) return null;
  const reopenLabel = isForAnnouncements ? t.topics.announcements.end : t.topics.reopen;
  return (
    <MenuButton
      label={t.topics.actions(sanitizeLine(name))}
      icon={<Settings2 size={16} aria-hidden />}
    >
      {!isForAnnouncements && (
        <MenuItem
          Icon={isMuted ? Bell : BellOff}
          label={isMuted ? t.topics.unmute : t.topics.mute}
          onClick={() => void muteTopic({ topic, isMuted: !isMuted })}
        />
      )}
      {!isForAnnouncements && mayReserve && (
        <MenuItem
          Icon={Megaphone}
          label={t.topics.announcements.begin}
          onClick={() => void reserveForAnnouncements({ topic })}
        />
      )}
      {mayChange && (
        <>
          <MenuItem
            Icon={PenLine}
            label={t.topics.renameIt}
            onClick={() => openDialog({ kind: 'rename-topic', topic })}
          />
          <MenuItem
            Icon={isClosed ? LockOpen : Lock}
            label={isClosed ? reopenLabel : t.topics.close}
            onClick={() => void closeTopic({ topic, isClosed: !isClosed })}
          />
        </>
      )}
    </MenuButton>
  );
}
