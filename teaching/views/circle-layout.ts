/** Computes the peers' positions in the circle view. */

export interface CirclePosition {
  readonly x: number;
  readonly y: number;
}

/** Distance from an avatar's centre to the edges of the peer's box, in pixels. */
const PEER_BOX = {
  few: { above: 30, below: 114 },
  some: { above: 30, below: 92 },
  many: { above: 26, below: 48 },
  most: { above: 26, below: 26 },
} as const;
/** Half the width of a peer's box. */
const HALF_BOX_WIDTH = 62;
/** Maximum distance between two peers, in pixels. */
const DISTANCE_MAX = 560;

/** Below this height in pixels, peers show less detail. */
const COMPACT_HEIGHT = 260;

/** The level of detail that fits below each avatar. */
export function circleDetailLevel(count: number, height: number): keyof typeof PEER_BOX {
  if (height < COMPACT_HEIGHT) return count <= 3 ? 'some' : count <= 5 ? 'many' : 'most';
  return count <= 3 ? 'few' : count <= 5 ? 'some' : 'many';
}

/** The centre of each avatar. The last peer is at the top, and the others follow counterclockwise. */
export function circlePositions(
  count: number,
  width: number,
  height: number,
): readonly CirclePosition[] {
  const size = circleDetailLevel(count, height);
  const { above, below } = PEER_BOX[size];
  // With few peers, push them towards the sides to make room for frame labels.
  const bend = count > 5 ? 1 : 0.5;
  const angles = Array.from(
    { length: count },
    (_, at) => -Math.PI * (0.5 + (2 * (at + 1)) / count),
  );
  const outer = angles.map((angle) => ({
    x: bent(Math.cos(angle), bend),
    y: Math.sin(angle),
  }));
  const lowest = Math.max(...outer.map(({ y }) => y));
  const scale = lowest > -1 ? (height - above - below) / (lowest + 1) : 0;
  return outer.map(({ x, y }) => ({
    x: Math.round(width / 2 + x * Math.max(0, Math.min(width, DISTANCE_MAX) / 2 - HALF_BOX_WIDTH)),
    y: Math.round(above + (y + 1) * Math.max(0, scale)),
  }));
}

function bent(part: number, by: number): number {
  // Snaps floating-point error to zero.
  return Math.abs(part) < 1e-9 ? 0 : Math.sign(part) * Math.abs(part) ** by;
}
