/** The button that opens a topic, with its marks and its unread count. The sidebar, the row and the list of all topics share it. */
import { BellOff, Hash, List, Lock, Megaphone, MessagesSquare, PenLine, Star } from 'lucide-react';
import { type ComponentProps, useMemo } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { TopicView } from '../../../shared/model.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { TOPIC_UNREAD_MAX } from '../../../shared/view/row.ts';
import { selectedGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import {
  hasHiddenDraft,
  isTopicMuted,
  starredIn,
  topicsIn,
  unreadAmong,
} from '../../store/topics.ts';
import './topics.css';

interface TopicButtonProps extends ComponentProps<'button'> {
  /** Undefined for the view of all topics. */
  readonly topic: TopicView | undefined;
  readonly onChosen?: () => void;
}

export function TopicButton({ onChosen, topic, ...rest }: TopicButtonProps) {
  const { selectTopic } = useActions();
  const id = topic?.id ?? null;
  const isShown = useChat(({ conversation }) => conversation.topic === topic?.id);
  const isMuted = useChat(
    ({ topicUnread }) => topic !== undefined && isTopicMuted(topicUnread.muted, topic),
  );
  const isStarred = useChat((state) => id !== null && starredIn(state).includes(id));
  const hasDraft = useChat((state) => hasHiddenDraft(state, id));
  const unread = useChat(({ app, attention, topicUnread }) => {
    if (id === null) return isShown ? 0 : (selectedGroup(app)?.unread ?? 0);
    // For the visible topic, the renderer's own unread count is more current.
    return isShown ? attention.unreadCount : (topicUnread.unread[id] ?? 0);
  });
  const isMentioned = useChat(({ topicUnread }) => id !== null && id in topicUnread.mentioned);
  return (
    <button
      type="button"
      className="topic"
      aria-current={isShown}
      data-muted={isMuted}
      data-unread={unread > 0}
      onClick={() => {
        void selectTopic({ topic: id });
        onChosen?.();
      }}
      {...rest}
    >
      <TopicName topic={topic} />
      {isStarred && <Star size={12} fill="currentColor" role="img" aria-label={t.topics.starred} />}
      {isMuted && <BellOff size={12} aria-label={t.topics.muted} />}
      {hasDraft && <PenLine size={12} role="img" aria-label={t.groups.draft} />}
      <UnreadCount unread={unread} isMentioned={isMentioned} />
    </button>
  );
}

/** The icon follows the name, so that a screen reader says the name first. The styles put it in front. */
export function TopicName({ topic }: Pick<TopicButtonProps, 'topic'>) {
  const [Icon, label] =
    topic?.isForAnnouncements === true
      ? [Megaphone, t.topics.announcements.label]
      : topic?.isClosed === true
        ? [Lock, t.lists.closed]
        : [topic ? Hash : MessagesSquare];
  return (
    <>
      <bdi className="truncate">{topic ? sanitizeLine(topic.name) : t.topics.everything}</bdi>
      <Icon className="topic-icon" size={16} aria-label={label} aria-hidden={label === undefined} />
    </>
  );
}

interface AllTopicsButtonProps extends ComponentProps<'button'> {
  /** The topics that have a button of their own. This one counts the unread messages of the others. */
  readonly besides: readonly TopicView[];
  readonly isIconOnly?: true;
}

export function AllTopicsButton({ besides, isIconOnly, ...rest }: AllTopicsButtonProps) {
  const { run } = useActions();
  const topics = useChat(topicsIn);
  const topicUnread = useChat((state) => state.topicUnread);
  const others = useMemo(
    () =>
      unreadAmong(
        topicUnread,
        topics.filter((topic) => !besides.includes(topic)),
      ),
    [besides, topics, topicUnread],
  );
  return (
    <button
      type="button"
      className="topic-action topics-all"
      aria-haspopup="dialog"
      title={isIconOnly && t.commands.topics}
      onClick={() => run('topics')}
      {...rest}
    >
      <List size={isIconOnly ? 20 : 16} aria-hidden />
      <span className={isIconOnly ? 'sr-only' : 'truncate'}>{t.commands.topics}</span>
      <UnreadCount {...others} />
    </button>
  );
}

function UnreadCount(props: { readonly unread: number; readonly isMentioned: boolean }) {
  const { isMentioned, unread } = props;
  if (unread === 0) return null;
  return (
    <>
      {' '}
      <span className="topic-count" data-mentioned={isMentioned}>
        {isMentioned && <span aria-hidden>@ </span>}
        {t.topics.unread(unread, TOPIC_UNREAD_MAX)}
      </span>{' '}
      <span className="sr-only">
        {t.topics.unreadAloud}
        {isMentioned && `, ${t.groups.calledAloud}`}
      </span>
    </>
  );
}
