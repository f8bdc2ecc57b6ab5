/** The caption that explains one frame and offers to drop it. */
import { Button } from '../../renderer/ui/button.tsx';
import type { TracedFrame } from '../../shared/trace/timeline.ts';
import { type PlaygroundState, isReadOnly, shownTimeline } from './run/session.ts';
import { texts } from '../i18n/index.ts';
import { session, usePlaygroundState } from './page-session.ts';
import { FrameExplanation, lastArrived } from '../views/frame-explanation.tsx';

/** The selected frame, or else the last one delivered. In an idle group only a selected frame is explained. */
export function explainedFrame(state: PlaygroundState): TracedFrame | undefined {
  const { at, isIdle, picked, run } = state;
  const timeline = shownTimeline(state);
  if (picked !== null) return timeline.frame(picked);
  return isIdle ? undefined : lastArrived(timeline, run.since, at);
}

export function FrameCaption() {
  const state = usePlaygroundState();
  const { at, isIdle, picked } = state;
  const frame = explainedFrame(state);
  if (picked === null && isActionPaused(state)) return <p className="caption">{texts.held}</p>;
  if (picked === null && state.timeline.failure?.at === at)
    return <p className="caption caption-short">{texts.program.clickHint}</p>;
  if (frame === undefined) {
    if (isReadOnly(state)) return <p className="caption">{texts.captionEmpty}</p>;
    const toDo = state.run.lesson === null ? texts.captionEmpty : texts.begin;
    return <p className="caption">{isIdle ? texts.calm : toDo}</p>;
  }
  const isOver = frame.end !== null && frame.end.at <= at;
  return (
    <FrameExplanation frame={frame} timeline={shownTimeline(state)}>
      {frame.end?.fate !== 'lost' && !isReadOnly(state) && (
        <Button onClick={() => session.lose(frame.number)}>
          {isOver ? texts.loseInPast : texts.lose}
        </Button>
      )}
    </FrameExplanation>
  );
}

/** Whether the user acted at the playhead while paused, so that the action has had no effect yet. */
export function isActionPaused(state: PlaygroundState): boolean {
  const { at, isPausedByUser, run } = state;
  return isPausedByUser && !isReadOnly(state) && run.acts.at(-1)?.at === at;
}
