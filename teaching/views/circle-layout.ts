/** Where peers stand in a circle. */

export interface Place {
  readonly x: number;
  readonly y: number;
}

/** From the middle of a face to the edges of what belongs to a peer, pixels. */
const ROOM = {
  few: { above: 30, below: 114 },
  some: { above: 30, below: 92 },
  many: { above: 26, below: 48 },
  most: { above: 26, below: 26 },
} as const;
/** Half the width of what belongs to a peer. */
const BESIDE = 62;
/** No way between two peers is longer than this, pixels. */
const WIDEST = 560;

/** With less height people have no room for everything, pixels. */
const LOW = 260;

/** What fits below the face of each of so many peers. */
export function sizeOf(count: number, height: number): keyof typeof ROOM {
  if (height < LOW) return count <= 3 ? 'some' : count <= 5 ? 'many' : 'most';
  return count <= 3 ? 'few' : count <= 5 ? 'some' : 'many';
}

/** The middle of each face. The last peer stands on top, the others follow it against the clock. */
export function placesIn(count: number, width: number, height: number): readonly Place[] {
  const size = sizeOf(count, height);
  const { above, below } = ROOM[size];
  // A few peers move to the sides, where their words have more room.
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
    x: Math.round(width / 2 + x * Math.max(0, Math.min(width, WIDEST) / 2 - BESIDE)),
    y: Math.round(above + (y + 1) * Math.max(0, scale)),
  }));
}

function bent(part: number, by: number): number {
  // What should be the middle is not quite.
  return Math.abs(part) < 1e-9 ? 0 : Math.sign(part) * Math.abs(part) ** by;
}
