/** What the conversation says of its topics: one row above it, and a notice below. Neither shows until the group has a topic. */
import { Plus } from 'lucide-react';
import { memo, type RefObject, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { TopicView } from '../../../shared/model.ts';
import { useLanguage } from '../../hooks/use-language.ts';
import { canSendToGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import {
  featuredTopics,
  isInClosedTopic,
  isTopicMuted,
  shownTopic,
  starredIn,
  topicsIn,
} from '../../store/topics.ts';
import { moveFocusByArrow } from '../../ui/arrow-focus.ts';
import { IconButton } from '../../ui/icon-button.tsx';
import { AllTopicsButton, TopicButton, TopicName } from './topic-button.tsx';
import { TopicMenu } from './topic-menu.tsx';
import { EVERYTHING, stopProps, useTabStop } from './use-tab-stop.ts';

/** Beside the sidebar, which lists the topics, the row only names the open one. */
export const TopicBar = memo(function TopicBar(props: { readonly hasSidebar: boolean }) {
  useLanguage();
  const hasTopics = useChat((state) => topicsIn(state).length > 0);
  const shown = useChat(shownTopic);
  if (!hasTopics) return null;
  if (!props.hasSidebar) return <TopicTabs shown={shown} />;
  return (
    <h2 className="topic-heading" aria-live="polite">
      <TopicName topic={shown} />
    </h2>
  );
});

/** The topics that are starred or not muted and fit whole, and always the open one. The unread counts take no room, so they move nothing. */
function TopicTabs({ shown }: { readonly shown: TopicView | undefined }) {
  const { run } = useActions();
  const topics = useChat(topicsIn);
  const muted = useChat(({ topicUnread }) => topicUnread.muted);
  const mayOpen = useChat(({ status }) => canSendToGroup(status));
  const starred = useChat(starredIn);
  const tabs = useMemo(() => {
    const featured = featuredTopics(topics, { muted, starred }, 0).filter(
      (topic) => topic === shown || starred.includes(topic.id) || !isTopicMuted(muted, topic),
    );
    return shown === undefined || featured.includes(shown) ? featured : [...featured, shown];
  }, [muted, shown, starred, topics]);
  const row = useRef<HTMLDivElement>(null);
  const visible = useFittingTabs(row, tabs, shown);
  const keys = ['all', EVERYTHING, ...visible.map(({ id }) => id), 'new'];
  const { handlers, stop } = useTabStop(keys, shown?.id ?? EVERYTHING);
  return (
    <nav className="topics" aria-label={t.topics.title}>
      <div
        role="toolbar"
        tabIndex={-1}
        aria-label={t.topics.title}
        onKeyDown={(event) => moveFocusByArrow(event, 'button:not([inert])', 'horizontal')}
        {...handlers}
      >
        <AllTopicsButton besides={visible} isIconOnly {...stopProps('all', stop)} />
        <div ref={row} className="topics-row">
          <TopicButton topic={undefined} {...stopProps(EVERYTHING, stop)} />
          {tabs.map((topic) => (
            <TopicButton
              key={topic.id}
              topic={topic}
              inert={!visible.includes(topic)}
              {...stopProps(topic.id, stop)}
            />
          ))}
        </div>
        {shown !== undefined && <TopicMenu topic={shown} />}
        {shown === undefined && mayOpen && (
          <IconButton
            Icon={Plus}
            size={16}
            label={t.topics.open.title}
            onClick={() => run('topic')}
            {...stopProps('new', stop)}
          />
        )}
      </div>
    </nav>
  );
}

/** The shown topic, and those of `tabs` that fit into the row beside it and the row's first child. A hidden tab keeps its width. */
function useFittingTabs(
  row: RefObject<HTMLElement | null>,
  tabs: readonly TopicView[],
  shown: TopicView | undefined,
): readonly TopicView[] {
  // Ids in a string, so that an equal result renders nothing.
  const [hidden, setHidden] = useState('');
  useLayoutEffect(() => {
    const element = row.current;
    if (element === null) return undefined;
    const measure = (): void => {
      const [room = 0, first = 0, ...widths] = [element, ...element.children].map(
        (box) => box.getBoundingClientRect().width,
      );
      let free = room - first - (widths[tabs.findIndex((topic) => topic === shown)] ?? 0);
      const tooWide = tabs.filter((topic, at) => {
        const width = topic === shown ? 0 : (widths[at] ?? 0);
        if (width > free) return true;
        free -= width;
        return false;
      });
      setHidden(tooWide.map(({ id }) => id).join());
    };
    measure();
    const observer = new ResizeObserver(measure);
    for (const box of [element, ...element.children]) observer.observe(box);
    return () => observer.disconnect();
  }, [row, shown, tabs]);
  return useMemo(
    () => tabs.filter((topic) => topic === shown || !hidden.includes(topic.id)),
    [hidden, shown, tabs],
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
