/** The topic bar above the conversation. Hidden until the group has a topic. */
import { Menu } from '@base-ui/react/menu';
import { Bell, BellOff, Settings2, Lock, LockOpen, Megaphone, PenLine, Plus } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { TopicId, TopicView } from '../../../shared/model.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { TOPIC_UNREAD_MAX } from '../../../shared/view/row.ts';
import { canSendToGroup, isAdmin, selectedGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import {
  hasHiddenDraft,
  isInClosedTopic,
  mayManage,
  shownTopic,
  topicsIn,
  unreadByTopic,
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
  const { unread } = useChat(unreadByTopic);
  const groupUnread = useChat(({ app }) => selectedGroup(app)?.unread ?? 0);
  const withDraft = useChat(
    useShallow((state) => topics.filter(({ id }) => hasHiddenDraft(state, id))),
  );
  if (topics.length === 0) return null;
  const closed = topics
    .filter(({ id, isClosed }) => isClosed && id !== shown && unread[id] === undefined)
    .filter((topic) => topic.isForAnnouncements !== true && !withDraft.includes(topic));
  const current = topics.find(({ id }) => id === shown);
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
        {topics
          .filter((topic) => !closed.includes(topic))
          .map((topic) => (
            <TopicButton key={topic.id} topic={topic} isShown={topic.id === shown} />
          ))}
      </div>
      {closed.length > 0 && (
        <MenuButton label={t.topics.closedOnes} icon={<Lock size={16} aria-hidden />}>
          {closed.map(({ id, name }) => (
            <Menu.Item
              key={id}
              className="menu-item"
              onClick={() => void selectTopic({ topic: id })}
            >
              <bdi>{sanitizeLine(name)}</bdi>
            </Menu.Item>
          ))}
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

/** Says who can write in the visible topic, unless everybody can. */
export function TopicNotice() {
  const isClosed = useChat(isInClosedTopic);
  const isForAnnouncements = useChat((state) => shownTopic(state)?.isForAnnouncements === true);
  const { forAdmins, forMembers } = t.topics.announcements;
  if (isClosed)
    return <p className="topic-closed">{isForAnnouncements ? forMembers : t.topics.isClosed}</p>;
  return isForAnnouncements ? <p className="field-hint topic-announcing">{forAdmins}</p> : null;
}

function TopicButton({ isShown, topic }: { readonly topic: TopicView; readonly isShown: boolean }) {
  const { selectTopic } = useActions();
  const { isForAnnouncements = false } = topic;
  const isMuted = useChat(
    (state) => !isForAnnouncements && unreadByTopic(state).muted.includes(topic.id),
  );
  // For the visible topic, the renderer's own unread count is more current.
  const unread = useChat((state) =>
    isShown ? state.attention.unreadCount : (unreadByTopic(state).unread[topic.id] ?? 0),
  );
  const button = useRef<HTMLButtonElement>(null);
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
}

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
  const isMuted = useChat((state) => unreadByTopic(state).muted.includes(topic));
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
