/** The list of all topics of the open group, with a filter. On a phone it is a sheet. */
import { Plus } from 'lucide-react';
import { Fragment, type KeyboardEvent, useEffect, useMemo, useRef, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { TopicUnreadState } from '../../../shared/ipc/contract.ts';
import type { TopicView } from '../../../shared/model.ts';
import { useIncrementalList } from '../../hooks/use-incremental-list.ts';
import { canSendToGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import {
  FEATURED_TOPICS_MIN,
  isFoldedAway,
  topicsByName,
  topicsIn,
  topicsMatching,
  unreadAmong,
} from '../../store/topics.ts';
import { moveFocusByArrow } from '../../ui/arrow-focus.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { useIsTouch } from '../../ui/touch/touch-context.ts';
import { TopicButton } from './topic-button.tsx';
import { EVERYTHING, stopProps, useTabStop } from './use-tab-stop.ts';
import './all-topics-dialog.css';

interface Line {
  /** Undefined for the view of all topics. */
  readonly topic: TopicView | undefined;
  /** The title of the section that begins here. */
  readonly title?: string | undefined;
}

export function AllTopicsDialog({ onClose }: { readonly onClose: () => void }) {
  const { run } = useActions();
  const topics = useChat(topicsIn);
  const mayOpen = useChat(({ status }) => canSendToGroup(status));
  // The sections keep the counts of the dialog's opening, so that a new message moves no line.
  const [unread] = useState(useChat((state) => state.topicUnread));
  const [query, setQuery] = useState('');
  const wanted = query.trim();
  const lines = useMemo<readonly Line[]>(
    () =>
      wanted === ''
        ? linesOf(topics, unread)
        : topicsMatching(topics, wanted).map((topic) => ({ topic })),
    [topics, unread, wanted],
  );
  const field = useRef<HTMLInputElement>(null);
  const isTouch = useIsTouch();
  // A phone's keyboard would cover the list.
  useEffect(() => {
    if (!isTouch) field.current?.focus();
  }, [isTouch]);

  function onKeyDown(event: KeyboardEvent<HTMLElement>): void {
    moveFocusByArrow(event, 'input, .topic');
    if (event.key !== 'Enter' || event.target !== field.current || wanted === '') return;
    event.preventDefault();
    event.currentTarget.querySelector<HTMLElement>('.topic')?.click();
  }

  return (
    <Dialog title={t.topics.title} onClose={onClose}>
      <div className="all-topics" role="presentation" onKeyDown={onKeyDown}>
        <input
          ref={field}
          className="field-input"
          type="search"
          aria-label={t.topics.filter}
          placeholder={t.topics.filter}
          autoComplete="off"
          spellCheck={false}
          value={query}
          onChange={({ target }) => setQuery(target.value)}
        />
        <div className="all-topics-scroller" data-long={topics.length > 5}>
          <Lines key={wanted} lines={lines} onChosen={onClose} />
          <p className="field-hint" role="status">
            {lines.length === 0 && t.palette.nothing}
          </p>
        </div>
      </div>
      {mayOpen && (
        <Button onClick={() => run('topic')}>
          <Plus size={16} aria-hidden />
          {t.topics.open.title}
        </Button>
      )}
    </Dialog>
  );
}

function Lines(props: { readonly lines: readonly Line[]; readonly onChosen: () => void }) {
  const { mounted, refAt } = useIncrementalList(props.lines);
  const keys = mounted.map(({ topic }) => topic?.id ?? EVERYTHING);
  const { handlers, stop } = useTabStop(keys, keys[0] ?? '');
  return (
    <div role="group" aria-label={t.topics.title} {...handlers}>
      {mounted.map(({ title, topic }, at) => (
        <Fragment key={keys[at]}>
          {title !== undefined && <h3 className="section-title">{title}</h3>}
          <TopicButton
            ref={refAt(at)}
            topic={topic}
            onChosen={props.onChosen}
            {...stopProps(topic?.id ?? EVERYTHING, stop)}
          />
        </Fragment>
      ))}
    </div>
  );
}

/** Closed topics come last. A list that may be longer than the sidebar's begins with the unread ones, mentions first. */
function linesOf(topics: readonly TopicView[], state: TopicUnreadState): readonly Line[] {
  const sorted = topicsByName(topics);
  const isLong = topics.length > FEATURED_TOPICS_MIN;
  const unread = new Set(
    sorted
      .filter((topic) => isLong && unreadAmong(state, [topic]).unread > 0)
      .toSorted((a, b) => Number(b.id in state.mentioned) - Number(a.id in state.mentioned)),
  );
  const others = sorted.filter((topic) => !unread.has(topic));
  const section = (title: string | undefined, members: readonly TopicView[]): readonly Line[] =>
    members.map((topic, at) => ({ topic, title: at === 0 ? title : undefined }));
  return [
    { topic: undefined },
    ...section(t.topics.unreadOnes, [...unread]),
    ...section(
      unread.size > 0 ? t.topics.otherOnes : undefined,
      others.filter((topic) => !isFoldedAway(topic)),
    ),
    ...section(t.topics.closedOnes, others.filter(isFoldedAway)),
  ];
}
