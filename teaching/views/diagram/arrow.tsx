/** One frame as an arrow with words on it. Once it has arrived it never changes. */
import { type PointerEvent, memo, useState } from 'react';
import type { FrameContent } from '../../../shared/trace/events.ts';
import { topicOf } from './frame-style.ts';
import type { Line } from './label-layout.ts';

export interface ArrowProps extends Line {
  readonly number: number;
  readonly content: FrameContent;
  readonly fate: 'under-way' | 'arrived' | 'lost';
  readonly isPicked: boolean;
  /** Empty where there is no room. */
  readonly words: string;
  /** The part of the way at which the words stand. */
  readonly wordsAt: number;
  readonly onPick: (number: number) => void;
  /** Somebody drags it off its way. */
  readonly onPull: (number: number) => void;
}

/** An arrow that is dragged further than this is gone, pixels. */
const PULL = 40;

export const Arrow = memo(function Arrow(props: ArrowProps) {
  const { number, content, words, wordsAt, fate, isPicked, x1, y1, x2, y2, onPick, onPull } = props;
  const pull = usePull(
    () => onPick(number),
    () => onPull(number),
  );
  const topic = topicOf(content);
  const line = { x1, y1, x2, y2 };
  const angle = (Math.atan((y2 - y1) / (x2 - x1)) * 180) / Math.PI;
  const middle = `translate(${x1 + wordsAt * (x2 - x1)} ${y1 + wordsAt * (y2 - y1) - 6})`;
  return (
    <g className="arrow" data-topic={topic} data-fate={fate} data-picked={isPicked} {...pull}>
      <line className="arrow-reach" {...line} />
      <line
        className="arrow-line"
        {...line}
        markerEnd={fate === 'arrived' ? `url(#head-${topic})` : undefined}
      />
      {fate === 'under-way' && <circle className="arrow-tip" cx={x2} cy={y2} r="4" />}
      {fate === 'lost' && (
        <path className="arrow-loss" d="M-5-5L5 5M5-5L-5 5" transform={`translate(${x2} ${y2})`} />
      )}
      {words !== '' && (
        <text className="arrow-words" transform={`${middle} rotate(${angle})`}>
          {words}
        </text>
      )}
    </g>
  );
});

/** Moves an element with the pointer. Let go far from its place it is pulled off, else it was a click. */
function usePull(onClick: () => void, onPulled: () => void) {
  const [start, setStart] = useState<{ readonly x: number; readonly y: number } | null>(null);
  const [moved, setMoved] = useState({ x: 0, y: 0 });
  const end = (): void => {
    setStart(null);
    setMoved({ x: 0, y: 0 });
  };
  return {
    style: start === null ? undefined : { translate: `${moved.x}px ${moved.y}px` },
    onPointerDown: (event: PointerEvent) => {
      event.currentTarget.setPointerCapture(event.pointerId);
      setStart({ x: event.clientX, y: event.clientY });
    },
    onPointerMove: (event: PointerEvent) => {
      if (start !== null) setMoved({ x: event.clientX - start.x, y: event.clientY - start.y });
    },
    onPointerUp: () => {
      end();
      if (Math.hypot(moved.x, moved.y) > PULL) onPulled();
      else onClick();
    },
    onPointerCancel: end,
  };
}
