/**
 * The space-time diagram: a lane for each peer, time runs down, an arrow for each frame. It draws only what is on
 * screen, so it stays quick with any number of frames. It does not know where the picture comes from.
 */
import './space-time.css';
import { type ReactNode, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { type Lane, type Picture, firstFrom } from '../../../shared/trace/timeline.ts';
import { type NameOf, texts } from '../../i18n/index.ts';
import { Arrows } from './arrows.tsx';
import { Axis } from './axis.ts';
import { type Filter, withSignsOfLife } from './filter.ts';
import { TOPICS } from './frame-style.ts';
import { LabelPlaces } from './label-layout.ts';
import { LaneLine } from './lane-line.tsx';
import { Marks } from './markers.tsx';
import { LONGEST_MS, type Scene, type Window } from './scene.ts';
import { useSize } from '../use-size.ts';

/** From the top of the drawing to the first moment. */
const TOP = 36;
/** How much of the future has room below the present. */
const BELOW = 56;
/** What is drawn beyond the edges of the screen, pixels. */
const MARGIN = 200;
/** Room for the time, at the left. */
const GUTTER = 60;
/** With less room for each lane, the outer ones move to the edges, pixels. */
const LANE = 130;
/** The same on a phone, where there is no gutter. */
const PHONE_EDGE = 36;
/** How much more height larger letters need. */
const PHONE_ZOOM = 1.6;
/** Pixels that a letter takes, about: on a phone they are larger. */
const LETTER = { usual: 6.2, phone: 7.2 } as const;

interface Props {
  readonly picture: Picture;
  readonly version: number;
  readonly since: number;
  readonly at: number;
  readonly picked: number | null;
  readonly filter: Filter;
  readonly zoom: number;
  readonly isPhone?: boolean;
  readonly nameOf: NameOf;
  readonly onPick: (frame: number) => void;
  /** A frame was dragged off its way. */
  readonly onPull: (frame: number) => void;
  /** What stands above each lane; `room` is its width. */
  readonly head: (lane: Lane, index: number, room: number) => ReactNode;
}

export function SpaceTime(props: Props) {
  const { picture, since, at, head } = props;
  const scroller = useRef<HTMLDivElement>(null);
  const { width, height } = useSize(scroller);
  const [top, setTop] = useState(0);
  const { scene, xs } = useScene(props, width);
  const { axis, now, room } = scene;
  const { lanes } = picture;

  // The present stays in sight while it moves.
  useLayoutEffect(() => {
    const element = scroller.current;
    if (element !== null) element.scrollTop = now + BELOW - element.clientHeight;
  }, [now]);

  const window: Window = {
    from: Math.max(since, axis.timeAt(top - TOP - MARGIN)),
    to: Math.min(at, axis.timeAt(top - TOP + height + MARGIN) + LONGEST_MS),
  };
  return (
    <section className="diagram" aria-label={texts.diagram}>
      <div className="heads">
        {lanes.map((lane, index) => (
          <div key={lane.id} className="head" style={{ left: xs[index] }}>
            {head(lane, index, room)}
          </div>
        ))}
      </div>
      <div
        className="diagram-scroller"
        ref={scroller}
        role="group"
        aria-label={texts.diagramTime}
        // The keyboard scrolls it: a scroll area has to be reachable.
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
        tabIndex={0}
        onScroll={(event) => setTop(event.currentTarget.scrollTop)}
      >
        <svg className="drawing" width={width} height={Math.max(height, now + BELOW)} aria-hidden>
          <ArrowHeads />
          {lanes.map((lane) => (
            <LaneLine key={lane.id} scene={scene} window={window} lane={lane} />
          ))}
          <Folds scene={scene} window={window} />
          <Arrows scene={scene} window={window} />
          <Marks scene={scene} window={window} />
          <line className="now" x1={scene.left} x2={scene.right} y1={now} y2={now} />
          <text className="now-word" x={8} y={now + 4}>
            {texts.seconds(at - since)}
          </text>
        </svg>
        {(picture.moments.at(-1) ?? 0) < since && <Legend />}
      </div>
    </section>
  );
}

/** Where everything stands in a drawing of this width. */
function useScene(
  props: Props,
  width: number,
): { readonly scene: Scene; readonly xs: readonly number[] } {
  const { picture, since, at, filter, zoom, isPhone = false } = props;
  const withLife = withSignsOfLife(filter);
  const axis = useMemo(
    () => new Axis(picture, since, withLife, isPhone ? zoom * PHONE_ZOOM : zoom),
    [isPhone, picture, since, withLife, zoom],
  );
  axis.grow();
  const [labels] = useState(() => new LabelPlaces());
  const { lanes } = picture;
  const xs = isPhone
    ? between(lanes.length, width, PHONE_EDGE, PHONE_EDGE)
    : placesOf(lanes.length, width);
  const [first = 0, second = first + width] = xs;
  const scene: Scene = {
    ...props,
    axis,
    labels,
    now: TOP + axis.yOf(at),
    room: second - first,
    letter: isPhone ? LETTER.phone : LETTER.usual,
    left: isPhone ? 0 : GUTTER - 8,
    right: isPhone ? width : (xs.at(-1) ?? 0) + 60,
    xOf: (peer) => xs[lanes.findIndex(({ id }) => id === peer)] ?? 0,
    yOf: (at) => TOP + axis.yOf(at),
  };
  return { scene, xs };
}

/** The middle of each lane. */
function placesOf(count: number, width: number): readonly number[] {
  const isTight = count > 6 || width < count * LANE;
  const edge = isTight ? 74 : count < 4 ? 140 : 108;
  const first = isTight ? GUTTER + 44 : GUTTER + edge - 20;
  return between(count, width, first, edge);
}

/** So many lanes, the first and the last so far from the edges. */
function between(count: number, width: number, first: number, edge: number): readonly number[] {
  const step = count < 2 ? 0 : (width - edge - first) / (count - 1);
  return Array.from({ length: count }, (_, index) => Math.round(first + index * step));
}

/** How to read the drawing, while there is nothing to read. */
function Legend() {
  return (
    <ul className="how-to-read">
      {texts.howToRead.map((line) => (
        <li key={line}>{line}</li>
      ))}
    </ul>
  );
}

function ArrowHeads() {
  return (
    <defs>
      {TOPICS.map((topic) => (
        <marker
          key={topic}
          id={`head-${topic}`}
          className="arrow-head"
          data-topic={topic}
          viewBox="0 0 8 8"
          refX="7"
          refY="4"
          markerWidth="9"
          markerHeight="9"
          markerUnits="userSpaceOnUse"
          orient="auto"
        >
          <path d="M0 0L8 4L0 8z" />
        </marker>
      ))}
    </defs>
  );
}

/** Long quiet times are folded; each fold says how long it was. */
function Folds({ scene, window }: { readonly scene: Scene; readonly window: Window }) {
  const { axis, filter, left, right, zoom } = scene;
  // Without room for words the lines say enough.
  const withWords = zoom >= 1;
  const first = firstFrom(axis.folds, (fold) => fold.to >= window.from);
  const last = firstFrom(axis.folds, (fold) => fold.to > window.to);
  return axis.folds.slice(first, last).map((fold) => (
    <g key={fold.from} className="fold">
      <line x1={left} x2={right} y1={TOP + fold.y} y2={TOP + fold.y} />
      {withWords && (
        <text x={(left + right) / 2} y={TOP + fold.y + 4}>
          {texts.quiet(fold.to - fold.from, withSignsOfLife(filter))}
        </text>
      )}
    </g>
  ));
}
