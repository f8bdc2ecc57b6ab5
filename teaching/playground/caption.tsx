/** The caption that explains one frame and offers to drop it. */
import type { Frame } from '../../shared/trace/timeline.ts';
import type { View } from './run/session.ts';
import { type NameOf, texts } from '../i18n/index.ts';
import { useSession, useView } from './use-view.ts';
import { Explained, lastArrived } from '../views/frame-explanation.tsx';

/** The selected frame, or else the last one delivered. In an idle group only a selected frame is explained. */
export function explainedIn({ at, isCalm, picked, picture, run }: View): Frame | undefined {
  if (picked !== null) return picture.frame(picked);
  return isCalm ? undefined : lastArrived(picture, run.since, at);
}

export function Caption(props: { readonly frame: Frame | undefined; readonly nameOf: NameOf }) {
  const { frame, nameOf } = props;
  const session = useSession();
  const view = useView((each) => each);
  const { at, isCalm, isRecorded, picked } = view;
  if (picked === null && waitsForTime(view)) return <p className="caption">{texts.held}</p>;
  if (frame === undefined) {
    const toDo = view.run.lesson === null ? texts.captionEmpty : texts.begin;
    return <p className="caption">{isCalm ? texts.calm : toDo}</p>;
  }
  const isOver = frame.end !== null && frame.end.at <= at;
  return (
    <Explained frame={frame} nameOf={nameOf}>
      {frame.end?.fate !== 'lost' && !isRecorded && (
        <button type="button" className="button" onClick={() => session.lose(frame.number)}>
          {isOver ? texts.loseInPast : texts.lose}
        </button>
      )}
    </Explained>
  );
}

/** Whether the user acted at the playhead while paused, so that the action has had no effect yet. */
export function waitsForTime({ at, isHeld, run }: View): boolean {
  return isHeld && run.acts.at(-1)?.at === at;
}
