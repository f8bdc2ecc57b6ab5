/** Says what went wrong in a recorded run, in the judge's words or by the run's events, and leads to that moment. */
import './fault-card.css';
import { Button } from '../../renderer/ui/button.tsx';
import type { TracedFailure } from '../../shared/trace/events.ts';
import type { TraceTimeline } from '../../shared/trace/timeline.ts';
import { texts } from '../i18n/index.ts';
import { WaitingTimers } from './program/waiting-timers.tsx';

export function FaultCard(props: {
  readonly timeline: TraceTimeline;
  readonly onGo: (at: number) => void;
}) {
  const { failure, fault, nameOf, violation } = props.timeline;
  if (fault === null) return null;
  const { program, verdict } = texts;
  const title = failure === null ? verdict.broken : program.failed(failure.rule);
  const rule = program.rules[failure?.rule ?? 0];
  return (
    <section className="fault" aria-label={title}>
      <header>
        <h2>{title}</h2>
        <Button onClick={() => props.onGo(fault.at)}>{program.toFault}</Button>
      </header>
      {/* The keyboard scrolls it: a scroll area has to be reachable. */}
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex */}
      <div tabIndex={0}>
        {failure !== null && <FailureSentence failure={failure} />}
        {failure === null && violation !== null && (
          <p>{program.tellViolation(violation, nameOf)}</p>
        )}
        {rule !== undefined && <p className="fault-rule">{rule}</p>}
        {failure?.facts !== undefined && <WaitingTimers timeline={props.timeline} />}
      </div>
    </section>
  );
}

function FailureSentence({ failure }: { readonly failure: TracedFailure }) {
  const told = texts.program.tellFailure(failure);
  if (told === null) return <p lang="en">{failure.text}</p>;
  return (
    <>
      <p>{told.sentence}</p>
      {told.diagnosis !== undefined && <p lang="en">{told.diagnosis}</p>}
    </>
  );
}
