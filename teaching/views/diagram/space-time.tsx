/**
 * The space-time diagram: a lane per peer, time running down, an arrow per frame. It renders only the visible range, so
 * it stays fast with any number of frames. It is independent of the timeline's source.
 */
import './space-time.css';
import { type ReactNode, useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { Lane, TraceTimeline } from '../../../shared/trace/timeline.ts';
import { texts } from '../../i18n/index.ts';
import { Arrows } from './arrows.tsx';
import { TimeAxis } from './axis.ts';
import { showsHeartbeats } from './filter.ts';
import { type LabelledFold, labelFolds } from './fold-labels.ts';
import { FRAME_CATEGORIES, TYPE_COLOURS } from './frame-style.ts';
import { type ArrowSegment, LabelLayout } from './label-layout.ts';
import { LaneLine } from './lane-line.tsx';
import { LaneMarkers } from './markers.tsx';
import { FRAME_LATENCY_MAX_MS, type DiagramContext, type DiagramProps } from './scene.ts';
import { placeMarkers } from '../program/marker-layout.ts';
import { TurnMarkers } from '../program/turn-markers.tsx';
import { rovingFocus } from '../roving-focus.ts';
import { useSize } from '../use-size.ts';

/** Top padding before the first instant, in pixels. */
const TOP = 36;
/** Space below the playhead, in pixels. */
const BELOW = 56;
/** Overscan beyond the viewport, in pixels. */
const MARGIN = 200;
/** Width of the time labels at the left. */
const GUTTER = 60;
/** Below this lane width in pixels, the outer lanes move to the edges. */
const LANE = 130;
/** The outer lanes' distance from the edge on a phone, which has no gutter. */
const PHONE_EDGE = 36;
/** Approximate character width, in pixels. */
const CHARACTER_WIDTH = { usual: 6.2, phone: 7.2 } as const;

interface Props extends DiagramProps {
  readonly isPhone?: boolean;
  readonly head: (lane: Lane, laneWidth: number) => ReactNode;
}

export function SpaceTimeDiagram(props: Props) {
  const { timeline, since, at, filter, zoom, head, isPhone = false } = props;
  const scroller = useRef<HTMLDivElement>(null);
  const { width, height } = useSize(scroller);
  const [top, setTop] = useState(0);
  const withHeartbeats = showsHeartbeats(filter);
  const { lanes, unfoldedFrom } = timeline;
  // A recording that is read in slices gets its failure late, and that unfolds what came before.
  const axis = useMemo(
    () => new TimeAxis(timeline, since, { isPhone, unfoldedFrom, withHeartbeats, zoom }),
    [isPhone, timeline, since, unfoldedFrom, withHeartbeats, zoom],
  );
  axis.grow();
  const [labels] = useState(() => new LabelLayout());
  const xs = isPhone
    ? spacedEvenly(lanes.length, width, PHONE_EDGE, PHONE_EDGE)
    : lanePositions(lanes.length, width);
  const [first = 0, second = first + width] = xs;
  const scene: DiagramContext = {
    ...props,
    axis,
    labels,
    width,
    window: {
      from: Math.max(since, axis.timeAt(top - TOP - MARGIN)),
      to: Math.min(at, axis.timeAt(top - TOP + height + MARGIN) + FRAME_LATENCY_MAX_MS),
    },
    now: TOP + axis.yOf(at),
    laneWidth: second - first,
    characterWidth: isPhone ? CHARACTER_WIDTH.phone : CHARACTER_WIDTH.usual,
    left: isPhone ? 0 : GUTTER - 8,
    right: isPhone ? width : (xs.at(-1) ?? 0) + 60,
    xOf: (peer) => xs[lanes.findIndex(({ id }) => id === peer)] ?? 0,
    yOf: (at) => TOP + axis.yOf(at),
  };
  const { now, laneWidth } = scene;
  const bottom = now + BELOW + axis.roomAt(at);
  const involved = faultAt(props)?.peers ?? [];

  // Scrolls to keep the playhead visible.
  useLayoutEffect(() => {
    const element = scroller.current;
    if (element !== null) element.scrollTop = bottom - element.clientHeight;
  }, [bottom, height]);

  return (
    <section className="diagram" aria-label={texts.diagram}>
      <div className="heads" ref={rovingFocus}>
        {lanes.map((lane, index) => (
          <div
            key={lane.id}
            className="head"
            data-involved={involved.includes(lane.id)}
            style={{ left: xs[index] }}
          >
            {head(lane, laneWidth)}
            {involved.includes(lane.id) && (
              <span className="sr-only">{texts.program.involved}</span>
            )}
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
        <Drawing scene={scene} height={Math.max(height, bottom)} isPhone={isPhone} />
        {(timeline.moments.at(-1) ?? 0) < since && <Legend />}
      </div>
    </section>
  );
}

/** The run's fault, once the playhead has reached it. */
function faultAt({ at, timeline: { fault } }: DiagramProps): TraceTimeline['fault'] {
  return fault !== null && fault.at <= at ? fault : null;
}

function Drawing(props: {
  readonly scene: DiagramContext;
  readonly height: number;
  readonly isPhone: boolean;
}) {
  const { height, isPhone, scene } = props;
  const { at, axis, now, since, timeline, width } = scene;
  const fault = faultAt(scene);
  const folds = labelFolds(scene, TOP, isPhone);
  const markers = placeMarkers(scene);
  const obstacles = timeline.isProgram
    ? [...folds, ...markers].flatMap(({ labels }): readonly ArrowSegment[] => labels)
    : [];
  return (
    <svg className="drawing" width={width} height={height} aria-hidden>
      <ArrowHeads />
      {fault !== null && (
        <line
          className="fault-band"
          x1={scene.left}
          x2={scene.right}
          y1={scene.yOf(fault.at)}
          y2={scene.yOf(fault.at)}
        />
      )}
      {timeline.lanes.map((lane) => (
        <LaneLine key={lane.id} scene={scene} lane={lane} />
      ))}
      {fault !== null && <FaultMarker scene={scene} {...fault} />}
      <Folds scene={scene} folds={folds} />
      <Arrows scene={scene} obstacles={obstacles} />
      {!timeline.isProgram && <LaneMarkers scene={scene} />}
      <line className="now" x1={scene.left} x2={scene.right} y1={now} y2={now} />
      <TurnMarkers scene={scene} markers={markers} />
      {/* Without a gutter, the line runs from edge to edge, so its time stands below it. */}
      <text className="now-word" x={8} y={now + (isPhone ? 24 + axis.roomAt(at) : 4)}>
        {texts.seconds(at - since)}
      </text>
    </svg>
  );
}

/** The x coordinate of each lane. */
function lanePositions(count: number, width: number): readonly number[] {
  const isTight = count > 6 || width < count * LANE;
  const edge = isTight ? 74 : count < 4 ? 140 : 108;
  const first = isTight ? GUTTER + 44 : GUTTER + edge - 20;
  return spacedEvenly(count, width, first, edge);
}

/** Spaces `count` lanes evenly, given the outer lanes' distances from the edges. */
function spacedEvenly(
  count: number,
  width: number,
  first: number,
  edge: number,
): readonly number[] {
  // Before its first layout, the diagram has no width.
  const step = count < 2 ? 0 : Math.max(0, width - edge - first) / (count - 1);
  return Array.from({ length: count }, (_, index) => Math.round(first + index * step));
}

/** A ring on each peer that is involved, at the moment at which the run goes wrong. */
function FaultMarker(props: {
  readonly scene: DiagramContext;
  readonly at: number;
  readonly peers: readonly number[];
}) {
  const { xOf, yOf } = props.scene;
  const y = yOf(props.at);
  return (
    <g className="fault-mark">
      {[...new Set(props.peers)].map((peer) => (
        <circle key={peer} cx={xOf(peer)} cy={y} r="10" />
      ))}
    </g>
  );
}

/** Explains the diagram while it is empty. */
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
      {[...FRAME_CATEGORIES, ...TYPE_COLOURS].map((topic) => (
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

/** Marks each compressed idle period with its duration, and with what it holds. */
function Folds(props: { readonly scene: DiagramContext; readonly folds: readonly LabelledFold[] }) {
  const { left, right } = props.scene;
  return props.folds.map(({ from, labels, title, y }) => (
    <g key={from} className="fold">
      <title>{title}</title>
      <line x1={left} x2={right} y1={y} y2={y} />
      {labels.map(({ text, y1 }) => (
        <text key={y1} x={(left + right) / 2} y={y1 + 4}>
          {text}
        </text>
      ))}
    </g>
  ));
}
