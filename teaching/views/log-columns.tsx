/** Each peer's log as a column, for phones. Entries with the same number share a row, the newest last. */
import './log-columns.css';
import { useLayoutEffect, useRef } from 'react';
import {
  type PeerSnapshot,
  snapshotEntriesBetween,
  entryStateIn,
} from '../../shared/trace/peer-snapshot.ts';
import { type NameOf, texts } from '../i18n/index.ts';
import { lastSeq, LogCell, type LogsProps } from './logs.tsx';

/** Older entries are reached by seeking back. */
const SHOWN = 30;

export function LogColumns({ lanes, snapshots, nameOf }: LogsProps) {
  const end = useRef<HTMLTableRowElement>(null);
  const last = Math.max(0, ...snapshots.map(lastSeq));
  const first = Math.max(1, last - SHOWN + 1);
  const numbers = Array.from({ length: last - first + 1 }, (_, index) => first + index);
  const waiting = Math.max(0, ...snapshots.map((snapshot) => snapshot?.waiting.length ?? 0));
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
            {snapshots.map((snapshot, index) => (
              <Numbered key={lanes[index]?.id} snapshot={snapshot} seq={seq} nameOf={nameOf} />
            ))}
          </tr>
        ))}
        {Array.from({ length: waiting }, (_, place) => (
          <tr key={`waiting ${place}`}>
            {snapshots.map((snapshot, index) => (
              <Waiting key={lanes[index]?.id} snapshot={snapshot} place={place} />
            ))}
          </tr>
        ))}
        <tr ref={end} />
      </tbody>
    </table>
  );
}

function Numbered(props: {
  readonly snapshot: PeerSnapshot | undefined;
  readonly seq: number;
  readonly nameOf: NameOf;
}) {
  const { snapshot, nameOf, seq } = props;
  const [cell] = snapshot === undefined ? [] : snapshotEntriesBetween(snapshot.log, seq - 1, seq);
  if (snapshot === undefined || cell === undefined) return <td aria-label={texts.nothing} />;
  return <LogCell cell={cell} state={entryStateIn(snapshot.log, seq)} nameOf={nameOf} />;
}

function Waiting({
  snapshot,
  place,
}: {
  readonly snapshot: PeerSnapshot | undefined;
  readonly place: number;
}) {
  const words = snapshot?.waiting[place];
  if (words === undefined) return <td aria-label={texts.nothing} />;
  return (
    <td>
      <span className="cell" data-state="waiting">
        <b>{texts.place(words.place)}</b> {texts.inList(words.text)}
        <span className="sr-only">, {texts.legend.waiting}</span>
      </span>
    </td>
  );
}
