/**
 * The circle view: each peer's status and messages at one instant, and the frames in flight. It shows the same frames
 * as the space-time diagram, without their history.
 */
import './circle.css';
import { useRef } from 'react';
import { Avatar } from '../../renderer/ui/avatar.tsx';
import { coloursOf } from '../../renderer/store/colours.ts';
import type { PeerId } from '../../shared/model.ts';
import type { FrameContent } from '../../shared/trace/events.ts';
import {
  type PeerSnapshot,
  snapshotEntries,
  entryStateIn,
} from '../../shared/trace/peer-snapshot.ts';
import {
  type TracedFrame,
  type Lane,
  type TraceTimeline,
  conditionAt,
  deliveriesAt,
  snapshotAt,
} from '../../shared/trace/timeline.ts';
import { texts } from '../i18n/index.ts';
import { frameProgress } from './diagram/arrows.tsx';
import { type CirclePosition, circlePositions, circleDetailLevel } from './circle-layout.ts';
import { frameColourOf } from './diagram/frame-style.ts';
import { activityText } from './diagram/lane-head.tsx';
import { FRAME_LATENCY_MAX_MS } from './diagram/scene.ts';
import { rovingFocus } from './roving-focus.ts';
import { useSize } from './use-size.ts';
import type { TimelineProps } from './timeline-props.ts';

/** How long a frame's label stays after delivery, in simulated milliseconds. */
const LINGER_MS = 25;

interface PeerCircleProps extends TimelineProps {
  readonly picked: number | null;
  readonly onPick: (frame: number) => void;
  readonly onPeer: (peer: PeerId) => void;
}

export function PeerCircle(props: PeerCircleProps) {
  const { at, onPeer, onPick, picked, timeline, since } = props;
  const { lanes } = timeline;
  const section = useRef<HTMLElement>(null);
  const size = useSize(section);
  const scale = scaleFor(size);
  const width = size.width / scale;
  const height = size.height / scale;
  const places = circlePositions(lanes.length, width, height);
  const placeOf = (peer: PeerId): CirclePosition =>
    places[lanes.findIndex(({ id }) => id === peer)] ?? { x: 0, y: 0 };
  const frames = framesAt(timeline, since, at);
  // With many peers there is room for one label only.
  const labelled = lanes.length > 5 ? frames.slice(0, 1) : frames;
  const colours = coloursOf(lanes.map(({ key }) => key));
  /** A frame in flight, drawn as a dot. */
  const dotOf = (frame: TracedFrame) => {
    const from = placeOf(frame.from);
    const to = placeOf(frame.to);
    const progress = frameProgress(frame, at);
    const isLost = frame.end?.fate === 'lost' && frame.end.at <= at;
    const transform = `translate(${from.x + progress * (to.x - from.x)} ${from.y + progress * (to.y - from.y)})`;
    return (
      <g
        key={frame.number}
        className="word"
        data-topic={frameColourOf(frame.content, timeline)}
        data-picked={frame.number === picked}
        transform={transform}
        onClick={() => onPick(frame.number)}
      >
        <circle className="word-reach" r="24" />
        {isLost ? <path d="M-7-7L7 7M7-7L-7 7" /> : <circle r="8" />}
      </g>
    );
  };
  return (
    <section
      className="circle"
      data-size={circleDetailLevel(lanes.length, height)}
      ref={section}
      aria-label={texts.circle}
    >
      <div className="circle-scaled" style={{ width, height, scale }} ref={rovingFocus}>
        <svg width={width} height={height} aria-hidden>
          <ConnectionLines timeline={timeline} at={at} placeOf={placeOf} />
          {frames
            .filter(({ end }) => end === null || end.at > at || end.fate === 'lost')
            .map(dotOf)}
        </svg>
        {lanes.map((lane) => (
          <Peer
            key={lane.id}
            lane={lane}
            at={at}
            colour={colours.get(lane.key) ?? 0}
            place={placeOf(lane.id)}
            width={width}
            says={labelled.find(({ from }) => from === lane.id)?.content}
            timeline={timeline}
            onPress={() => onPeer(lane.id)}
          />
        ))}
      </div>
    </section>
  );
}

