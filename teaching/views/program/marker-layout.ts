/** Where the texts of a program's markers stand. */
import { truncateWithEllipsis } from '../../../shared/markup/truncate.ts';
import { showsHeartbeats } from '../diagram/filter.ts';
import type { ArrowSegment } from '../diagram/label-layout.ts';
import { type DiagramContext, FRAME_LATENCY_MAX_MS } from '../diagram/scene.ts';
import { type Marker, type MarkerRow, markersBetween } from './marker-rows.ts';

/** Width factor of bold and of monospaced text. */
const WIDE = 1.13;
/** The distance between a lane and its texts, in pixels. An arrow's head fits into it. */
const GAP = 21;

export interface PlacedMarker extends Marker {
  readonly x: number;
  readonly y: number;
  readonly isLeft: boolean;
  /** Each row as far as it fits, with its middle line from the lane outwards. Empty if the zoom leaves no room. */
  readonly labels: readonly (MarkerRow & ArrowSegment)[];
}

/** Includes the markers that the arrows of the visible range can reach, also after the playhead. */
export function placeMarkers(scene: DiagramContext): readonly PlacedMarker[] {
  const { filter, timeline, window } = scene;
  if (!timeline.isProgram) return [];
  const range = [window.from - FRAME_LATENCY_MAX_MS, window.to + FRAME_LATENCY_MAX_MS] as const;
  return markersBetween(timeline, range, showsHeartbeats(filter)).map((marker) =>
    place(marker, scene),
  );
}

function place(marker: Marker, scene: DiagramContext): PlacedMarker {
  const { axis, left, timeline, width, xOf, yOf } = scene;
  const characterWidth = scene.characterWidth * WIDE;
  const [x, y] = [xOf(marker.peer), yOf(marker.at)];
  const [roomLeft, roomRight] = [x - GAP - left, width - x - GAP];
  const wanted = characterWidth * Math.max(...marker.rows.map(({ text }) => text.length));
  // The outer lanes' texts go on the outside if they fit there, clear of the arrows.
  const isOutsideLeft = marker.peer === timeline.lanes[0]?.id && wanted <= roomLeft;
  const isLeft = isOutsideLeft || (wanted > roomRight && roomLeft > roomRight);
  const length = Math.floor((isLeft ? roomLeft : roomRight) / characterWidth);
  const side = isLeft ? -1 : 1;
  const labels = (axis.rowHeight === 0 ? [] : marker.rows).map((row, index) => {
    const text = truncateWithEllipsis(
      row.text.length > length ? (row.brief ?? row.text) : row.text,
      length,
    );
    const rowY = y + (marker.firstRow + index) * axis.rowHeight;
    const x1 = x + side * GAP;
    return { ...row, text, x1, y1: rowY, x2: x1 + side * text.length * characterWidth, y2: rowY };
  });
  return { ...marker, x, y, isLeft, labels };
}
