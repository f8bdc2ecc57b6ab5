/** One lesson of the tour: an introduction, actions to try, and a question that the run answers. */
import './lesson-card.css';
import { ArrowLeft, ArrowRight, RotateCcw } from 'lucide-react';
import { Button } from '../../renderer/ui/button.tsx';
import { IconButton } from '../../renderer/ui/icon-button.tsx';
import { snapshotAt } from '../../shared/trace/timeline.ts';
import { type PlaygroundState, frameToDrop, lessonRun } from './run/session.ts';
import { texts } from '../i18n/index.ts';
import { type Lesson, type LessonAction, nextTryIndex, tour } from './tour.ts';
import { canPeerSend } from '../views/diagram/lane-head.tsx';
import { rovingFocus } from '../views/roving-focus.ts';
import { session, usePlaygroundState } from './page-session.ts';

export function LessonCard() {
  const lesson = useLesson();
  const { at, run } = usePlaygroundState();
  if (lesson === undefined) return null;
  const words = texts.lessons[lesson.id];
  const next = nextTryIndex(lesson, run.acts, at);
  return (
    <section className="lesson" aria-label={texts.tour}>
      <LessonSteps />
      <h2>{words.title}</h2>
      <p>{words.text}</p>
      <div className="lesson-tries">
        {lesson.tries.map((attempt, place) => (
          <TryButton
            key={words.tries[place]}
            attempt={attempt}
            isNext={place === next}
            words={words.tries[place] ?? ''}
          />
        ))}
      </div>
      <details key={lesson.id}>
        <summary>{words.question}</summary>
        <p>{words.answer}</p>
      </details>
    </section>
  );
}

/** The current lesson; undefined in free play. */
export function useLesson(): Lesson | undefined {
  const { run } = usePlaygroundState();
  return tour().find(({ id }) => id === run.lesson);
}

/** Applies a lesson's action and resumes playback, so that its effect is visible. */
export function TryButton(props: {
  readonly attempt: LessonAction;
  readonly words: string;
  /** This button is the suggested next action. */
  readonly isNext: boolean;
}) {
  const { attempt, isNext, words } = props;
  const state = usePlaygroundState();
  return (
    <Button
      look={isNext ? 'primary' : 'plain'}
      disabled={!isPossible(attempt, state)}
      onClick={() => session.attempt(attempt)}
    >
      {words}
    </Button>
  );
}

/** A frame can be lost once it is sent, and only a running peer can write. */
function isPossible(attempt: LessonAction, state: PlaygroundState): boolean {
  if (attempt.kind === 'play') return true;
  if (attempt.kind === 'lose') return frameToDrop(attempt, state) !== undefined;
  return attempt.acts.every((act) => {
    const writer = act.kind === 'say' ? state.timeline.lane(act.host + 1) : undefined;
    return writer === undefined || canPeerSend(snapshotAt(writer, state.at));
  });
}

/** Progress through the tour, with previous and next buttons. */
export function LessonSteps() {
  const { run } = usePlaygroundState();
  const lessons = tour();
  const index = lessons.findIndex(({ id }) => id === run.lesson);
  const go = (to: number): void => {
    const next = lessons[to];
    if (next !== undefined) session.show(lessonRun(next.id));
  };
  return (
    <div className="lesson-steps" ref={rovingFocus}>
      <span>{texts.step(index + 1, lessons.length)}</span>
      <IconButton label={texts.again} onClick={() => go(index)} size={24} Icon={RotateCcw} />
      <IconButton
        label={texts.back}
        disabled={index === 0}
        onClick={() => go(index - 1)}
        size={24}
        Icon={ArrowLeft}
      />
      <IconButton
        label={texts.next}
        disabled={index === lessons.length - 1}
        onClick={() => go(index + 1)}
        size={24}
        Icon={ArrowRight}
      />
    </div>
  );
}
