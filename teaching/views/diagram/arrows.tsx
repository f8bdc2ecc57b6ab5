/** The frames of the visible time range, as arrows between lanes. */
import type { TracedFrame } from '../../../shared/trace/timeline.ts';
import { truncateWithEllipsis } from '../../../shared/markup/truncate.ts';
import { texts } from '../../i18n/index.ts';
import { Arrow, type ArrowProps } from './arrow.tsx';
import { isFrameShown } from './filter.ts';
import { frameColourOf, isBroadcastFrame } from './frame-style.ts';
import { FRAME_LATENCY_MAX_MS, type DiagramContext } from './scene.ts';
import { type ArrowSegment, LIFT } from './label-layout.ts';

/** Gap between a lane and an arrow's end, in pixels. */
const GAP = 9;
/** How far the loop of a message to oneself reaches from its lane, in pixels. */
const LOOP = 28;

/** `obstacles` are the middle lines of other texts, which no label covers. */
export function Arrows({
  obstacles,
  scene,
}: {
  readonly scene: DiagramContext;
  readonly obstacles: readonly ArrowSegment[];
}) {
  const { timeline, since, labels, axis, filter, laneWidth, window } = scene;
  labels.begin(axis, laneWidth, obstacles);
  return timeline
    .framesSent(Math.max(since, window.from - FRAME_LATENCY_MAX_MS), window.to)
    .filter((frame) => isFrameShown(frame, filter) && (frame.end?.at ?? Infinity) >= window.from)
    .filter(({ to }) => timeline.lane(to) !== undefined)
    .map((frame) => arrowOf(frame, scene));
}

function arrowOf(frame: TracedFrame, scene: DiagramContext) {
  const { at, now, yOf, xOf, picked, onPick, onDrag } = scene;
  const { number, sentAt, from, to, content } = frame;
  const end = frame.end !== null && frame.end.at <= at ? frame.end : null;
  const start = xOf(from);
  const target = xOf(to);
  const side = Math.sign(target - start) * GAP;
  const fullLength = target - start - 2 * side;
  const y1 = yOf(sentAt);
  const y2 = end === null ? now : yOf(end.at);
  const line = {
    x1: start + side,
    y1,
    x2: start + side + frameProgress(frame, at) * fullLength,
    y2: end?.fate === 'lost' ? Math.max(y2, y1 + 12) : y2,
  };
  // A program's run is known to its end, so a label stands on the part that its message will ever travel.
  const reach = content.kind === 'foreign' ? frameProgress(frame, scene.timeline.until) : 1;
  return (
    <Arrow
      key={number}
      {...(from === to
        ? loopOf(frame, scene, line)
        : { ...line, ...labelOf(frame, scene, line, Math.abs(fullLength) * reach) })}
      number={number}
      topic={frameColourOf(content, scene.timeline)}
      fate={end?.fate ?? 'under-way'}
      isPicked={number === picked}
      onPick={onPick}
      onDrag={onDrag}
    />
  );
}

/** A message to oneself is a loop, to the left unless that side has no room, with its label beside it. */
function loopOf(
  { content, number }: TracedFrame,
  { characterWidth, labels, left, timeline, width, zoom }: DiagramContext,
  { x1: x, y1, y2 }: ArrowSegment,
): ArrowSegment & Pick<ArrowProps, 'loop' | 'words' | 'labelAt' | 'isCrowded'> {
  const text = texts.frameLabel(content, timeline.nameOf);
  const reach = GAP + LOOP;
  const [roomLeft, roomRight] = [x - reach - left, width - x - reach];
  const side = roomLeft >= Math.min(text.length * characterWidth, roomRight) ? -1 : 1;
  const length = Math.floor((side < 0 ? roomLeft : roomRight) / characterWidth);
  const words = zoom < 1 ? '' : truncateWithEllipsis(text, length);
  const halfWidth = (words.length * characterWidth) / 2;
  const y = (y1 + y2) / 2 + LIFT;
  const beside = { x1: x + side * reach, y1: y, x2: x + side * (reach + 2 * halfWidth), y2: y };
  const isCrowded = labels.placeOf(number, beside, halfWidth, [0.5, 0.5]) === null;
  const end = x + side * GAP;
  return { x1: end, y1, x2: end, y2, loop: side * LOOP, words, labelAt: 0.5, isCrowded };
}

/** The fraction of its path that a frame has travelled. */
export function frameProgress({ sentAt, due, end }: TracedFrame, at: number): number {
  if (end?.fate === 'arrived' && end.at <= at) return 1;
  if (due === null) return 0.45;
  const until = Math.min(at, end?.at ?? at);
  const takes = (end?.fate === 'arrived' ? end.at : due) - sentAt;
  return Math.min(0.94, Math.max(0.02, (until - sentAt) / takes));
}

/**
 * Places a label between two adjacent lanes: near the receiver for broadcasts, where the arrows have fanned out, and
 * otherwise near the sender.
 */
function labelOf(
  { number, content, isQuiet }: TracedFrame,
  { characterWidth, labels, laneWidth, timeline, zoom }: DiagramContext,
  line: ArrowSegment,
  fullLength: number,
): { readonly words: string; readonly labelAt: number; readonly isCrowded?: boolean } {
  const characters = Math.floor((Math.min(laneWidth, fullLength) - 20) / characterWidth);
  const text = texts.frameLabel(content, timeline.nameOf);
  const isUnlabelled = isQuiet && content.kind !== 'foreign';
  if (isUnlabelled || characters < 4 || zoom < 1) return { words: '', labelAt: 0.5 };
  const words = truncateWithEllipsis(text, characters);
  const halfWidth = (words.length * characterWidth) / 2;
  const edge = (halfWidth + 8) / fullLength;
  const middle = Math.min(0.5, laneWidth / 2 / fullLength);
  const atEnd = isBroadcastFrame(content);
  const usual = atEnd ? ([1 - middle, 1 - edge] as const) : ([middle, edge] as const);
  // A program's markers take much of the room, so its labels may stand anywhere.
  const bounds = content.kind === 'foreign' ? ([1 - edge, edge] as const) : usual;
  // A frame in flight is labelled at the position that it will have after delivery.
  const drawn = Math.abs(line.x2 - line.x1) || 1;
  const arrived = { ...line, x2: line.x1 + Math.sign(line.x2 - line.x1) * fullLength };
  const free = labels.placeOf(number, arrived, halfWidth, bounds);
  const part = free ?? bounds[0];
  const fitsOnArrow = (part * fullLength + halfWidth) / drawn <= 1.02;
  return {
    words: fitsOnArrow ? words : '',
    labelAt: (part * fullLength) / drawn,
    isCrowded: free === null,
  };
}
