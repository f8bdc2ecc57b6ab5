/** Each peer's timers that wait when the judge fails the run. */
import './program.css';
import type { TraceTimeline } from '../../../shared/trace/timeline.ts';
import { texts } from '../../i18n/index.ts';

/** A program that puts a counter into its timers' names must not fill the screen. */
const TIMERS_SHOWN = 8;

export function WaitingTimers({ timeline }: { readonly timeline: TraceTimeline }) {
  const { program } = texts;
  return (
    <div className="waiting-timers">
      <h3>{program.waitingTimers}</h3>
      <dl>
        {timeline.lanes.map(({ id, name, snapshots }) => {
          const timers = timeline.waitingTimers(id);
          const lines = timers.slice(0, TIMERS_SHOWN).map(program.waitingTimer);
          if (timers.length > lines.length)
            lines.push(program.moreLines(timers.length - lines.length));
          const isGone = snapshots.at(-1)?.doing === 'gone';
          return (
            <div key={id}>
              <dt>{name}</dt>
              <dd>{lines.join('\n') || (isGone ? texts.doing('gone', null) : program.noTimer)}</dd>
            </div>
          );
        })}
      </dl>
    </div>
  );
}
