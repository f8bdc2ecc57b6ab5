/**
 * An archive's messages. Only a window of them is in the DOM, and it slides as the user scrolls: a list of the full
 * height would exceed what browsers can lay out.
 */
import { type KeyboardEvent, useLayoutEffect, useRef, useState } from 'react';
import type { ArchivedMessage } from '../../../shared/archive/archive.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { ParsedSearch } from '../../../shared/view/search-text.ts';
import { ArchivedLine } from './archived-line.tsx';

const WINDOW = 240;
/** The window slides when the top line is this far from its middle. */
const SLACK = 40;

/** A request to show a message. Each request is a new object. */
export interface ArchiveScrollTarget {
  readonly index: number;
  readonly isHit: boolean;
}

/** The index of the message that a reply answers; of any other message, its own. */
export function threadStartOf(messages: readonly ArchivedMessage[], index: number): number {
  let start = index;
  while (start > 0 && messages[start]?.isReply === true) start -= 1;
  return start;
}

export function ArchiveList(props: {
  readonly messages: readonly ArchivedMessage[];
  readonly search: ParsedSearch;
  readonly destination: ArchiveScrollTarget;
  readonly onGo: (destination: ArchiveScrollTarget) => void;
  /** Reports the message at the top. */
  readonly onScroll: (index: number) => void;
}) {
  const { destination, messages, onGo, search } = props;
  const list = useRef<HTMLDivElement>(null);
  // Scroll anchoring: when the rendered range changes, message `index` stays `offset` pixels below the viewport's top.
  const [scrollAnchor, setScrollAnchor] = useState<{
    destination: ArchiveScrollTarget;
    index: number;
    offset: number;
  } | null>(null);
  const anchor = scrollAnchor?.destination === destination ? scrollAnchor : null;
  const startFor = (index: number): number =>
    Math.max(0, Math.min(index - WINDOW / 2, messages.length - WINDOW));
  const from = startFor((anchor ?? destination).index);
  useLayoutEffect(() => {
    const line = list.current?.querySelector<HTMLElement>(
      `[data-index="${(anchor ?? destination).index}"]`,
    );
    if (list.current === null || line === null || line === undefined) return;
    const offset = anchor?.offset ?? (destination.isHit ? list.current.clientHeight / 3 : 0);
    list.current.scrollTop = line.offsetTop - offset;
  }, [anchor, destination]);

  function slide({ scrollTop, firstElementChild }: HTMLElement): void {
    const lines = [...(firstElementChild?.children ?? [])] as HTMLElement[];
    const at = lines.findIndex((line) => line.offsetTop + line.offsetHeight > scrollTop + 1);
    const top = lines[at];
    const index = from + at;
    if (top === undefined) return;
    props.onScroll(index);
    const start = startFor(index);
    const reachesEnd = start !== from && (start === 0 || start + WINDOW >= messages.length);
    if (reachesEnd || Math.abs(start - from) > SLACK)
      setScrollAnchor({ destination, index, offset: top.offsetTop - scrollTop });
  }

  function onKeyDown(event: KeyboardEvent): void {
    if (event.key !== 'Home' && event.key !== 'End') return;
    event.preventDefault();
    onGo({ index: event.key === 'Home' ? 0 : messages.length - 1, isHit: false });
  }

  return (
    <div
      ref={list}
      className="archive-list"
      role="region"
      aria-label={t.archive.messages}
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- It scrolls by keys.
      tabIndex={0}
      onScroll={({ currentTarget }) => slide(currentTarget)}
      onKeyDown={onKeyDown}
    >
      <ol className="archived-lines">
        {messages.slice(from, from + WINDOW).map((message, at) => (
          <ArchivedLine
            key={from + at}
            index={from + at}
            message={message}
            above={
              messages[
                message.isReply === true ? from + at - 1 : threadStartOf(messages, from + at - 1)
              ]
            }
            followsReply={messages[from + at - 1]?.isReply === true}
            search={search}
            isCurrent={destination.isHit && destination.index === from + at}
          />
        ))}
      </ol>
    </div>
  );
}
