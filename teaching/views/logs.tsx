/**
 * Each peer's log as a row of cells. Entries with the same number share a column, each epoch has a colour, and final
 * entries have a solid border, so divergence is visible at a glance.
 */
import './logs.css';
import { type CSSProperties, memo, useRef } from 'react';
import type { TracedEntry } from '../../shared/trace/events.ts';
import {
  type PeerSnapshot,
  snapshotEntries,
  entryStateIn,
} from '../../shared/trace/peer-snapshot.ts';
import type { Lane } from '../../shared/trace/timeline.ts';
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
  /** One snapshot per lane, in the same order. */
  readonly snapshots: readonly (PeerSnapshot | undefined)[];
  readonly nameOf: NameOf;
}

export const LogRows = memo(function Logs({ lanes, snapshots, nameOf }: LogsProps) {
  const frame = useRef<HTMLDivElement>(null);
  const { width } = useSize(frame);
  const last = Math.max(0, ...snapshots.map(lastSeq));
  const waiting = Math.max(0, ...snapshots.map((snapshot) => snapshot?.waiting.length ?? 0));
  const room = Math.max(2, Math.floor((width - NAME - PADDING) / CELL));
  const first = Math.max(1, last - room + Math.min(waiting, room - 1) + 1);
  const numbers = Array.from({ length: last - first + 1 }, (_, index) => first + index);
  const rows = lanes.map((lane, index) => {
    const snapshot = snapshots[index];
    if (snapshot === undefined) return null;
    const { log, waiting, doing } = snapshot;
    const cells = snapshotEntries(log);
    const before = (cells[0]?.seq ?? 1) - 1;
    return (
      <tr key={lane.id} data-gone={doing === 'gone'}>
        <th scope="row">{lane.name}</th>
        {numbers.map((seq) => {
          const cell = cells[seq - before - 1];
          if (cell === undefined) return <td key={seq} aria-label={texts.nothing} />;
          return <LogCell key={seq} cell={cell} state={entryStateIn(log, seq)} nameOf={nameOf} />;
        })}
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
    <section className="logs" data-many={lanes.length > 6} ref={frame} aria-label={texts.logs}>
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
});

/** The number of the last entry. */
export function lastSeq(snapshot: PeerSnapshot | undefined): number {
  return snapshot?.log.cells[snapshot.log.length - 1]?.seq ?? 0;
}

export function LogCell(props: {
  readonly cell: TracedEntry;
  readonly state: ReturnType<typeof entryStateIn>;
  readonly nameOf: NameOf;
}) {
  const { cell, state, nameOf } = props;
  const { content, seq, epoch } = cell;
  const text = texts.cellContent(content, nameOf(epoch[1]));
  return (
    <td>
      <span
        className="cell"
        data-state={state}
        data-kind={content.kind}
        style={{ '--epoch': `var(--epoch-${epoch[0] % EPOCH_COLOURS})` } as CSSProperties}
        title={`#${seq} ${text}: ${texts.legend[state]}. ${texts.epoch(epoch, nameOf)}`}
      >
        <i className="cell-epoch" aria-hidden>
          {texts.inEpoch(epoch[0])}
        </i>
        <b>{seq}</b> {text}
        <span className="sr-only">, {texts.legend[state]}</span>
      </span>
    </td>
  );
}
