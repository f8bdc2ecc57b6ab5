/** One network frame as a labelled arrow. It never changes after delivery. */
import { type PointerEvent, memo, useState } from 'react';
import type { ArrowSegment } from './label-layout.ts';

export interface ArrowProps extends ArrowSegment {
  readonly number: number;
  /** Selects the colour. */
  readonly topic: string;
  readonly fate: 'under-way' | 'arrived' | 'lost';
  readonly isPicked: boolean;
  /** The label; empty if it does not fit. */
  readonly words: string;
  /** The label's position as a fraction of the arrow's length. */
  readonly labelAt: number;
  /** The label would cover another, so it shows only while the arrow is pointed at or picked. */
  readonly isCrowded?: boolean;
  /** For a message to oneself: how far its loop reaches to the right, in pixels; negative to the left. */
  readonly loop?: number;
  readonly onPick: (number: number) => void;
  /** Called when the user drags the arrow away. */
  readonly onDrag: (number: number) => void;
}

/** Drag distance in pixels beyond which the frame is dropped. */
const DRAG_THRESHOLD = 40;

export const Arrow = memo(function Arrow(props: ArrowProps) {
  const { number, topic, words, labelAt, fate, isPicked, x1, y1, x2, y2, onPick, onDrag } = props;
  const drag = useDrag(
    () => onPick(number),
    () => onDrag(number),
  );
  const { loop = 0 } = props;
  // A cubic curve reaches three quarters of the way to its control points.
  const control = x1 + loop / 0.75;
  const d =
    loop === 0
      ? `M${x1} ${y1}L${x2} ${y2}`
      : `M${x1} ${y1}C${control} ${y1} ${control} ${y2} ${x2} ${y2}`;
  const [x, y] = [x1 + labelAt * (x2 - x1), y1 + labelAt * (y2 - y1)];
  const angle = (Math.atan((y2 - y1) / (x2 - x1)) * 180) / Math.PI;
  const place =
    loop === 0
      ? `translate(${x} ${y - 6}) rotate(${angle})`
      : `translate(${x + loop * 1.1} ${y + 4})`;
  return (
    <g className="arrow" data-topic={topic} data-fate={fate} data-picked={isPicked} {...drag}>
      <path className="arrow-reach" d={d} />
      <path
        className="arrow-line"
        d={d}
        markerEnd={fate === 'arrived' ? `url(#head-${topic})` : undefined}
      />
      {fate === 'under-way' && <circle className="arrow-tip" cx={x2} cy={y2} r="4" />}
      {fate === 'lost' && (
        <path className="arrow-loss" d="M-5-5L5 5M5-5L-5 5" transform={`translate(${x2} ${y2})`} />
      )}
      {words !== '' && (
        <text
          className="arrow-words"
          data-crowded={props.isCrowded}
          textAnchor={loop === 0 ? 'middle' : loop < 0 ? 'end' : 'start'}
          transform={place}
        >
          {words}
        </text>
      )}
    </g>
  );
});

/** Drags an element with the pointer. Releasing it beyond the threshold calls `onDragged`; anything less is a click. */
function useDrag(onClick: () => void, onDragged: () => void) {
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
      if (Math.hypot(moved.x, moved.y) > DRAG_THRESHOLD) onDragged();
      else onClick();
    },
    onPointerCancel: end,
  };
}
