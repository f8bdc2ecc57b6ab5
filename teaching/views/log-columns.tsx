/** Each peer's log as a column, for phones. Entries with the same number share a row, the newest last. */
import './log-columns.css';
import { useLayoutEffect, useRef } from 'react';
import type { TracedPendingMessage } from '../../shared/trace/peer-snapshot.ts';
import { snapshotAt } from '../../shared/trace/timeline.ts';
import { texts } from '../i18n/index.ts';
import { extentOf, LogCell, type LogsProps, numbersShown } from './logs.tsx';

/** Older entries are reached by seeking back. */
const SHOWN = 30;

export function LogColumns({ timeline, at }: LogsProps) {
  const end = useRef<HTMLTableRowElement>(null);
  const { lanes, waiting } = extentOf(timeline, at);
  const numbers = numbersShown(timeline, at, SHOWN);
  const last = numbers.at(-1);
  useLayoutEffect(() => {
    end.current?.scrollIntoView({ block: 'nearest' });
  }, [last, waiting]);
  return (
    <table className="log-columns" data-many={lanes.length > 5} aria-label={texts.logs}>
      <thead>
        <tr>
          {lanes.map(({ id, name }) => (
            <th key={id} scope="col">
              {name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {numbers.map((seq) => (
          <tr key={seq}>
            {lanes.map((lane) => (
              <LogCell key={lane.id} timeline={timeline} at={at} lane={lane} seq={seq} />
            ))}
          </tr>
        ))}
        {Array.from({ length: waiting }, (_, place) => (
          <tr key={`waiting ${place}`}>
            {lanes.map((lane) => (
              <Waiting key={lane.id} message={snapshotAt(lane, at)?.waiting[place]} />
            ))}
          </tr>
        ))}
        <tr ref={end} />
      </tbody>
    </table>
  );
}

function Waiting({ message }: { readonly message: TracedPendingMessage | undefined }) {
  if (message === undefined) return <td aria-label={texts.nothing} />;
  return (
    <td>
      <span className="cell" data-state="waiting">
        <b>{texts.place(message.place)}</b> {texts.inList(message.text)}
        <span className="sr-only">, {texts.legend.waiting}</span>
      </span>
    </td>
  );
}
