/** The rows of text at a program's markers. The axis makes room for them, so that none covers another. */
import type { PeerId } from '../../../shared/model.ts';
import type { Turn } from '../../../shared/trace/program.ts';
import {
  type TraceTimeline,
  partitionPoint,
  turnsBetween,
} from '../../../shared/trace/timeline.ts';
import { type NameOf, texts } from '../../i18n/index.ts';

/** The rows of one marker, and of one near the failure. The story has all. */
const ROWS_MAX = { usual: 6, unfolded: 24 } as const;

export interface MarkerRow {
  readonly kind: 'deed' | 'crash' | 'timer' | 'print' | 'more';
  readonly text: string;
  /** Stands in if the text doesn't fit. */
  readonly brief?: string;
}

/** All that one peer does in one millisecond. */
export interface Marker {
  readonly at: number;
  readonly peer: PeerId;
  readonly isCrash: boolean;
  readonly rows: readonly MarkerRow[];
  /** The rows that other peers' markers of this millisecond have above these. */
  readonly firstRow: number;
}

/** The markers from `since` to `until`, both inclusive, oldest first. */
export function markersBetween(
  timeline: TraceTimeline,
  [since, until]: readonly [number, number],
  withRoutine: boolean,
): readonly Marker[] {
  const { nameOf, narrative, unfoldedFrom } = timeline;
  const turns = turnsBetween(timeline, since, until)
    .filter(({ at, isQuiet }) => withRoutine || !isQuiet || at >= unfoldedFrom)
    .map((turn) => ({ at: turn.at, peer: turn.peer, rows: rowsOf(turn, nameOf) }));
  const crashes = narrative
    .slice(
      partitionPoint(narrative, ({ at }) => at >= since),
      partitionPoint(narrative, ({ at }) => at > until),
    )
    .filter((item) => item.kind === 'ended')
    .map(({ at, peer }) => ({
      at,
      peer,
      rows: [{ kind: 'crash', text: texts.marks.ended } as const],
    }));
  const byPlace = new Map<string, { at: number; peer: PeerId; rows: MarkerRow[] }>();
  for (const { at, peer, rows } of [...turns, ...crashes].sort((a, b) => a.at - b.at)) {
    const place = `${at} ${peer}`;
    const marker = byPlace.get(place) ?? { at, peer, rows: [] };
    for (const row of rows) marker.rows.push(row);
    byPlace.set(place, marker);
  }
  const markers: Marker[] = [];
  for (const { at, peer, rows } of byPlace.values()) {
    if (rows.length === 0) continue;
    const above = markers.at(-1);
    markers.push({
      at,
      peer,
      isCrash: rows.some(({ kind }) => kind === 'crash'),
      rows: shortened(rows, at >= unfoldedFrom ? ROWS_MAX.unfolded : ROWS_MAX.usual),
      firstRow: above?.at === at ? above.firstRow + above.rows.length : 0,
    });
  }
  return markers;
}

/** The rows of all markers at this time. */
export function rowCountAt(timeline: TraceTimeline, at: number, withRoutine: boolean): number {
  if (!timeline.isProgram) return 0;
  return markersBetween(timeline, [at, at], withRoutine).reduce(
    (sum, { rows }) => sum + rows.length,
    0,
  );
}

function shortened(rows: readonly MarkerRow[], max: number): readonly MarkerRow[] {
  if (rows.length <= max) return rows;
  const more = { kind: 'more', text: texts.program.moreLines(rows.length - max + 1) } as const;
  return [...rows.slice(0, max - 1), more];
}

function rowsOf(turn: Turn, nameOf: NameOf): readonly MarkerRow[] {
  const words = wordsOf(turn, nameOf).join(' · ');
  return [
    ...(words === '' ? [] : [{ kind: 'deed', text: words } as const]),
    ...turn.timers.map((change): MarkerRow => ({
      kind: 'timer',
      text: texts.program.timerChange(change),
      ...('delayMs' in change && { brief: `${change.name}: ${change.delayMs} ms` }),
    })),
    ...turn.prints.map((text) => ({ kind: 'print', text }) as const),
  ];
}

/** A message needs no word, since its arrow ends here. */
function wordsOf(turn: Turn, nameOf: NameOf): string[] {
  const { cause, delivered, kept, named, peer } = turn;
  const { marks, program } = texts;
  const words = delivered.map(({ seq, text }) => `#${seq} ${marks.wrote(text)}`);
  if (cause.kind === 'timer') words.push(program.timer(cause.name));
  else if (cause.kind === 'write') words.unshift(marks.wrote(cause.text));
  else if (cause.kind !== 'message') words.unshift(marks.began);
  if (named === null) words.push(program.namesNobody);
  else if (named !== undefined)
    words.push(named === peer ? marks.led : texts.doing('follows', nameOf(named)));
  return words.length === 0 && kept !== null ? [program.stores] : words;
}
