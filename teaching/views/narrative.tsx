/** The narrative panel: events in plain sentences. Clicking a sentence seeks to it. */
import './narrative.css';
import { memo, useLayoutEffect, useRef } from 'react';
import { partitionPoint } from '../../shared/trace/timeline.ts';
import { type NarrativeItem, endOf, narrativeItemAt } from '../../shared/trace/narrative.ts';
import { texts } from '../i18n/index.ts';
import { TurnDetails } from './program/turn-details.tsx';
import { rovingFocus } from './roving-focus.ts';
import type { TimelineProps } from './timeline-props.ts';
import { useSize } from './use-size.ts';

/** Sentences rendered; older ones are reached by seeking back. */
const SHOWN = 80;

interface Props extends TimelineProps {
  /** Time of the latest narrative item, which stays the same until the next one. */
  readonly at: number;
  readonly onGo: (at: number) => void;
}

export const NarrativePanel = memo(function NarrativePanel({ timeline, since, at, onGo }: Props) {
  const { narrative, nameOf } = timeline;
  const end = useRef<HTMLLIElement>(null);
  const list = useRef<HTMLOListElement>(null);
  const { height } = useSize(list);
  const first = partitionPoint(narrative, (item) => item.at >= since);
  const last = partitionPoint(narrative, (item) => item.at > at);
  const from = Math.max(first, last - SHOWN);
  useLayoutEffect(() => {
    // Chromium 156 returns a promise here, and an effect may return only its cleanup function.
    end.current?.scrollIntoView({ block: 'nearest' });
  }, [last, height]);
  return (
    <section className="story" aria-label={texts.story} ref={rovingFocus}>
      {last <= first && <p className="story-empty">{texts.storyEmpty}</p>}
      <ol ref={list} aria-live="polite">
        {narrative.slice(from, last).map((item, index) => (
          <li
            key={from + index}
            ref={from + index === last - 1 ? end : undefined}
            data-kind={item.kind}
            data-newest={from + index === last - 1}
          >
            <button
              type="button"
              title={texts.goThere(texts.seconds(item.at - since))}
              onClick={() => onGo(item.at)}
            >
              <TimeSpan item={narrativeItemAt(item, at)} since={since} />
              <span>
                {texts.tell(narrativeItemAt(item, at), nameOf)}
                {item.kind === 'handled' && <TurnDetails turn={item.turn} />}
              </span>
            </button>
          </li>
        ))}
      </ol>
    </section>
  );
});

/** A sentence about several events has the times of the first and the last. */
function TimeSpan({ item, since }: { readonly item: NarrativeItem; readonly since: number }) {
  const from = texts.seconds(item.at - since);
  const to = texts.seconds(endOf(item) - since);
  return <time>{from === to ? from : `${from}\n–${to}`}</time>;
}
