/** The open group's topics, below its line in the sidebar. The group list handles the Up and Down keys. */
import { Plus } from 'lucide-react';
import { memo, type MouseEvent, type Ref, useMemo, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { TopicView } from '../../../shared/model.ts';
import { useIncrementalList } from '../../hooks/use-incremental-list.ts';
import { useLanguage } from '../../hooks/use-language.ts';
import { canSendToGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import {
  featuredTopics,
  listedTopics,
  shownTopic,
  starredIn,
  topicsIn,
} from '../../store/topics.ts';
import { moveFocusByArrow } from '../../ui/arrow-focus.ts';
import { AllTopicsButton, TopicButton } from './topic-button.tsx';
import { TopicMenu } from './topic-menu.tsx';
import { EVERYTHING, stopProps, useTabStop } from './use-tab-stop.ts';
import { useRoom } from './use-room.ts';

export const TopicList = memo(function TopicList() {
  useLanguage();
  const { run } = useActions();
  const topics = useChat(topicsIn);
  const topicUnread = useChat((state) => state.topicUnread);
  const { muted } = topicUnread;
  const starred = useChat(starredIn);
  const [list, setList] = useState<HTMLElement | null>(null);
  const room = useRoom(list);
  const shown = useChat(shownTopic);
  const mayOpen = useChat(({ status }) => canSendToGroup(status));
  const featured = useMemo(
    () => featuredTopics(topics, { muted, starred }, room),
    [muted, room, starred, topics],
  );
  const listed = useMemo(
    () => listedTopics(topics, featured, topicUnread, shown),
    [featured, shown, topics, topicUnread],
  );
  const { mounted, refAt } = useIncrementalList(listed);
  const keys = [EVERYTHING, ...mounted.map(({ id }) => id), 'all', 'new'];
  const { handlers, stop } = useTabStop(keys, shown?.id ?? EVERYTHING);
  if (topics.length === 0) return null;
  return (
    <nav ref={setList} className="topic-list" aria-label={t.topics.title}>
      <div role="toolbar" aria-orientation="vertical" aria-label={t.topics.title} {...handlers}>
        <TopicButton topic={undefined} {...stopProps(EVERYTHING, stop)} />
        {mounted.map((topic, at) => (
          <TopicLine key={topic.id} ref={refAt(at)} topic={topic} isTabStop={topic.id === stop} />
        ))}
        {listed.length < topics.length && (
          <AllTopicsButton besides={listed} {...stopProps('all', stop)} />
        )}
        {mayOpen && (
          <button
            type="button"
            className="topic-action"
            onClick={() => run('topic')}
            {...stopProps('new', stop)}
          >
            <Plus size={16} aria-hidden />
            <span className="truncate">{t.topics.open.title}</span>
          </button>
        )}
      </div>
    </nav>
  );
});

const TopicLine = memo(function TopicLine(props: {
  readonly topic: TopicView;
  readonly isTabStop: boolean;
  readonly ref: Ref<HTMLDivElement> | undefined;
}) {
  const { isTabStop, ref, topic } = props;
  useLanguage();
  return (
    <div
      ref={ref}
      className="topic-line"
      role="presentation"
      data-key={topic.id}
      onKeyDown={(event) => moveFocusByArrow(event, '.topic, .icon-button', 'horizontal')}
    >
      <TopicButton topic={topic} tabIndex={isTabStop ? 0 : -1} onContextMenu={openMenu} />
      <TopicMenu topic={topic} />
    </div>
  );
});

function openMenu(event: MouseEvent): void {
  event.preventDefault();
  event.currentTarget.parentElement?.querySelector<HTMLElement>('.icon-button')?.click();
}
