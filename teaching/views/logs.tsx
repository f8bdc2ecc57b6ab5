/**
 * Each peer's log as a row of cells. Entries with the same number share a column, each epoch has a colour, and final
 * entries have a solid border, so divergence is visible at a glance.
 */
import './logs.css';
import { type CSSProperties, useRef } from 'react';
import {
  lastSeqOf,
  snapshotEntriesBetween,
  entryStateIn,
} from '../../shared/trace/peer-snapshot.ts';
import {
  type Lane,
  type TraceTimeline,
  deliveriesAt,
  snapshotAt,
} from '../../shared/trace/timeline.ts';
import { texts } from '../i18n/index.ts';
import { DeliveryCell, DeliveryLegend } from './program/delivery-cell.tsx';
import { useSize } from './use-size.ts';

const CELL = 132;
const NAME = 76;
/** Horizontal padding, in pixels. */
const PADDING = 48;
const EPOCH_COLOURS = 6;
/** Cap on the pending messages rendered per peer; more than any screen fits. */
const WAITING_SHOWN = 40;

export interface LogsProps {
  readonly timeline: TraceTimeline;
  /** The playhead. */
  readonly at: number;
}

export function LogRows({ timeline, at }: LogsProps) {
  const section = useRef<HTMLDivElement>(null);
  const { width } = useSize(section);
  const { lanes, waiting } = extentOf(timeline, at);
  const columns = Math.max(2, Math.floor((width - NAME - PADDING) / CELL));
  const numbers = numbersShown(timeline, at, columns - Math.min(waiting, columns - 1));
  const rows = lanes.map((lane) => {
    const snapshot = snapshotAt(lane, at);
    if (snapshot === undefined) return null;
    const { waiting, doing } = snapshot;
    return (
      <tr key={lane.id} data-gone={doing === 'gone'}>
        <th scope="row">{lane.name}</th>
        {numbers.map((seq) => (
          <LogCell key={seq} timeline={timeline} at={at} lane={lane} seq={seq} />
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
        {timeline.isProgram ? <DeliveryLegend /> : <EntryLegend />}
      </p>
    </section>
  );
}

function EntryLegend() {
  return (
    <>
      {(['final', 'stored', 'queued', 'waiting'] as const).map((state) => (
        <span key={state}>
          <i className="cell" data-state={state} /> {texts.legend[state]}
        </span>
      ))}
      <span>
        <i className="cell-epoch">{texts.inEpoch(2)}</i> {texts.legend.epoch}
      </span>
    </>
  );
}

/** The lanes whose logs are known, and the most pending messages at any peer. */
export function extentOf(timeline: TraceTimeline, at: number) {
  const lanes = timeline.lanes.filter(({ isTraced }) => isTraced);
  const waiting = Math.max(0, ...lanes.map((lane) => snapshotAt(lane, at)?.waiting.length ?? 0));
  return { lanes, waiting };
}

/** The highest `count` numbers, ascending. Those of a violation of the order are always among them. */
export function numbersShown(timeline: TraceTimeline, at: number, count: number): number[] {
  const { isProgram, lanes, violation } = timeline;
  const last = Math.max(
    0,
    ...lanes.flatMap((lane) => snapshotAt(lane, at) ?? []).map(({ log }) => lastSeqOf(log)),
  );
  const highestFirst = isProgram
    ? lanes.flatMap((lane) => deliveriesAt(lane, at).map(({ seq }) => seq)).sort((a, b) => b - a)
    : Array.from({ length: Math.min(count, last) }, (_, index) => last - index);
  const wrong =
    violation === null || violation.delivery.at > at
      ? []
      : [violation.delivery.seq, ...('earlier' in violation ? [violation.earlier.seq] : [])];
  return [...new Set([...wrong, ...highestFirst])].slice(0, count).sort((a, b) => a - b);
}

/** The table cell of a peer's entry with this number; empty if its log has none. */
export function LogCell(props: LogsProps & { readonly lane: Lane; readonly seq: number }) {
  const { at, lane, seq, timeline } = props;
  const { isProgram, nameOf, violation } = timeline;
  if (isProgram) return <DeliveryCell lane={lane} at={at} seq={seq} />;
  const snapshot = snapshotAt(lane, at);
  const isWrong = violation?.delivery.peer === lane.id && violation.delivery.seq === seq;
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
        data-wrong={isWrong && state === 'final'}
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
