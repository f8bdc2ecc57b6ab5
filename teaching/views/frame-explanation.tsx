/** Explains one frame in a sentence, followed by its available actions. */
import './caption.css';
import type { ReactNode } from 'react';
import {
  type TracedFrame,
  type TraceTimeline,
  partitionPoint,
} from '../../shared/trace/timeline.ts';
import { type NameOf, texts } from '../i18n/index.ts';

export function FrameExplanation(props: {
  readonly frame: TracedFrame;
  readonly nameOf: NameOf;
  readonly children?: ReactNode;
}) {
  const { frame, nameOf, children } = props;
  const from = nameOf(frame.from);
  const to = nameOf(frame.to);
  return (
    <div className="caption">
      <p>
        <strong>{texts.arrow(from, to)}</strong> <q>{texts.frameLabel(frame.content, nameOf)}</q>{' '}
        {texts.frameMeaning(frame.content, from, to)}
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
