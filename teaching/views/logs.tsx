/**
 * Each peer's log as a row of cells. Entries with the same number share a column, each epoch has a colour, and final
 * entries have a solid border, so divergence is visible at a glance.
 */
import './logs.css';
import { type CSSProperties, useRef } from 'react';
import {
  type PeerSnapshot,
  lastSeqOf,
  snapshotEntriesBetween,
  entryStateIn,
} from '../../shared/trace/peer-snapshot.ts';
import { type Lane, snapshotAt } from '../../shared/trace/timeline.ts';
import { type NameOf, texts } from '../i18n/index.ts';
import { useSize } from './use-size.ts';

const CELL = 132;
const NAME = 76;
/** Horizontal padding, in pixels. */
const PADDING = 48;
const EPOCH_COLOURS = 6;
/** Cap on the pending messages rendered per peer; more than any screen fits. */
const WAITING_SHOWN = 40;

export interface LogsProps {
  readonly lanes: readonly Lane[];
  /** The playhead. */
  readonly at: number;
  readonly nameOf: NameOf;
}

export function LogRows({ lanes, at, nameOf }: LogsProps) {
  const section = useRef<HTMLDivElement>(null);
  const { width } = useSize(section);
  const { last, waiting } = extentOf(lanes, at);
  const columns = Math.max(2, Math.floor((width - NAME - PADDING) / CELL));
  const first = Math.max(1, last - columns + Math.min(waiting, columns - 1) + 1);
  const numbers = Array.from({ length: last - first + 1 }, (_, index) => first + index);
  const rows = lanes.map((lane) => {
    const snapshot = snapshotAt(lane, at);
    if (snapshot === undefined) return null;
    const { waiting, doing } = snapshot;
    return (
      <tr key={lane.id} data-gone={doing === 'gone'}>
        <th scope="row">{lane.name}</th>
        {numbers.map((seq) => (
          <LogCell key={seq} snapshot={snapshot} seq={seq} nameOf={nameOf} />
        ))}
        {waiting.slice(0, WAITING_SHOWN).map(({ id, text, place }) => (
          <td key={id}>
            <span className="cell" data-state="waiting" title={texts.legend.waiting}>
              <b>{texts.place(place)}</b> {texts.inList(text)}
            </span>
          </td>
        ))}
      </tr>
    );
  });
  return (
    <section className="logs" data-many={lanes.length > 6} ref={section} aria-label={texts.logs}>
      <table>
        <tbody>{rows}</tbody>
      </table>
      <p className="logs-legend" aria-hidden>
        {(['final', 'stored', 'queued', 'waiting'] as const).map((state) => (
          <span key={state}>
            <i className="cell" data-state={state} /> {texts.legend[state]}
          </span>
        ))}
        <span>
          <i className="cell-epoch">{texts.inEpoch(2)}</i> {texts.legend.epoch}
        </span>
      </p>
    </section>
  );
}

/** The highest number in any of the logs, and the most pending messages at any peer. */
export function extentOf(lanes: readonly Lane[], at: number): { last: number; waiting: number } {
  const present = lanes.flatMap((lane) => snapshotAt(lane, at) ?? []);
  return {
    last: Math.max(0, ...present.map(({ log }) => lastSeqOf(log))),
    waiting: Math.max(0, ...present.map(({ waiting }) => waiting.length)),
  };
}

/** The table cell of a peer's entry with this number; empty if its log has none. */
export function LogCell(props: {
  readonly snapshot: PeerSnapshot | undefined;
  readonly seq: number;
  readonly nameOf: NameOf;
}) {
  const { snapshot, seq, nameOf } = props;
  const [cell] = snapshot === undefined ? [] : snapshotEntriesBetween(snapshot.log, seq - 1, seq);
  if (snapshot === undefined || cell === undefined) return <td aria-label={texts.nothing} />;
  const { content, epoch } = cell;
  const state = entryStateIn(snapshot.log, seq);
  const text = texts.cellContent(content, nameOf(epoch[1]));
  return (
    <td>
      <span
        className="cell"
        data-state={state}
        data-kind={content.kind}
        style={{ '--epoch': `var(--epoch-${epoch[0] % EPOCH_COLOURS})` } as CSSProperties}
        title={`#${cell.seq} ${text}: ${texts.legend[state]}. ${texts.epoch(epoch, nameOf)}`}
      >
        <i className="cell-epoch" aria-hidden>
          {texts.inEpoch(epoch[0])}
        </i>
        <b>{cell.seq}</b> {text}
        <span className="sr-only">, {texts.legend[state]}</span>
      </span>
    </td>
  );
}
