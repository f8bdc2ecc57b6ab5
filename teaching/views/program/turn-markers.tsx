/** Markers on the lanes for a program's turns and crashes: what set each turn off, what it did, its timers and its debugging lines. */
import './program.css';
import { texts } from '../../i18n/index.ts';
import type { DiagramContext } from '../diagram/scene.ts';
import type { PlacedMarker } from './marker-layout.ts';

export function TurnMarkers(props: {
  readonly scene: DiagramContext;
  readonly markers: readonly PlacedMarker[];
}) {
  const { left, now, since, window } = props.scene;
  return props.markers
    .filter(({ at }) => at >= window.from && at <= window.to)
    .map(({ at, firstRow, isCrash, isLeft, labels, peer, rows, x, y }) => (
      <g key={`${at} ${peer}`} className="mark">
        <title>{rows.map(({ text }) => text).join('\n')}</title>
        {isCrash ? (
          <path d="M-7-7L7 7M7-7L-7 7" transform={`translate(${x} ${y})`} />
        ) : (
          <circle cx={x} cy={y} r="4" />
        )}
        {/* The axis is not linear, so a timer's delay can be read only from these times. The playhead has its own. */}
        {left > 0 && firstRow === 0 && labels.length > 0 && now - y > 12 && (
          <text data-row="time" x={8} y={y + 4}>
            {texts.seconds(at - since)}
          </text>
        )}
        {labels.map(({ kind, text, x1, y1 }, index) => (
          <text key={index} data-row={kind} x={x1} y={y1 + 4} textAnchor={isLeft ? 'end' : 'start'}>
            {text}
          </text>
        ))}
      </g>
    ));
}
