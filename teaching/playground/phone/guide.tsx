/**
 * The lesson guide below the circle on a phone: the introduction, then the narrative, then the question. The next
 * action's button is at the bottom.
 */
import { type ReactNode, useMemo } from 'react';
import { Button } from '../../../renderer/ui/button.tsx';
import { partitionPoint, lastStop } from '../../../shared/trace/timeline.ts';
import { type NarrativeItem, narrativeItemAt } from '../../../shared/trace/narrative.ts';
import { FrameCaption, isActionPaused } from '../caption.tsx';
import { TryButton, useLesson } from '../lesson-card.tsx';
import { type PlaygroundState, lessonRun, shownTimeline } from '../run/session.ts';
import { texts } from '../../i18n/index.ts';
import { nextTryIndex, tour } from '../tour.ts';
import { session, usePlaygroundState } from '../page-session.ts';

/** The number of narrative sentences that fit below the circle. */
const SENTENCES = 3;

export function PhoneGuide() {
  const state = usePlaygroundState();
  const lesson = useLesson();
  const { at, isIdle, isRecorded, picked, run } = state;
  const recentNarrative = useRecentNarrative(state);
  if (picked !== null) return <FrameCaption />;
  if (isActionPaused(state)) return <Card>{texts.held}</Card>;
  if (isRecorded)
    return <Card title={texts.recording.title}>{recentNarrative ?? texts.recording.text}</Card>;
  if (lesson === undefined) {
    if (recentNarrative === null) return <Card title={texts.free.title}>{texts.free.onPhone}</Card>;
    return <Card>{isIdle ? texts.free.onPhone : recentNarrative}</Card>;
  }
  const words = texts.lessons[lesson.id];
  const next = nextTryIndex(lesson, run.acts, at);
  const isNew = run.acts.length === lesson.before.length && next === 0;
  // Also true after seeking back to the start.
  const isAtStart = isNew || recentNarrative === null;
  const attempt = lesson.tries[next];
  if (attempt === undefined && isIdle) return <Question key={lesson.id} {...words} />;
  return (
    <Card
      {...(isAtStart && { title: words.title })}
      next={
        attempt !== undefined &&
        (isNew || isIdle) && <TryButton isNext attempt={attempt} words={words.tries[next] ?? ''} />
      }
    >
      {isAtStart ? words.text : recentNarrative}
    </Card>
  );
}

function Card(props: {
  readonly title?: string;
  readonly next?: ReactNode;
  readonly children: ReactNode;
}) {
  const { children, next, title } = props;
  return (
    <section className="guide" aria-label={texts.story}>
      <div className="guide-text" aria-live="polite">
        {title !== undefined && <h2>{title}</h2>}
        <p>{children}</p>
      </div>
      {next}
    </section>
  );
}

/** The lesson's question and answer, with a button for the next lesson. */
function Question(props: { readonly question: string; readonly answer: string }) {
  const lessons = tour();
  const place = lessons.findIndex(({ id }) => id === session.store.getState().run.lesson);
  const next = lessons[place + 1];
  return (
    <section className="guide" aria-label={texts.tour}>
      <div className="guide-text">
        <h2>{props.question}</h2>
        <details>
          <summary>{texts.showAnswer}</summary>
          <p>{props.answer}</p>
        </details>
      </div>
      <Button
        look="primary"
        onClick={() =>
          next === undefined ? session.playFreely() : session.show(lessonRun(next.id))
        }
      >
        {next === undefined ? texts.free.title : texts.nextStep}
      </Button>
    </section>
  );
}

/** The few sentences that fit leave out a program's turns that only pass messages on. */
function isOutcome(item: NarrativeItem): boolean {
  if (item.kind !== 'handled') return true;
  const { cause, delivered, named } = item.turn;
  const isRoutine = cause.kind === 'message' || cause.kind === 'timer';
  return !isRoutine || named !== undefined || delivered.length > 0;
}

/** The narrative's last sentences; null while it is empty. */
function useRecentNarrative(state: PlaygroundState): ReactNode {
  const { at, run } = state;
  const timeline = shownTimeline(state);
  const stop = lastStop(timeline, at);
  return useMemo(() => {
    const { narrative, nameOf } = timeline;
    const end = partitionPoint(narrative, (item) => item.at > stop);
    const recent = narrative
      .slice(0, end)
      .filter(isOutcome)
      .slice(-SENTENCES)
      .filter(({ at: when }) => when >= run.since);
    if (recent.length === 0) return null;
    return recent.map((item, index) => (
      <span key={end - recent.length + index}>
        {texts.tell(narrativeItemAt(item, stop), nameOf)}
      </span>
    ));
  }, [timeline, run.since, stop]);
}
