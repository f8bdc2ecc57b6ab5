/** Markers on the lanes for a program's turns: what set each off, what it did, and its debugging lines. */
import './program.css';
import { truncateWithEllipsis } from '../../../shared/markup/truncate.ts';
import type { Turn } from '../../../shared/trace/program.ts';
import { turnsBetween } from '../../../shared/trace/timeline.ts';
import { texts } from '../../i18n/index.ts';
import { PRINT_LINE, PRINT_LINES_MAX } from '../diagram/axis.ts';
import { showsHeartbeats } from '../diagram/filter.ts';
import type { DiagramContext } from '../diagram/scene.ts';

/** Width factor of bold and of monospaced text. */
const WIDE = 1.13;
/** A marker's text has at least this many pixels, even if it then crosses the next lane. */
const SPACE_MIN = 120;
/** The distance between a lane and its texts, in pixels. */
const GAP = 13;

export function TurnMarkers({ scene }: { readonly scene: DiagramContext }) {
  const { filter, timeline, window } = scene;
  const byPlace = new Map<string, Turn[]>();
  for (const turn of turnsBetween(timeline, window.from, window.to)) {
    if (turn.isQuiet && !showsHeartbeats(filter)) continue;
    const place = `${turn.peer} ${turn.at}`;
    const turns = byPlace.get(place) ?? [];
    turns.push(turn);
    byPlace.set(place, turns);
  }
  return [...byPlace].map(([place, turns]) => <Marker key={place} scene={scene} turns={turns} />);
}

/** The turns of one peer in one millisecond. */
function Marker(props: { readonly scene: DiagramContext; readonly turns: readonly Turn[] }) {
  const { characterWidth, laneWidth, timeline, width, xOf, yOf, zoom } = props.scene;
  const { turns } = props;
  const { at, peer } = turns[0] as Turn;
  const words = turns.flatMap((turn) => wordsOf(turn, timeline.nameOf)).join(' · ');
  const prints = turns.flatMap((turn) => turn.prints);
  if (words === '' && prints.length === 0) return null;
  const x = xOf(peer);
  // The outer lanes' texts go on the outside if they fit there, clear of the arrows.
  const isOutsideLeft = peer === timeline.lanes[0]?.id && x - GAP >= SPACE_MIN;
  const isLeft = isOutsideLeft || width - x - GAP < SPACE_MIN;
  const space = Math.min(Math.max(SPACE_MIN, laneWidth - 20), (isLeft ? x : width - x) - GAP);
  const length = Math.floor(space / (characterWidth * WIDE));
  const place = { x: isLeft ? -GAP : GAP, textAnchor: isLeft ? 'end' : 'start' } as const;
  const lines = prints.slice(0, PRINT_LINES_MAX);
  if (prints.length > lines.length) lines.push(`${lines.pop()} …`);
  return (
    <g className="mark" transform={`translate(${x} ${yOf(at)})`}>
      <title>{[words, ...prints].join('\n').trim()}</title>
      <circle r="4" />
      {zoom >= 0.5 && (
        <text {...place} y="4">
          {truncateWithEllipsis(words, length)}
        </text>
      )}
      {zoom >= 1 &&
        lines.map((line, index) => (
          <text key={index} className="print" {...place} y={4 + (index + 1) * PRINT_LINE}>
            {truncateWithEllipsis(line, length)}
          </text>
        ))}
    </g>
  );
}

/** A message needs no word, since its arrow ends here. */
function wordsOf(turn: Turn, nameOf: (id: number) => string): string[] {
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
