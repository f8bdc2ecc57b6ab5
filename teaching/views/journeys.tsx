/** The journeys panel: one message's steps from its author to final, with the time between them. */
import './journeys.css';
import type { MessageId } from '../../shared/model.ts';
import { truncateToLength } from '../../shared/markup/truncate.ts';
import { texts } from '../i18n/index.ts';
import type { TimelineProps } from './timeline-props.ts';

/** How many of the newest messages can be selected. */
const SELECTABLE = 30;

export function JourneysPanel(
  props: TimelineProps & {
    /** Null for the newest. */
    readonly chosen: MessageId | null;
    readonly onChoose: (id: MessageId) => void;
  },
) {
  const { at, chosen, onChoose, timeline } = props;
  const begun = timeline.journeys.all.filter(({ steps }) => (steps[0]?.at ?? Infinity) <= at);
  const wanted = begun.find(({ id }) => id === chosen);
  const newest = begun.slice(-SELECTABLE).toReversed();
  const journey = wanted ?? newest[0];
  const { ways } = texts;
  if (journey === undefined) return <p>{chosen === null ? ways.empty : ways.missed}</p>;
  const selectable = newest.includes(journey) ? newest : [...newest, journey];
  return (
    <div className="journey">
      {chosen !== null && wanted === undefined && <p>{ways.missed}</p>}
      <select
        aria-label={ways.choose}
        value={journey.id}
        onChange={({ target }) => onChoose(target.value)}
      >
        {selectable.map(({ id, seq, text }) => (
          <option key={id} value={id}>
            {seq === null ? '' : `#${seq} `}
            {truncateToLength(texts.inList(text), 60)}
          </option>
        ))}
      </select>
      <ol>
        {journey.steps
          .filter((step) => step.at <= at)
          .map((step, index) => (
            <li key={`${step.kind} ${step.peer} ${step.at}`}>
              <time>{index > 0 && ways.later(step.at - (journey.steps[0]?.at ?? 0))}</time>
              {ways.steps[step.kind](timeline.nameOf(step.peer))}
            </li>
          ))}
      </ol>
    </div>
  );
}
