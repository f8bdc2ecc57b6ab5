/** A peer's lifeline, showing its activity and its side of a partition over time. */
import { type Lane, partitionPoint } from '../../../shared/trace/timeline.ts';
import type { DiagramContext } from './scene.ts';

export function LaneLine({ scene, lane }: { readonly scene: DiagramContext; readonly lane: Lane }) {
  const { spans } = lane;
  const { yOf, xOf, laneWidth, since, window } = scene;
  const x = xOf(lane.id);
  const first = Math.max(0, partitionPoint(spans, (span) => span.from > window.from) - 1);
  const pieces = [];
  for (let i = first; i < spans.length; i++) {
    const span = spans[i];
    if (span === undefined || span.from > window.to) break;
    const from = Math.max(window.from, span.from);
    // The line starts above the first instant, because the peer existed before.
    const y1 = from <= since ? 0 : yOf(from);
    const y2 = yOf(Math.min(window.to, spans[i + 1]?.from ?? window.to));
    if (y2 <= y1) continue;
    pieces.push(
      <g key={span.from}>
        {span.side > 0 && (
          <rect
            className="beyond"
            x={x - laneWidth / 2}
            y={y1}
            width={laneWidth}
            height={y2 - y1}
          />
        )}
        <line className="lane" data-doing={span.doing} x1={x} x2={x} y1={y1} y2={y2} />
      </g>,
    );
  }
  return pieces;
}