/** Scales up on large screens, so that the back row of a class can read it. */
function scaleFor({ height, width }: { readonly width: number; readonly height: number }): number {
  return Math.min(2, Math.max(1, Math.min(width / 420, height / 300)));
}

/** Frames in flight or just delivered, the newest first. */
function framesAt(timeline: TraceTimeline, since: number, at: number): readonly TracedFrame[] {
  return timeline
    .framesSent(Math.max(since, at - FRAME_LATENCY_MAX_MS), at)
    .filter(({ end, isQuiet }) => !isQuiet && (end === null || end.at > at - LINGER_MS))
    .reverse();
}

/** A line between each pair of running peers on one side; dashed if their link is cut. */
function ConnectionLines(props: {
  readonly timeline: TraceTimeline;
  readonly at: number;
  readonly placeOf: (peer: PeerId) => CirclePosition;
}) {
  const { timeline, at, placeOf } = props;
  const up = timeline.lanes.flatMap((lane) => {
    const { doing = 'gone', side } = snapshotAt(lane, at) ?? {};
    return doing === 'gone' ? [] : [{ id: lane.id, side }];
  });
  return up.flatMap((peer, index) =>
    up
      .slice(index + 1)
      .filter(({ side }) => side === peer.side)
      .map((other) => {
        const a = placeOf(peer.id);
        const b = placeOf(other.id);
        const isCut = conditionAt(timeline, peer.id, other.id, at) === 'cut';
        return (
          <line
            key={`${peer.id} ${other.id}`}
            data-cut={isCut}
            x1={a.x}
            y1={a.y}
            x2={b.x}
            y2={b.y}
          />
        );
      }),
  );
}

function Peer(props: {
  readonly lane: Lane;
  readonly at: number;
  readonly colour: number;
  readonly place: CirclePosition;
  readonly width: number;
  readonly says: FrameContent | undefined;
  readonly timeline: TraceTimeline;
  readonly onPress: () => void;
}) {
  const { at, colour, lane, onPress, place, says, timeline, width } = props;
  const { isProgram, nameOf } = timeline;
  const snapshot = snapshotAt(lane, at);
  const doing = snapshot?.doing ?? 'gone';
  const side =
    Math.abs(place.x - width / 2) < 20 ? 'middle' : place.x < width / 2 ? 'left' : 'right';
  return (
    <div className="circle-peer" data-doing={doing} style={{ left: place.x, top: place.y }}>
      <button type="button" data-beyond={(snapshot?.side ?? 0) > 0} onClick={onPress}>
        <Avatar name={lane.name} colour={colour} size="large" />
        <strong>
          {lane.name} <span className="lane-number">{lane.id}</span>
        </strong>
        <span className="circle-doing">{activityText(snapshot, nameOf, isProgram)}</span>
        {snapshot !== undefined && <Messages snapshot={snapshot} />}
        {deliveriesAt(lane, at)
          .slice(-2)
          .map(({ isWrong, seq, text }, index) => (
            <span key={index} className="cell" data-state="final" data-wrong={isWrong}>
              <b>{seq}</b> {text}
            </span>
          ))}
      </button>
      {says !== undefined && doing !== 'gone' && (
        <q className="circle-says" data-side={side} data-topic={frameColourOf(says, timeline)}>
          {texts.frameLabel(says, nameOf)}
        </q>
      )}
    </div>
  );
}

/** A peer's latest messages, in order. */
function Messages({ snapshot }: { readonly snapshot: PeerSnapshot }) {
  const { log, waiting } = snapshot;
  const numbered = snapshotEntries(log).flatMap(({ content, seq }) => {
    if (content.kind !== 'message') return [];
    const { id, text } = content.message;
    return [{ id, place: String(seq), state: entryStateIn(log, seq), text }];
  });
  const others = waiting.map(({ id, place, text }) => {
    return { id, place: texts.place(place), state: 'waiting', text };
  });
  return [...numbered, ...others].slice(-2).map(({ id, place, state, text }) => (
    <span key={id} className="cell" data-state={state}>
      <b>{place}</b> {texts.inList(text)}
    </span>
  ));
}
