/** Explains one frame in a sentence, followed by its available actions. */
import './caption.css';
import type { ReactNode } from 'react';
import {
  type TracedFrame,
  type TraceTimeline,
  partitionPoint,
  turnsBetween,
} from '../../shared/trace/timeline.ts';
import { texts } from '../i18n/index.ts';
import { TurnDetails } from './program/turn-details.tsx';

export function FrameExplanation(props: {
  readonly frame: TracedFrame;
  readonly timeline: TraceTimeline;
  readonly children?: ReactNode;
}) {
  const { frame, timeline, children } = props;
  const { nameOf } = timeline;
  const from = nameOf(frame.from);
  const to = nameOf(frame.to);
  const meaning = texts.frameMeaning(frame.content, from, to);
  const endAt = frame.end?.at ?? Infinity;
  const turn = turnsBetween(timeline, endAt, endAt).find(
    ({ cause }) => cause.kind === 'message' && cause.frame === frame,
  );
  return (
    <div className="caption">
      <p>
        <strong>{texts.arrow(from, to)}</strong> <q>{texts.frameLabel(frame.content, nameOf)}</q>{' '}
        {timeline.isProgram ? <code className="body">{meaning}</code> : meaning}
        {turn !== undefined && <TurnDetails turn={turn} />}
      </p>
      {children}
    </div>
  );
}

/** The last delivered frame that carried new information. */
export function lastArrived(
  { frames }: TraceTimeline,
  since: number,
  at: number,
): TracedFrame | undefined {
  let last: TracedFrame | undefined;
  for (let i = partitionPoint(frames, ({ sentAt }) => sentAt > at) - 1; i >= 0; i--) {
    const frame = frames[i] as TracedFrame;
    if (frame.sentAt < since || (last !== undefined && frame.sentAt < at - 1_000)) break;
    const { end, isQuiet } = frame;
    if (isQuiet || end === null || end.at > at) continue;
    if (last === undefined || end.at > (last.end?.at ?? 0)) last = frame;
  }
  return last;
}
