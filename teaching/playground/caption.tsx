/** The caption that explains one frame and offers to drop it. */
import { Button } from '../../renderer/ui/button.tsx';
import type { TracedFrame } from '../../shared/trace/timeline.ts';
import type { PlaygroundState } from './run/session.ts';
import { texts } from '../i18n/index.ts';
import { usePlaygroundSession, usePlaygroundState } from './use-view.ts';
import { FrameExplanation, lastArrived } from '../views/frame-explanation.tsx';

/** The selected frame, or else the last one delivered. In an idle group only a selected frame is explained. */
export function explainedFrame(state: PlaygroundState): TracedFrame | undefined {
  const { at, isCalm, picked, timeline, run } = state;
  if (picked !== null) return timeline.frame(picked);
  return isCalm ? undefined : lastArrived(timeline, run.since, at);
}

export function FrameCaption() {
  const session = usePlaygroundSession();
  const view = usePlaygroundState();
  const { at, isCalm, isRecorded, picked, timeline } = view;
  const frame = explainedFrame(view);
  if (picked === null && isActionPaused(view)) return <p className="caption">{texts.held}</p>;
  if (frame === undefined) {
    const toDo = view.run.lesson === null ? texts.captionEmpty : texts.begin;
    return <p className="caption">{isCalm ? texts.calm : toDo}</p>;
  }
  const isOver = frame.end !== null && frame.end.at <= at;
  return (
    <FrameExplanation frame={frame} nameOf={timeline.nameOf}>
      {frame.end?.fate !== 'lost' && !isRecorded && (
        <Button onClick={() => session.lose(frame.number)}>
          {isOver ? texts.loseInPast : texts.lose}
        </Button>
      )}
    </FrameExplanation>
  );
}

/** Whether the user acted at the playhead while paused, so that the action has had no effect yet. */
export function isActionPaused({ at, isHeld, run }: PlaygroundState): boolean {
  return isHeld && run.acts.at(-1)?.at === at;
}
