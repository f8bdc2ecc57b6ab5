/**
 * The elections panel: each election's cause, participants and duration, and the fate of the messages that it delayed.
 */
import './elections.css';
import { type ReactNode, useMemo } from 'react';
import { type TracedElection, electionsIn } from '../../shared/trace/elections.ts';
import type { Journey } from '../../shared/trace/journeys.ts';
import { lastStop } from '../../shared/trace/timeline.ts';
import { type NameOf, texts } from '../i18n/index.ts';
import { rovingFocus } from './roving-focus.ts';
import type { TimelineProps } from './timeline-props.ts';

/** Older elections are reached by seeking back. */
const SHOWN = 40;

export function ElectionsPanel(props: TimelineProps & { readonly onGo: (at: number) => void }) {
  const { timeline, since, at, onGo } = props;
  const { nameOf } = timeline;
  const stop = lastStop(timeline, at);
  const elections = useMemo(
    () =>
      electionsIn(timeline, stop, SHOWN)
        .filter((election) => election.at >= since)
        .toReversed(),
    [timeline, since, stop],
  );
  if (elections.length === 0) return <p>{texts.elections.empty}</p>;
  return (
    <ol className="elections" ref={rovingFocus}>
      {elections.map((election) => (
        <li key={`${election.at} ${election.winner}`}>
          <button
            type="button"
            title={texts.goThere(texts.seconds(election.from - since))}
            onClick={() => onGo(election.from)}
          >
            <strong>{texts.elections.result(nameOf(election.winner), election.established)}</strong>
            <span>{texts.elections.took(election.at - election.from)}</span>
          </button>
          <ElectionDetails election={election} at={at} nameOf={nameOf} />
        </li>
      ))}
    </ol>
  );
}

function ElectionDetails(props: {
  readonly election: TracedElection;
  readonly at: number;
  readonly nameOf: NameOf;
}) {
  const { at, election, nameOf } = props;
  const { cause, heldBack, promisedBy, seenBy, stood, waited, winner } = election;
  const loss = cause?.loss ?? null;
  const words = texts.elections;
  const people = (ids: readonly number[]): string => texts.people(ids, nameOf);
  return (
    <dl>
      <Line name={words.why}>
        {cause === null
          ? words.noCause
          : [
              ...cause.events.map((event) => texts.tell(event, nameOf)),
              words.reason(cause.reason, nameOf(winner), nameOf),
            ].join(' ')}
      </Line>
      {loss !== null && (
        <Line name={words.noticed}>{words.loss(loss, nameOf(seenBy), nameOf)}</Line>
      )}
      {stood.length > 0 && <Line name={words.stood}>{people(stood)}</Line>}
      {heldBack.length > 0 && <Line name={words.heldBack}>{people(heldBack)}</Line>}
      {promisedBy.length > 0 && <Line name={words.promised}>{people(promisedBy)}</Line>}
      {waited.length > 0 && (
        <Line name={words.waited}>
          {waited.map((journey) => (
            <span key={journey.id}>{fateOf(journey, election, at)}</span>
          ))}
        </Line>
      )}
    </dl>
  );
}

function Line(props: { readonly name: string; readonly children: ReactNode }) {
  return (
    <>
      <dt>{props.name}</dt>
      <dd>{props.children}</dd>
    </>
  );
}

function fateOf({ seq, steps, text }: Journey, election: TracedElection, at: number): string {
  const final = steps.find(({ kind }) => kind === 'final');
  if (final === undefined || final.at > at) return texts.elections.open(text);
  return texts.elections.final(text, seq ?? 0, final.at - election.at);
}
